/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports what happens when a server loses all power. Its BMC or hypervisor does too, so fencing
   fails. */
#include <stdio.h>

#include "check_subjects.h"
#include "failover_times.h"
#include "text.h"
#include "topology.h"

#define OBJECT "power loss"

/* The nodes that cannot be fenced once their server has lost all power, as lists of names. */
struct exposed {
	char guests[600]; /* only hypervisors can fence them, so a hung host is as bad */
	char servers[600];
};

static void report_lease(struct check *check)
{
	char standby[96] = "";

	if (config_has_type(check->config, RESOURCE_DRBD))
		snprintf(standby, sizeof(standby),
			 ". If it is the standby, writes resume after %u s",
			 check_seconds(check_lease_standby_loss_ms(check->config, &check->corosync,
								   check->has_rtc)));
	check_report_add(
		check, check->watchdog_works ? FINDING_OK : FINDING_WARNING, OBJECT,
		"if a node and its fence device lose all power, its services fail over "
		"after %u s, when its lease and watchdog have expired%s%s",
		check_seconds(check_lease_failover_ms(check->config, &check->corosync)),
		check->watchdog_works ? "" : "; but not from this node until its watchdog is fixed",
		standby);
}

static void describe_exposed(const struct exposed *exposed, char *text, size_t size)
{
	if (exposed->guests[0])
		text_append(
			text, size,
			"only a hypervisor can fence %s, and it cannot prove a guest off when a "
			"host hangs or loses power, even if another host answers. ",
			exposed->guests);
	if (exposed->servers[0])
		text_append(text, size,
			    "only the BMC can fence %s, and a BMC loses power together with its "
			    "server. ",
			    exposed->servers);
	text_append(text, size, "%s",
		    text[0] ? "In that case, "
			    : "covered as long as the node's fence devices still have power. "
			      "Otherwise, ");
}

/* Only an agent can prove a node off. For guests that is always a warning. With BMCs it is one if
   the pair is less available than one server, or if a watchdog is all that is missing. */
static void report_agents(struct check *check, const struct exposed *exposed)
{
	const bool two_node = check->corosync.two_node;
	const bool drbd = config_has_type(check->config, RESOURCE_DRBD);
	const uint64_t alone_ms =
		two_node ? failover_continue_alone_ms(check->config, check->corosync.token_ms) : 0;
	const bool freezes = drbd && alone_ms == 0;
	const bool warns = exposed->guests[0] || (exposed->servers[0] && (freezes || !two_node));
	char text[2048] = "";

	describe_exposed(exposed, text, sizeof(text));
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
		    exposed->servers[0] ? ", or PDUs as fencing level 2" : "");
	if (freezes && two_node)
		text_append(text, sizeof(text),
			    "; to resume writes automatically, set continue_alone_after");
	check_report_add(check, warns ? FINDING_WARNING : FINDING_OK, OBJECT, "%s", text);
}

/* In the other modes, and if the loss of a node costs the quorum, check_mode() has said it all. */
static void report_power_loss(struct check *check)
{
	const struct cluster_info *info = &check->corosync;
	struct exposed exposed = {"", ""};

	for (unsigned i = 0; i < info->node_count; i++) {
		const char *name = info->nodes[i].name;
		const struct topology topology = topology_of(check->config, name);

		if (!config_serves(check->config, name))
			continue;
		if (!check_quorum_survives(info, i))
			return;
		if (topology_depends_on(&topology, topology.hypervisors))
			text_join(exposed.guests, sizeof(exposed.guests), ", ", "%s", name);
		else if (topology_depends_on(&topology, topology.hypervisors | topology.bmcs))
			text_join(exposed.servers, sizeof(exposed.servers), ", ", "%s", name);
	}
	if (check->config->watchdog_set && !info->two_node)
		report_lease(check);
	else
		report_agents(check, &exposed);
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
}

/* The kernel's clock stops while a virtual machine is paused. Only the RTC shows the lost time. */
static void check_rtc(struct check *check, bool fencing)
{
	const struct config *config = check->config;
	const char *risk = NULL;

	if (config->watchdog_set && !check->corosync.two_node)
		risk = "its lease has expired";
	else if (fencing && check->corosync.two_node && config->continue_alone_ms != 0)
		risk = "continue_alone_after has passed";
	else if (topology_of(config, check->node).hypervisors != 0)
		risk = "it was replaced";
	if (risk && !check->has_rtc && config_serves(config, check->node))
		check_report_add(check, FINDING_WARNING, "clock",
				 "cannot read the hardware clock (/sys/class/rtc/rtc0). A virtual "
				 "machine that was paused or suspended may not notice that %s, and "
				 "serve an outdated replica. Give the machine an RTC",
				 risk);
}

static void check_processors(struct check *check)
{
	const struct config *config = check->config;

	if (check->has_one_processor && config_serves(config, check->node) &&
	    (config->watchdog_set || topology_of(config, check->node).hypervisors != 0))
		check_report_add(check, FINDING_WARNING, "processors",
				 "only one is online. Corosync runs at real-time priority, and can "
				 "stall zcsmgrd during a membership change until the node is reset "
				 "or fenced. Give the machine at least two vCPUs");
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
	check_rtc(check, fencing);
	check_processors(check);
}
