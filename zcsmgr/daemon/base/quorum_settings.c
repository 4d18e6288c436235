/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorum_settings.h"

#include "node_report.h"
#include "premises.h"

void quorum_settings_observe(struct quorum_settings *quorum, const struct cluster_quorum *running)
{
	quorum->running = *running;
}

/* The node must be in Corosync's list. It takes the place of one that is not. */
static struct quorum_peer *find_or_add(struct quorum_settings *quorum, uint32_t nodeid)
{
	struct quorum_peer *peer = quorum->peers;

	array_each(known, quorum->peers, CORE_NODES)
		if (known->nodeid == nodeid)
			return known;
	while (context_node_index(quorum->context, peer->nodeid) != CORE_NONE)
		peer++;
	json_decref(peer->settings);
	*peer = (struct quorum_peer){.nodeid = nodeid};
	return peer;
}

void quorum_settings_receive(struct quorum_settings *quorum, uint32_t sender, const json_t *report,
			     uint32_t in_group)
{
	const struct core_settings *nodes = &quorum->context->settings;
	bool has_fault = json_array_size(json_object_get(report, NODE_REPORT_QUORUM_FAULTS)) > 0;

	for (unsigned i = 0; i < nodes->node_count; i++) {
		struct quorum_peer *peer = find_or_add(quorum, nodes->nodes[i].nodeid);

		if (peer->nodeid == nodes->nodeid)
			continue;
		if (sender == nodes->nodeid && in_group & 1U << i)
			peer->trusts_us = !has_fault;
		if (sender != peer->nodeid)
			continue;
		json_decref(peer->settings);
		peer->settings = json_incref(json_object_get(report, NODE_REPORT_PREMISES));
		peer->has_fault = has_fault;
	}
}

/* Corosync's file and its running values are read at different moments. So that a reload from or to
   two_node causes no fault in between, either of them may have it. */
static void review_own(struct quorum_settings *quorum)
{
	struct cluster_info info = *quorum->info;

	info.needed_votes = info.expected_votes / 2 + 1;
	if (quorum->running.needed_votes != 0) {
		info.needed_votes = quorum->running.needed_votes;
		info.last_man_standing = quorum->running.last_man_standing;
		info.wait_for_all = quorum->running.wait_for_all;
	}
	json_decref(quorum->settings);
	json_decref(quorum->faults);
	quorum->settings = premises_settings(&info, quorum->client);
	info.two_node = info.two_node || quorum->running.two_node;
	quorum->faults = premises_faults(&info, quorum->client, quorum->context->node);
}

/* Names the nodes in the order of Corosync's list, as `zcsmgr check` does. */
static json_t *find_difference(const struct quorum_settings *quorum, const struct quorum_peer *peer,
			       int index)
{
	const struct context *context = quorum->context;
	const char *name = context->settings.nodes[index].name;

	if (index < context_node_index(context, context->settings.nodeid))
		return premises_difference(name, peer->settings, context->node, quorum->settings);
	return premises_difference(context->node, quorum->settings, name, peer->settings);
}

void quorum_settings_review(struct quorum_settings *quorum, uint32_t in_group)
{
	const struct core_settings *nodes = &quorum->context->settings;

	review_own(quorum);
	json_decref(quorum->differences);
	quorum->differences = json_array();
	for (unsigned i = 0; i < nodes->node_count; i++) {
		struct quorum_peer *peer = find_or_add(quorum, nodes->nodes[i].nodeid);
		json_auto_t *difference = find_difference(quorum, peer, (int)i);
		bool is_here = (in_group & 1U << i) != 0;

		if (peer->nodeid == nodes->nodeid)
			continue;
		peer->is_doubted = json_array_size(quorum->faults) > 0 || peer->has_fault ||
				   difference || (peer->is_doubted && !is_here);
		if (difference && is_here)
			json_array_append(quorum->differences, difference);
	}
}

uint32_t quorum_settings_doubted(const struct quorum_settings *quorum)
{
	uint32_t doubted = 0;

	array_each(peer, quorum->peers, CORE_NODES) {
		int index = context_node_index(quorum->context, peer->nodeid);

		if (index != CORE_NONE && peer->is_doubted)
			doubted |= 1U << index;
	}
	return doubted;
}

/* Whether a lost node that could take over does not know of our fault. */
static bool is_trusted_wrongly(const struct quorum_settings *quorum, uint32_t in_ring)
{
	const struct context *context = quorum->context;

	array_each(peer, quorum->peers, CORE_NODES) {
		int index = context_node_index(context, peer->nodeid);

		if (index != CORE_NONE && peer->trusts_us && !(in_ring & 1U << index) &&
		    config_serves(context->config, context->settings.nodes[index].name))
			return true;
	}
	return false;
}

bool quorum_settings_counts(const struct quorum_settings *quorum, uint32_t in_ring,
			    bool needs_device)
{
	if (json_array_size(quorum->faults) == 0 || !is_trusted_wrongly(quorum, in_ring))
		return true;
	return 2 * quorum->running.votes > premises_all_votes(quorum->info) &&
	       (!needs_device || premises_safe_algorithm(quorum->client));
}

void quorum_settings_close(struct quorum_settings *quorum)
{
	json_decref(quorum->settings);
	json_decref(quorum->faults);
	json_decref(quorum->differences);
	array_each(peer, quorum->peers, CORE_NODES)
		json_decref(peer->settings);
}
