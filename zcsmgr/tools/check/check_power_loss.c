/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports what happens when a server loses all power. Its BMC does too, so fencing fails. */
#include <string.h>

#include "check_subjects.h"
#include "failover_times.h"
#include "text.h"

#define OBJECT "power loss"

/* Whether the agent talks to a controller inside the server. Nothing is known about other devices:
   a hypervisor, too, may go down with its guest. */
static bool is_bmc(const char *agent)
{
	static const char *const prefixes[] = {
		"fence_alom",	 "fence_amt", "fence_drac", "fence_idrac",
		"fence_ilo",	 "fence_imm", "fence_ipmi", "fence_irmc",
		"fence_redfish", "fence_rsa", "fence_rsb",
	};
	const char *name = basename(agent);

	for (unsigned i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++)
		if (strncmp(name, prefixes[i], strlen(prefixes[i])) == 0)
			return true;
	return false;
}

static bool level_has_bmc(const struct config *config, const char *node, uint32_t level)
{
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (strcmp(config->fencing[i].node, node) == 0 &&
		    config->fencing[i].level == level && is_bmc(config->fencing[i].agent))
			return true;
	return false;
}

static bool depends_on_bmc(const struct config *config, const char *node)
{
	uint32_t level = 0;

	while ((level = config_next_level(config, node, level)) != 0)
		if (!level_has_bmc(config, node, level))
			return false;
	return true;
}

static void report_lease(struct check *check)
{
	check_report_add(check, check->watchdog_works ? FINDING_OK : FINDING_WARNING, OBJECT,
			 "if a node and its fence device lose all power, its services fail over "
			 "after %u s, when its lease and watchdog have expired%s",
			 check_seconds(check_lease_failover_ms(check->config, &check->corosync)),
			 check->watchdog_works
				 ? ""
				 : "; but not from this node until its watchdog is fixed");
}

/* Only an agent can prove a node off. bmcs: the nodes that have nothing but their BMC. It is a
   warning if the pair is less available than one server, or if a watchdog is all that is missing.
 */
static void report_agents(struct check *check, const char *bmcs)
{
	const bool two_node = check->corosync.two_node;
	const bool drbd = config_has_type(check->config, RESOURCE_DRBD);
	const uint64_t alone_ms =
		two_node ? failover_continue_alone_ms(check->config, check->corosync.token_ms) : 0;
	const bool freezes = drbd && alone_ms == 0;
	char text[1536] = "";

	if (bmcs[0])
		text_append(text, sizeof(text),
			    "only the BMC can fence %s, and a BMC loses power together with its "
			    "server. In that case, ",
			    bmcs);
	else
		text_append(text, sizeof(text),
			    "covered as long as the node's fence devices still have power. "
			    "Otherwise, ");
	text_append(text, sizeof(text),
		    "if the active node lost power, failover waits for `zcsmgr confirm-down`");
	if (freezes)
		text_append(
			text, sizeof(text),
			"; if the standby did, DRBD suspends writes until you run that command");
	else if (drbd)
		text_append(text, sizeof(text),
			    " (with --accept-loss after %u s); if the standby did, DRBD suspends "
			    "writes for a little longer than that",
			    check_seconds(alone_ms));
	text_append(text, sizeof(text), ". To cover this, add %s%s",
		    two_node ? "a quorum device and a watchdog" : "a watchdog",
		    bmcs[0] ? ", or PDUs as fencing level 2" : "");
	if (freezes && two_node)
		text_append(text, sizeof(text),
			    "; to resume writes automatically, set continue_alone_after");
	check_report_add(check, bmcs[0] && (freezes || !two_node) ? FINDING_WARNING : FINDING_OK,
			 OBJECT, "%s", text);
}

/* In the other modes, and if the loss of a node costs the quorum, check_mode() has said it all. */
static void report_power_loss(struct check *check)
{
	const struct cluster_info *info = &check->corosync;
	char bmcs[600] = "";

	for (unsigned i = 0; i < info->node_count; i++) {
		const char *name = info->nodes[i].name;

		if (!config_serves(check->config, name))
			continue;
		if (!check_quorum_survives(info, i))
			return;
		if (depends_on_bmc(check->config, name))
			text_join(bmcs, sizeof(bmcs), ", ", "%s", name);
	}
	if (check->config->watchdog_set && !info->two_node)
		report_lease(check);
	else
		report_agents(check, bmcs);
}

static void report_continue_alone(struct check *check, bool fencing)
{
	static const char object[] = "continue_alone_after";
	const struct config *config = check->config;
	uint64_t alone_ms = failover_continue_alone_ms(config, check->corosync.token_ms);

	if (!fencing || !check->corosync.two_node)
		check_report_add(check, FINDING_WARNING, object,
				 "has no effect: it applies only with quorum.two_node and a fence "
				 "agent for both nodes. Remove the setting");
	else if (!config_has_type(config, RESOURCE_DRBD))
		check_report_add(
			check, FINDING_WARNING, object,
			"has no effect: no service has a DRBD resource. Remove the setting");
	else if (alone_ms > config->continue_alone_ms)
		check_report_add(check, FINDING_WARNING, object,
				 "%g s is less than twice the fencing delay, so %g s is used; set "
				 "continue_alone_after = %u on both nodes",
				 config->continue_alone_ms / 1000.0, (double)alone_ms / 1000,
				 check_seconds(alone_ms));
	else
		check_report_add(check, FINDING_OK, object, "%g s", (double)alone_ms / 1000);
	if (fencing && check->corosync.two_node && !check->has_rtc)
		check_report_add(check, FINDING_WARNING, object,
				 "cannot read the hardware clock (/sys/class/rtc/rtc0). If the "
				 "standby is a virtual machine and is paused, it may not notice "
				 "that this time has passed, and take over with an outdated "
				 "replica. Give the machine an RTC, or remove the setting");
}

void check_power_loss(struct check *check)
{
	bool fencing = check_core_mode(check->config, check->corosync.two_node) == MODE_FENCING;

	if (check->corosync.node_count == 0)
		return; /* check_corosync() has warned that quorum was not checked */
	if (check->config->continue_alone_ms != 0)
		report_continue_alone(check, fencing);
	if (fencing)
		report_power_loss(check);
}
