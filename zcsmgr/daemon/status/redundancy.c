/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "redundancy.h"

#include "cluster.h"
#include "node_report.h"

enum { NO_DEVICE = -1 };

/* The last measurement is out of date while Corosync hangs. */
static const struct cluster_redundancy *measured(const struct situation *situation)
{
	static const struct cluster_redundancy nothing;
	int self = situation_seen(situation->status, situation->settings->nodeid);

	if (!situation->redundancy || self == CORE_NONE || situation->status->nodes[self].silent)
		return &nothing;
	return situation->redundancy;
}

/* ---- votes ---------------------------------------------------------------------------------- */

json_t *redundancy_votes(const struct situation *situation)
{
	const struct cluster_redundancy *now = measured(situation);

	if (!now->known)
		return json_null();
	return json_pack("{s:I, s:I, s:I}", "total", (json_int_t)now->votes, "expected",
			 (json_int_t)now->expected_votes, "needed", (json_int_t)now->needed_votes);
}

/* Maintenance disarms the watchdog, and a node that writes alone has the only usable replica. */
static bool needs_lease(const struct core_service_status *service, int active)
{
	return !service->maintenance && (!service->storage_known[active] ||
					 service->storage[active].link == STORAGE_CONNECTED);
}

/* The active node that may self-fence after the loss of one more vote; 0: none. */
static uint32_t endangered_node(const struct situation *situation)
{
	const struct core_status *status = situation->status;
	const struct cluster_redundancy *now = measured(situation);

	if (!status->leased || !now->known || now->votes != now->needed_votes)
		return 0;
	for (unsigned i = 0; i < status->service_count; i++) {
		int active = situation_seen(status, status->services[i].holder);

		if (active != CORE_NONE && needs_lease(&status->services[i], active))
			return status->services[i].holder;
	}
	return 0;
}

json_t *redundancy_vote_line(const struct situation *situation, const struct reason *reason)
{
	uint32_t active = endangered_node(situation);
	const char *name = situation_node_name(situation->settings, active);
	char risk[2 * CONFIG_NAME_SIZE] = "";

	/* The quorum device may withhold its vote from the standby only. */
	if (name && (reason->code == REASON_WHY_OUT || reason->node == active))
		snprintf(risk, sizeof(risk),
			 "If another vote is lost, %s may self-fence when its lease ends", name);
	return situation_advise(situation_line(situation, reason), risk);
}

/* An enum cluster_device, or NO_DEVICE. */
static int device_of(const struct situation *situation, unsigned node)
{
	const struct cluster_redundancy *now = measured(situation);

	for (unsigned i = 0; situation->status->nodes[node].member && i < now->device_count; i++)
		if (now->devices[i].nodeid == situation->status->nodes[node].nodeid)
			return (int)now->devices[i].state;
	return NO_DEVICE;
}

json_t *redundancy_quorum_device(const struct situation *situation, unsigned node)
{
	static const char *const names[] = {"votes", "no vote", "stopped"};
	int device = device_of(situation, node);

	return device == NO_DEVICE ? json_null() : json_string(names[device]);
}

json_t *redundancy_device_line(const struct situation *situation, unsigned node, int service)
{
	int device = device_of(situation, node);
	const struct reason reason = situation_reason(
		device == CLUSTER_DEVICE_LOST ? REASON_WHY_DEVICE_LOST : REASON_WHY_DEVICE_STOPPED,
		service, situation->status->nodes[node].nodeid);

	if (device == NO_DEVICE || device == CLUSTER_DEVICE_VOTES)
		return NULL;
	return redundancy_vote_line(situation, &reason);
}

/* ---- links ---------------------------------------------------------------------------------- */

static bool leads_to(const struct cluster_link *link, const struct core_node_status *node)
{
	return node->member && link->nodeid == node->nodeid;
}

json_t *redundancy_links(const struct situation *situation, unsigned node)
{
	const struct cluster_redundancy *now = measured(situation);
	json_auto_t *links = json_array();

	for (unsigned i = 0; i < now->link_count; i++)
		if (leads_to(&now->links[i], &situation->status->nodes[node]))
			json_array_append_new(links, json_pack("{s:i, s:b}", "link",
							       (int)now->links[i].number, "up",
							       now->links[i].up));
	return json_array_size(links) > 0 ? json_incref(links) : json_null();
}

static json_t *link_line(const struct situation *situation, const struct cluster_link *link)
{
	const struct reason reason = {.code = REASON_WHY_LINK_DOWN,
				      .service = CORE_NONE,
				      .node = link->nodeid,
				      .other = situation->settings->nodeid};
	json_t *line = situation_statement(situation, &reason, ": link %u, to %s", link->number,
					   link->address);

	/* Each link of a node is a problem of its own. */
	json_object_set_new(line, "object", json_sprintf("link %u", link->number));
	return situation_advise(line, "Check its cable, interfaces and firewall");
}

/* ---- fence devices -------------------------------------------------------------------------- */

/* Only the tests on other nodes count: no node fences itself. */
json_t *redundancy_fence_device(const struct situation *situation, unsigned node)
{
	const struct core_status *status = situation->status;
	const char *name = situation_node_name(situation->settings, status->nodes[node].nodeid);
	bool answers = false;

	if (!name || !config_find_fencing(situation->config, name))
		return json_string("none");
	if (status->nodes[node].fencing_failed || node_report_fencing_failed(situation, node))
		return json_string("fails");
	for (unsigned i = 0; i < status->node_count; i++) {
		if (i != node && node_report_cannot_fence(situation, i, node))
			return json_string("fails");
		answers = answers || (i != node && node_report_can_fence(situation, i, node));
	}
	if (situation->agents && situation->agents[node] == REASON_AGENT_DEGRADED)
		return json_string("degraded");
	return answers ? json_string("answers") : json_null();
}

/* ---- warnings ------------------------------------------------------------------------------- */

void redundancy_explain(const struct situation *situation, json_t *lines)
{
	const struct core_status *status = situation->status;
	const struct cluster_redundancy *now = measured(situation);

	json_array_append_new(lines, node_report_vote_line(situation, CORE_NONE));
	for (unsigned i = 0; !status->quorate && i < status->service_count; i++)
		json_array_append_new(lines, node_report_vote_line(situation, (int)i));
	for (unsigned node = 0; node < status->node_count; node++) {
		bool costs_quorum = status->nodes[node].self && !status->quorate;

		json_array_append_new(lines, redundancy_device_line(situation, node, CORE_NONE));
		for (unsigned i = 0; costs_quorum && i < status->service_count; i++)
			json_array_append_new(lines,
					      redundancy_device_line(situation, node, (int)i));
		for (unsigned i = 0; i < now->link_count; i++)
			if (!now->links[i].up && leads_to(&now->links[i], &status->nodes[node]))
				json_array_append_new(lines, link_line(situation, &now->links[i]));
	}
}
