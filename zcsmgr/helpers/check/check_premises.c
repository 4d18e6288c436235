/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks the settings of Corosync on which the proofs rest, as the running programs use them. Equal
 * files are not enough: a program may have started before the last edit. The findings have
 * RISK_PROOF, so the status shows their first sentence.
 */
#include <stdarg.h>
#include <string.h>

#include "check_subjects.h"
#include "field.h"
#include "findings.h"
#include "host.h"
#include "premises.h"
#include "text.h"

/* ---- this node ------------------------------------------------------------------------------ */

__attribute__((format(printf, 3, 4))) static void warn_of(struct check *check, const char *object,
							  const char *format, ...)
{
	char text[512];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	check_report_risk(check, FINDING_WARNING, RISK_PROOF, object, text);
}

/* The first setting that the client has not loaded; NULL: there is none. */
static const char *find_unloaded(const struct cluster_qdevice *client,
				 const struct cluster_info *info)
{
	char tie_breaker[CLUSTER_NAME_SIZE + 32];

	if (info->qdevice_tie_breaker[0] >= '0' && info->qdevice_tie_breaker[0] <= '9')
		snprintf(tie_breaker, sizeof(tie_breaker), "Node with node ID %s",
			 info->qdevice_tie_breaker);
	else
		snprintf(tie_breaker, sizeof(tie_breaker), "Node with %s node ID",
			 info->qdevice_tie_breaker[0] ? info->qdevice_tie_breaker : "lowest");
	if (strcmp(client->host, info->qdevice_host) != 0)
		return "net.host or port";
	if (strcmp(premises_safe_algorithm(client),
		   info->qdevice_algorithm[0] ? info->qdevice_algorithm : "ffsplit") != 0)
		return "net.algorithm";
	if (strcmp(client->tie_breaker, tie_breaker) != 0)
		return "net.tie_breaker";
	if (client->timeout_ms != info->qdevice_ms)
		return "timeout";
	return client->sync_timeout_ms != info->qdevice_sync_ms ? "sync_timeout" : NULL;
}

bool check_premises_client_is_current(const struct check *check)
{
	const struct cluster_qdevice *client = &check->qdevice;

	return client->pid != 0 && premises_safe_algorithm(client) &&
	       !find_unloaded(client, &check->corosync);
}

static void check_client(struct check *check)
{
	const struct cluster_qdevice *client = &check->qdevice;
	const char *unloaded;

	if (check->corosync.device == CLUSTER_DEVICE_VOTES && !client->server[0])
		warn_of(check, "quorum device",
			"cannot find out which server corosync-qdevice on %s uses, so its vote may "
			"not count. "
			"`corosync-qdevice-tool -s` must work there without further options",
			check->node);
	if (client->pid == 0 || !premises_safe_algorithm(client))
		return;
	unloaded = find_unloaded(client, &check->corosync);
	if (unloaded)
		warn_of(check, "quorum device",
			"corosync-qdevice on %s has not loaded the new quorum.device.%s. Run "
			"`systemctl restart corosync-qdevice` on each node",
			check->node, unloaded);
}

void check_premises(struct check *check)
{
	json_auto_t *faults = NULL;

	if (check->corosync.node_count == 0)
		return;
	faults = premises_faults(&check->corosync, &check->qdevice, check->node);
	json_each(fault, faults)
		check_report_take(check, json_incref(fault));
	if (check->corosync.qdevice && !check->corosync.two_node)
		check_client(check);
}

/* ---- all nodes ------------------------------------------------------------------------------ */

json_t *check_premises_here(const struct check *check)
{
	return check->corosync.node_count > 0 ? premises_settings(&check->corosync, &check->qdevice)
					      : json_object();
}

/* The daemons compare the servers continuously, and show a difference in the status themselves. */
static json_t *compare_servers(json_t *hosts)
{
	const char *node, *first = NULL;
	char servers[512] = "";
	bool differ = false;
	json_t *host;

	json_object_foreach(hosts, node, host) {
		const char *server = field_text(host, "quorum_server");

		if (!*server)
			continue;
		first = first ? first : server;
		differ = differ || strcmp(first, server) != 0;
		text_append(servers, sizeof(servers), ". %s uses %s", node, server);
	}
	if (!differ)
		return NULL;
	return host_finding(NULL, "error", "quorum device",
			    "the nodes use different quorum hosts, so the vote does not "
			    "count%s. " QUORUM_SERVER_FIX,
			    servers);
}

static json_t *settings_of(json_t *hosts, const char *node)
{
	return json_object_get(json_object_get(hosts, node), "premises");
}

json_t *check_premises_compare(json_t *hosts)
{
	json_t *findings = json_array(), *host;
	const char *node, *previous = NULL;

	json_array_append_new(findings, compare_servers(hosts));
	json_object_foreach(hosts, node, host) {
		if (json_object_size(json_object_get(host, "premises")) == 0)
			continue;
		if (previous)
			json_array_append_new(findings,
					      premises_difference(previous,
								  settings_of(hosts, previous),
								  node, settings_of(hosts, node)));
		previous = node;
	}
	return findings;
}
