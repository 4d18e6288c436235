/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which stalls and network outages the active node rides out without a restart of its services. */
#include <stdio.h>
#include <sys/param.h>

#include "check_subjects.h"
#include "failover_times.h"
#include "text.h"

#define OBJECT "stall_grace"

enum { FEED_MARGIN_MS = 2000 }; /* the last feed before the stall, and the first after it */

/* The default times of `zcsmgr setup`. A test compares them with admin/node/timing.py. */
enum {
	SETUP_STALL_GRACE_S = 30,
	SETUP_CARRIER_GRACE_S = 60,
	SETUP_WATCHDOG_S = 35,
	SETUP_LEASE_S = 45,
	SETUP_ONE_LINK_LEASE_S = 150,
	SETUP_ONE_LINK_UNFENCED_LEASE_S = 75,
};

enum { SETTINGS_SIZE = 256 };

/* Whether the watchdog and the lease outlast `stall_grace`. */
static void check_grace(struct check *check)
{
	const struct config *config = check->config;
	const bool two_node = check->corosync.two_node;
	const double grace_s = config->stall_grace_ms / 1000.0;
	uint64_t timeout_ms = (uint64_t)config->stall_grace_ms + FEED_MARGIN_MS;
	uint64_t lease_ms =
		config->stall_grace_ms + check_lease_renewal_ms(config, &check->corosync);

	if (config->stall_grace_ms == 0)
		return;
	if (check_core_mode(config, two_node) != MODE_FENCING)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "has no effect: it applies only with a fence agent for every "
				 "node. Remove the setting");
	else if (config->watchdog_set && config->watchdog_timeout_ms < timeout_ms)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "the watchdog reboots a stalled node before the %g s are over. "
				 "Set the watchdog's timeout to %u or more",
				 grace_s, check_seconds(timeout_ms));
	else if (config->watchdog_set && !two_node && config->watchdog_lease_ms < lease_ms)
		check_report_add(check, FINDING_WARNING, OBJECT,
				 "after a stall of %g s, the active node self-fences before it has "
				 "renewed its lease. Set the watchdog's lease to %u or more",
				 grace_s, check_seconds(lease_ms));
	else
		check_report_add(check, FINDING_OK, OBJECT,
				 "a lost active node that has power gets %g s to come back",
				 grace_s);
}

static uint64_t less(uint64_t ms, uint64_t margin_ms)
{
	return ms > margin_ms ? ms - margin_ms : 0;
}

/* Until the peer requests the power-off. */
static uint64_t unfenced_ms(const struct check *check)
{
	const struct config *config = check->config;
	const uint32_t token_ms = check->corosync.token_ms;

	if (check->corosync.two_node && !failover_gateway_breaks_ties(config))
		return failover_delay_ms(config, token_ms);
	return MAX(config->stall_grace_ms, (uint64_t)token_ms + FAILOVER_PAUSED_MS);
}

static void report_limits(struct check *check)
{
	const struct config *config = check->config;
	const struct cluster_info *corosync = &check->corosync;
	const bool has_lease = config->watchdog_set && !corosync->two_node;
	const uint64_t spare_ms = check_lease_spare_ms(config, corosync);
	uint64_t stall_ms = UINT64_MAX;
	char outage[64] = "";

	if (check_core_mode(config, corosync->two_node) == MODE_FENCING)
		stall_ms = unfenced_ms(check);
	if (config->watchdog_set)
		stall_ms = MIN(stall_ms, less(config->watchdog_timeout_ms, FEED_MARGIN_MS));
	if (has_lease) {
		/* After a stall the quorum device votes at once; after an outage it may be late. */
		stall_ms = MIN(stall_ms, spare_ms + corosync->qdevice_sync_ms);
		snprintf(outage, sizeof(outage), ", and at least %u s without any network",
			 (unsigned)(MAX(spare_ms, corosync->token_ms) / 1000));
	}
	if (stall_ms != UINT64_MAX)
		check_report_add(check, FINDING_OK, "stalls",
				 "the active node rides out a stall of %u s%s",
				 (unsigned)(stall_ms / 1000), outage);
}

