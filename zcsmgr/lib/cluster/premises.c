/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "premises.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "field.h"
#include "risk.h"
#include "text.h"

/* node: NULL if the finding is about several nodes. */
__attribute__((format(printf, 3, 4))) static json_t *finding(const char *node, const char *object,
							     const char *format, ...)
{
	char text[512];

	text_format_arguments(text, sizeof(text), format);
	text_clean(text, sizeof(text), text, strlen(text));
	return json_pack("{s:s, s:s, s:s, s:s*, s:s}", "finding", "warning", "object", object,
			 "text", text, "node", node, "risk", risk_name(RISK_PROOF));
}

/* ---- one node ------------------------------------------------------------------------------- */

const char *premises_safe_algorithm(const struct cluster_qdevice *client)
{
	static const char *const names[][2] = {
		{"Fifty-Fifty split", "ffsplit"}, {"LMS", "lms"}, {"2 Node LMS", "2nodelms"}};

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (strcmp(client->algorithm, names[i][0]) == 0)
			return names[i][1];
	return NULL;
}

static uint32_t votes_of_nodes(const struct cluster_info *info)
{
	uint32_t votes = 0;

	for (unsigned i = 0; i < info->node_count; i++)
		votes += info->nodes[i].votes;
	return votes;
}

uint32_t premises_all_votes(const struct cluster_info *info)
{
	uint32_t votes = votes_of_nodes(info);

	if (!info->qdevice)
		return votes;
	return votes + (info->qdevice_votes ? info->qdevice_votes : votes - 1);
}

static json_t *find_minority(const struct cluster_info *info, const char *node)
{
	uint32_t votes = votes_of_nodes(info), needed = info->expected_votes / 2 + 1;

	/* expected_votes of the file applies again when a node boots alone. */
	if (!info->last_man_standing)
		needed = MIN(needed, info->needed_votes);
	if (2 * needed > votes)
		return NULL;
	return finding(node, "corosync",
		       "%u of the nodes' %u votes give %s quorum, so both sides of a partition may "
		       "have it. Remove expected_votes and allow_downscale from corosync.conf, and "
		       "restart Corosync on each node",
		       needed, votes, node);
}

static json_t *find_last_man(const struct cluster_info *info, const char *node)
{
	if (!info->last_man_standing || info->wait_for_all)
		return NULL;
	return finding(node, "corosync",
		       "%s runs with last_man_standing and without wait_for_all, so nodes that "
		       "boot behind a partition may get quorum too. Remove last_man_standing from "
		       "corosync.conf, and restart Corosync on each node",
		       node);
}

static json_t *find_algorithm(const struct cluster_info *info, const struct cluster_qdevice *client,
			      const char *node)
{
	if (!info->qdevice || client->pid == 0 || premises_safe_algorithm(client))
		return NULL;
	return finding(node, "quorum device",
		       "corosync-qdevice on %s uses the algorithm %s, which may vote for both "
		       "sides of a partition. Set `algorithm: ffsplit` in corosync.conf, and run "
		       "`zcsmgr copy-config --apply`",
		       node, client->algorithm);
}

json_t *premises_faults(const struct cluster_info *info, const struct cluster_qdevice *client,
			const char *node)
{
	json_t *faults = json_array();

	if (info->two_node)
		return faults; /* no proof rests on quorum then */
	json_array_append_new(faults, find_minority(info, node));
	json_array_append_new(faults, find_last_man(info, node));
	json_array_append_new(faults, find_algorithm(info, client, node));
	return faults;
}

/* ---- two nodes ------------------------------------------------------------------------------ */

json_t *premises_settings(const struct cluster_info *info, const struct cluster_qdevice *client)
{
	uint32_t device_ms = info->qdevice ? MAX(info->qdevice_ms, client->timeout_ms) : 0;
	uint32_t sync_ms = info->qdevice ? MAX(info->qdevice_sync_ms, client->sync_timeout_ms) : 0;

	return json_pack("{s:i, s:i, s:i, s:i, s:i, s:i, s:i}", "two_node", (int)info->two_node,
			 "last_man_standing", (int)info->last_man_standing, "auto_tie_breaker_node",
			 (int)info->tie_breaker, "token", (int)info->token_ms, "consensus",
			 (int)info->consensus_ms, "quorum.device.timeout", (int)device_ms,
			 "quorum.device.sync_timeout", (int)sync_ms);
}

json_t *premises_difference(const char *one, json_t *of_one, const char *other,
			    const json_t *of_other)
{
	const char *key;
	json_t *value;

	json_object_foreach(of_one, key, value) {
		if (json_object_get(of_other, key) &&
		    !json_equal(json_object_get(of_other, key), value))
			return finding(NULL, "corosync",
				       "%s is %.0f on %s, but %.0f on %s. Make corosync.conf the "
				       "same on all nodes, and run `corosync-cfgtool -R`. "
				       "If the difference stays, restart Corosync on each node",
				       key, json_number_value(value), one,
				       field_number(of_other, key), other);
	}
	return NULL;
}
