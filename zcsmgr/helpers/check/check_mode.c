/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the failover mode: what happens when contact with a node is lost. */
#include <stdio.h>
#include <string.h>

#include "check_subjects.h"
#include "text.h"

/* A set of node names. */
struct names {
	unsigned count;
	const char *names[CONFIG_SERVICES * CONFIG_NODES];
};

static void add(struct names *names, const char *name)
{
	for (unsigned i = 0; i < names->count; i++)
		if (strcmp(names->names[i], name) == 0)
			return;
	names->names[names->count++] = name;
}

static void list(const struct names *names, char *text, size_t size)
{
	text[0] = '\0';
	for (unsigned i = 0; i < names->count; i++)
		text_join(text, size, ", ", "%s", names->names[i]);
}

/* Whether the remaining nodes lose quorum without this node. */
static bool is_indispensable(const struct check *check, const char *name)
{
	const struct cluster_info *info = &check->corosync;

	for (unsigned i = 0; i < info->node_count; i++)
		if (strcmp(info->nodes[i].name, name) == 0)
			return !check_quorum_survives(info, i);
	return false;
}

static void classify_nodes(const struct check *check, struct names *unfenced,
			   struct names *indispensable)
{
	const struct config *config = check->config;

	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].node_count; j++) {
			const char *name = config->services[i].nodes[j];

			if (!config_find_fencing(config, name))
				add(unfenced, name);
			if (is_indispensable(check, name))
				add(indispensable, name);
		}
}

static void report_third_vote(struct check *check, const char *unfenced, const char *caveat)
{
	const struct config *config = check->config;
	bool works = check->watchdog_works;
	char late[96] = "";

	if (check->corosync.node_count == 0) {
		check_report_add(check, FINDING_WARNING, "mode",
				 "third vote, or manual if quorum.two_node is set. Corosync is not "
				 "available to show which; check again when it is running");
		return;
	}
	if (check->corosync.qdevice)
		snprintf(late, sizeof(late),
			 ", or up to %u s later if the quorum device votes late",
			 check_seconds(check->corosync.qdevice_sync_ms));
	check_report_add(
		check, works && !caveat[0] ? FINDING_OK : FINDING_WARNING, "mode",
		"third vote: a node without quorum self-fences when its lease expires; its "
		"services fail over %llu s after contact is lost%s%s%s",
		(unsigned long long)(check_lease_failover_ms(config, &check->corosync) + 999) /
			1000,
		late,
		works ? "" : "; but not from this node until its watchdog is fixed (see above)",
		caveat);
	if (config->fencing_count > 0)
		check_report_add(
			check, FINDING_WARNING, "mode",
			"fencing is not used until every node has a fence agent. Add one for: %s",
			unfenced);
}

static void report_manual(struct check *check, const char *unfenced, const char *caveat)
{
	bool majority = check->corosync.node_count > 0 && !check->corosync.two_node;

	check_report_add(check, check->config->fencing_count ? FINDING_ERROR : FINDING_WARNING,
			 "mode",
			 "manual: when contact with a node is lost, failover waits for `zcsmgr "
			 "confirm-down`%s. An active node that loses its standby continues alone. "
			 "For automatic failover, add fencing for: %s%s",
			 caveat, unfenced, majority ? "; or a watchdog" : "");
}

void check_mode(struct check *check, bool all_answer)
{
	struct names unfenced = {0}, indispensable = {0};
	char agents[1024], nodes[1024], caveat[1200] = "";

	if (check->corosync.node_count == 1) {
		check_report_add(check, FINDING_OK, "mode",
				 "single node: services are restarted, but cannot fail over");
		return;
	}
	classify_nodes(check, &unfenced, &indispensable);
	list(&unfenced, agents, sizeof(agents));
	list(&indispensable, nodes, sizeof(nodes));
	if (indispensable.count > 0)
		snprintf(caveat, sizeof(caveat),
			 "; but no failover is possible from %s: the remaining nodes would lose "
			 "quorum",
			 nodes);
	switch (check_core_mode(check->config, check->corosync.two_node)) {
	case MODE_FENCING:
		check_report_add(
			check, all_answer && !caveat[0] ? FINDING_OK : FINDING_WARNING, "mode",
			"fencing: when contact with a node is lost, the node is powered off and "
			"its services fail over%s%s",
			all_answer ? "" : "; but not until its fence agent is fixed (see above)",
			caveat);
		break;
	case MODE_THIRD_VOTE:
		report_third_vote(check, agents, caveat);
		break;
	case MODE_MANUAL:
		report_manual(check, agents, caveat);
		break;
	}
}