/* The watchdog would decide before Corosync does, so a longer token would have no effect. */
static void check_token(struct check *check)
{
	const struct config *config = check->config;
	uint64_t needed_ms = (uint64_t)check->corosync.token_ms + FEED_MARGIN_MS;

	if (config->watchdog_set && config->watchdog_timeout_ms < check->corosync.token_ms)
		check_report_add(check, FINDING_WARNING, "stalls",
				 "the watchdog reboots a stalled node before Corosync's token of "
				 "%u ms has expired. Set the watchdog's timeout to %u or more",
				 check->corosync.token_ms, check_seconds(needed_ms));
}

/* The lease that setup would write, or a longer one if Corosync's times need that. */
static unsigned advised_lease_s(const struct check *check, bool has_agents)
{
	const struct config *config = check->config;
	const uint64_t renewal_ms = check_lease_renewal_ms(config, &check->corosync);
	bool has_one_switch = check->own_links.count == 1;
	unsigned lease_s = SETUP_LEASE_S;

	for (unsigned i = 0; i < config->service_count; i++)
		if (config_site_vip(&config->services[i]))
			has_one_switch = false;
	if (has_one_switch)
		lease_s = has_agents ? SETUP_ONE_LINK_LEASE_S : SETUP_ONE_LINK_UNFENCED_LEASE_S;
	return MAX(lease_s, SETUP_STALL_GRACE_S + check_seconds(renewal_ms));
}

/* The setting applies only to services with a VIP. UINT32_MAX: there is none. */
static uint32_t shortest_carrier_grace_ms(const struct config *config)
{
	uint32_t shortest_ms = UINT32_MAX;

	for (unsigned i = 0; i < config->service_count; i++)
		if (config_next_resource(&config->services[i], RESOURCE_ADDRESS, NULL))
			shortest_ms = MIN(shortest_ms, config->services[i].carrier_grace_ms);
	return shortest_ms;
}

static void add_if_shorter(char settings[SETTINGS_SIZE], const char *name, uint32_t actual_ms,
			   unsigned advised_s)
{
	if (actual_ms < advised_s * 1000)
		text_append(settings, SETTINGS_SIZE, "%s%s to %u", settings[0] ? ", " : "", name,
			    advised_s);
}

/* Lists the times that are shorter than setup's. They may be deliberate, so this is no warning. */
static void report_short_times(struct check *check)
{
	const struct config *config = check->config;
	const bool two_node = check->corosync.two_node;
	const bool has_agents = check_core_mode(config, two_node) == MODE_FENCING;
	char settings[SETTINGS_SIZE] = "";

	if (has_agents)
		add_if_shorter(settings, "stall_grace", config->stall_grace_ms,
			       SETUP_STALL_GRACE_S);
	if (config->watchdog_set)
		add_if_shorter(settings, "the watchdog's timeout", config->watchdog_timeout_ms,
			       SETUP_WATCHDOG_S);
	if (config->watchdog_set && !two_node)
		add_if_shorter(settings, "the watchdog's lease", config->watchdog_lease_ms,
			       advised_lease_s(check, has_agents));
	add_if_shorter(settings, "each service's carrier_grace", shortest_carrier_grace_ms(config),
		       SETUP_CARRIER_GRACE_S);
	if (settings[0])
		check_report_add(check, FINDING_OK, "stalls",
				 "this cluster lacks setup's default times, so a short stall or "
				 "network outage can restart a service. Unless you prefer the "
				 "faster failover, set %s",
				 settings);
}

/* Up to version 0.5.0, setup wrote `to_syslog: yes`. So a warning would change the exit code of
   `check` on every existing pair. */
static void report_syslog(struct check *check)
{
	if (check->uses_syslog)
		check_report_add(check, FINDING_OK, "stalls",
				 "Corosync logs to syslog, so a stalled syslog daemon or journald "
				 "can block Corosync, and this node can be reset. To prevent that, "
				 "follow \"Stalled or full logs\" in " ZCSMGR_DOC_DIR
				 "/monitoring.md");
}

void check_stalls(struct check *check)
{
	if (check->corosync.node_count == 0)
		return;
	check_grace(check);
	check_token(check);
	report_limits(check);
	report_short_times(check);
	report_syslog(check);
}
