/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks a pair at two sites: the round trip, the times that depend on it, and the third vote. */
#include <corosync/cmap.h>
#include <stdlib.h>
#include <string.h>

#include "check_subjects.h"
#include "drbd_options.h"
#include "drbd_tool.h"
#include "drbd_tuning.h"
#include "ip_address.h"
#include "program.h"
#include "round_trip.h"
#include "text.h"

#define OBJECT "sites"

enum {
	QUERY_MS = 10 * 1000,
	SAMPLES = 50, /* packets of a connection, so that not all have met a busy processor */
};

/* ---- the round trip ------------------------------------------------------------------------- */

double check_sites_round_trip_ms(char *sockets, unsigned samples)
{
	double shortest_ms = 0;
	const char *line;

	while ((line = strsep(&sockets, "\n"))) {
		double ms = strtod(text_after(line, " minrtt:"), NULL);

		if (ms > 0 && strtod(text_after(line, " data_segs_out:"), NULL) >= samples &&
		    (shortest_ms == 0 || ms < shortest_ms))
			shortest_ms = ms;
	}
	return shortest_ms;
}

/* The kernel times DRBD's own connections, and keeps the minimum of the last minutes. Corosync's
   statistics would not do: they count the load of the nodes, too. 0: DRBD is not connected. */
static double measure_ms(const char *dump, unsigned samples)
{
	static char sockets[16 * 1024];
	const char *address = strstr(dump, " address ");
	const char *port = address ? memrchr(address, ':', strcspn(address, ";")) : NULL;
	char filter[80];
	const char *const argv[] = {"ss", "-tin", "state", "established", filter, NULL};
	long number = port ? strtol(port + 1, NULL, 10) : 0;

	snprintf(filter, sizeof(filter), "( sport = :%ld or dport = :%ld )", number, number);
	if (number == 0 || program_read(argv, QUERY_MS, sockets, sizeof(sockets)) != 0)
		return 0;
	return check_sites_round_trip_ms(sockets, samples);
}

static bool is_shorter(const char *dump, const char *option, unsigned standard, unsigned needed)
{
	char value[32];

	for (unsigned place = 0; drbd_option(dump, "net", option, place, value, sizeof(value));
	     place++)
		if ((*value ? strtoul(value, NULL, 10) : standard) < needed)
			return true;
	return false;
}

/* Returns the round trip if the replicas are at two sites, or 0. */
static double check_resource(struct check *check, const char *name, bool has_two_networks)
{
	static struct drbd_result dump;
	struct round_trip_times needed, advised;
	double ms;

	if (drbd_tool_dump(name, QUERY_MS, &dump) != 0)
		return 0; /* check_services() has reported that */
	ms = measure_ms(dump.output, has_two_networks ? 0 : SAMPLES);
	if (ms == 0 && has_two_networks)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the round trip was not measured: `ss -ti` shows no connection of "
				 "DRBD resource %s. Repeat the check when DRBD is connected",
				 name);
	if (ms == 0 || (ms < ROUND_TRIP_WAN_MS && !has_two_networks))
		return 0;
	needed = round_trip_needed(ms);
	advised = round_trip_advised(ms);
	if (is_shorter(dump.output, "ping-timeout", DRBD_PING_TIMEOUT, needed.drbd_tenths) ||
	    is_shorter(dump.output, "timeout", DRBD_TIMEOUT, needed.drbd_tenths))
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "a few lost packets would disconnect DRBD resource %s. Set `net { "
				 "ping-timeout %u; timeout %u; ping-int %u; connect-int %u; }` on "
				 "both nodes, and run `drbdadm adjust %s`",
				 name, advised.drbd_tenths, advised.drbd_tenths,
				 advised.drbd_interval_s, advised.drbd_interval_s, name);
	return ms;
}

static double check_service(struct check *check, const struct service_config *service)
{
	double longest_ms = 0;

	if (service->resources[0].type != RESOURCE_DRBD)
		return 0;
	config_each(name, service->resources[0].drbd.resources) {
		double ms = check_resource(check, name, config_site_vip(service) != NULL);

		longest_ms = ms > longest_ms ? ms : longest_ms;
	}
	return longest_ms;
}

static void report_round_trip(struct check *check, double ms)
{
	char text[ROUND_TRIP_TEXT_SIZE];

	round_trip_describe(ms, text);
	check_report_add(check, ms > ROUND_TRIP_FAR_MS ? FINDING_WARNING : FINDING_OK, OBJECT, "%s",
			 text);
	check_report_add(check, FINDING_OK, OBJECT, "%s; zcsmgr cannot check that",
			 round_trip_privacy);
	if (check->corosync.node_count > 0 &&
	    check->corosync.token_ms < round_trip_needed(ms).token_ms)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "Corosync's token of %u ms is too short for that round trip. Set "
				 "`token: %u` in corosync.conf on both nodes, and run "
				 "`corosync-cfgtool -R`",
				 check->corosync.token_ms, round_trip_advised(ms).token_ms);
}

/* ---- the third vote ------------------------------------------------------------------------- */

/* The outcome is whether the quorum device is in the network of this site's VIP. */
static void locate_qdevice(int fd, void *data)
{
	struct process_record outcome = {.kind = PROCESS_OUTCOME};
	const struct address_config *vip = data;
	char *host = NULL;
	cmap_handle_t cmap;

	if (cmap_initialize(&cmap) == CS_OK &&
	    cmap_get_string(cmap, "quorum.device.net.host", &host) == CS_OK) {
		const struct address_ip device = address_ip_parse(host);
		const struct address_ip site = address_ip_parse(vip->ip);

		outcome.value = address_ip_is_in(&device, &site, vip->prefix_length);
	}
	free(host);
	process_send(fd, &outcome);
}

/* vip: NULL if the sites share a network. */
static void check_third_vote(struct check *check, const struct address_config *vip)
{
	const struct cluster_info *info = &check->corosync;

	if (info->node_count == 0)
		return;
	if (!check->config->watchdog_set || (info->node_count == 2 && !info->qdevice))
		check_report_add(check, FINDING_WARNING, OBJECT, "%s", round_trip_no_third_vote);
	else if (vip && check_child_run(check, OBJECT, locate_qdevice, (void *)vip, QUERY_MS) == 1)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the quorum device is in this node's network. %s",
				 round_trip_third_site);
	else
		check_report_add(check, FINDING_OK, OBJECT, "%s", round_trip_third_site);
}

void check_sites(struct check *check)
{
	const struct address_config *vip = NULL;
	double longest_ms = 0;

	array_each(service, check->config->services, check->config->service_count) {
		double ms;

		if (!config_has_node(service, check->node))
			continue;
		vip = vip ? vip : config_site_vip(service);
		ms = check_service(check, service);
		longest_ms = ms > longest_ms ? ms : longest_ms;
	}
	if (longest_ms > 0)
		report_round_trip(check, longest_ms);
	check->has_two_sites = longest_ms > 0 || vip;
	if (check->has_two_sites)
		check_third_vote(check, vip);
}
