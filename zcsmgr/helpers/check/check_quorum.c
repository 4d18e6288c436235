/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks whether quorum survives the loss of a node or the quorum device. Counts votes as
   votequorum(5) does. */
#include <stdio.h>

#include "check_subjects.h"

struct votes {
	uint32_t total, quorum;
	uint32_t device;
};

static struct votes count(const struct cluster_info *info)
{
	struct votes votes = {0};
	uint32_t expected = info->expected_votes;

	for (unsigned i = 0; i < info->node_count; i++)
		votes.total += info->nodes[i].votes;
	if (info->qdevice)
		votes.device = info->qdevice_votes ? info->qdevice_votes : votes.total - 1;
	votes.total += votes.device;
	if (expected < votes.total)
		expected = votes.total;
	votes.quorum = expected / 2 + 1;
	return votes;
}

/* Whether quorum survives the loss of one voter. lost: the position of a node in the list, or
   node_count for the quorum device. */
static bool survives(const struct cluster_info *info, const struct votes *votes, unsigned lost)
{
	bool device = lost == info->node_count;
	uint32_t left = votes->total - (device ? votes->device : info->nodes[lost].votes);

	if (left >= votes->quorum)
		return true;
	return info->tie_breaker != 0 && !device && left == info->expected_votes / 2 &&
	       info->nodes[lost].nodeid != info->tie_breaker;
}

bool check_quorum_survives(const struct cluster_info *info, unsigned lost)
{
	struct votes votes = count(info);

	if (info->device != CLUSTER_DEVICE_VOTES)
		votes.total -= votes.device;
	for (unsigned i = 0; i < info->node_count; i++)
		if (info->nodes[i].absent && i != lost)
			votes.total -= info->nodes[i].votes;
	return info->two_node || survives(info, &votes, lost);
}

/* Of two nodes, returns the one that keeps quorum without the other; NULL: neither does. */
static const struct cluster_node *keeps_quorum(const struct cluster_info *info)
{
	struct votes votes = count(info);

	for (unsigned i = 0; i < 2; i++)
		if (survives(info, &votes, 1 - i))
			return &info->nodes[i];
	return NULL;
}

static void describe_pair(const struct cluster_info *info, char *text, size_t size)
{
	static const char fix[] = "Set two_node: 1 and configure fencing, or add a quorum device";
	const struct cluster_node *alone = keeps_quorum(info);

	if (!alone) {
		snprintf(text, size,
			 "two nodes without quorum.two_node or a quorum device: if either fails, "
			 "the survivor loses quorum and no failover is possible. %s",
			 fix);
		return;
	}
	snprintf(text, size,
		 "only %s keeps quorum without its peer, because of %s: if %s fails, no failover "
		 "is possible%s. %s",
		 alone->name,
		 alone->votes > info->expected_votes / 2 ? "its votes" : "auto_tie_breaker",
		 alone->name,
		 info->two_node_set
			 ? "; two_node is set, but Corosync ignores it when auto_tie_breaker is on"
			 : "",
		 fix);
}

static bool check_two_node(const struct config *config, char *text, size_t size)
{
	if (check_core_mode(config, true) == MODE_FENCING) {
		snprintf(text, size,
			 "two_node: each node keeps quorum without its peer; in a network "
			 "partition, fencing decides which node survives");
		return true;
	}
	snprintf(text, size,
		 "quorum.two_node is set and %s: in a network partition both nodes keep quorum, "
		 "the service stays on the active node, and the standby waits for `zcsmgr "
		 "confirm-down`%s",
		 config->fencing_count > 0 ? "not every node has a fence agent"
					   : "no fencing is configured",
		 config->watchdog_set ? ". watchdog.lease needs a third vote: add a quorum device "
					"or a witness node, and remove two_node"
				      : "");
	return false;
}

static void describe_tolerance(const struct cluster_info *info, const struct votes *votes,
			       char *text, size_t size)
{
	char device[64] = "";

	if (info->qdevice)
		snprintf(device, sizeof(device), " (%u from the quorum device)", votes->device);
	snprintf(text, size,
		 "quorum is %u of %u votes%s: the cluster survives the loss of any one voter%s%s",
		 votes->quorum, votes->total, device,
		 info->last_man_standing ? ", and then of the next (last_man_standing)" : "",
		 info->wait_for_all
			 ? ". But with wait_for_all, lost quorum returns only when all voters are "
			   "online at once, so one dead node can keep the services down. Remove "
			   "wait_for_all from corosync.conf on every node, and restart Corosync"
			 : "");
}

bool check_quorum(const struct config *config, const struct cluster_info *info, char *text,
		  size_t size)
{
	struct votes votes = count(info);

	if (info->two_node)
		return check_two_node(config, text, size);
	if (info->node_count == 1 && votes.total >= votes.quorum && !info->qdevice) {
		snprintf(text, size, "the only node has quorum by itself");
		return true;
	}
	if (info->node_count == 2 && !info->qdevice) {
		describe_pair(info, text, size);
		return false;
	}
	if (info->qdevice && !survives(info, &votes, info->node_count)) {
		snprintf(text, size,
			 "the quorum device has %u of %u votes: if it fails, the nodes lose quorum "
			 "even when all are online. Set quorum.device.votes: 1",
			 votes.device, votes.total);
		return false;
	}
	for (unsigned i = 0; i < info->node_count; i++) {
		if (survives(info, &votes, i))
			continue;
		snprintf(text, size,
			 "if %s fails, the remaining nodes have %u votes and quorum needs %u, so "
			 "no failover is possible. Give each node one vote (quorum_votes), and "
			 "correct quorum.expected_votes if it is set",
			 info->nodes[i].name, votes.total - info->nodes[i].votes, votes.quorum);
		return false;
	}
	describe_tolerance(info, &votes, text, size);
	return !info->wait_for_all;
}
