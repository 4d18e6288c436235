/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "explain.h"

#include <stdio.h>

#include "clocks.h"
#include "facts.h"
#include "failed_start.h"
#include "field.h"
#include "names.h"
#include "node_report.h"
#include "redundancy.h"
#include "resource_complaints.h"
#include "saved_report.h"
#include "text.h"
#include "users.h"

enum {
	LINES = 100,  /* no complaints are added beyond this: the answer must fit */
	FINDINGS = 8, /* of a comparison; `zcsmgr check` shows all */
	CHANGE_S =
		30 * 60, /* a step of `copy-config --apply` is over by then, even with a restart */
};

#define LINK_ADVICE "If this lasts, check the replication link; `drbdadm dump` shows its addresses"

struct list {
	const struct situation *situation;
	const struct core_status *status;
	json_t *lines;
};

/* ---- advice to confirm a node down ----------------------------------------------------------- */

/* These reasons advise `zcsmgr confirm-down`, with --accept-loss unless their number is 0. */
static bool advises_confirmation(enum reason_code code)
{
	return code == REASON_WHY_CLEARANCE_CUT_OFF || code == REASON_WHY_CLEARANCE_BLOCKED ||
	       code == REASON_WHY_CLEARANCE_MANUAL || code == REASON_WHY_CLEARANCE_BOOT ||
	       code == REASON_WHY_CLEARANCE_UNARMED || code == REASON_WHY_CLEARANCE_QUORUM ||
	       code == REASON_WHY_SUSPENDED_ABSENT;
}

static bool needs_accepted_loss(const struct core_status *status, const struct reason *reason)
{
	for (unsigned i = 0; advises_confirmation(reason->code) && i < status->node_count; i++)
		if (status->nodes[i].nodeid == reason->node)
			return status->nodes[i].needs_accepted_loss;
	return false;
}

/* Whether one of the service's reasons advises to confirm a node down and to accept the loss. */
static bool advises_accepted_loss(const struct core_status *status,
				  const struct core_service_status *service)
{
	for (unsigned i = 0; i < service->why_count; i++)
		if (needs_accepted_loss(status, &service->why[i]))
			return true;
	return false;
}

/* As situation_line(), but with --accept-loss and its cost where `confirm-down` needs that. So
 * `why` advises the one form of that command that the daemon would accept. */
static json_t *advised_line(const struct situation *situation, struct reason reason)
{
	const struct core_status *status = situation->status;
	const char *name = situation_node_name(situation->settings, reason.node);
	char caveat[NAMES_TEXT_SIZE] = "";

	/* WHY_NO_QUORUM advises the command for all absent nodes at once. */
	for (unsigned i = 0; reason.code == REASON_WHY_NO_QUORUM && i < status->node_count; i++)
		if (status->nodes[i].needs_accepted_loss)
			text_join(caveat, sizeof(caveat), ". ", "For %s, that needs --accept-loss",
				  situation->settings->nodes[i].name);
	if (needs_accepted_loss(status, &reason)) {
		reason.number = 1;
		text_append(caveat, sizeof(caveat),
			    "That gives up any writes that only %s has; there are none if it died "
			    "when contact was lost. If you can start %s, do that instead",
			    name, name);
	}
	return situation_advise(situation_line(situation, &reason), caveat);
}

/* ---- adding lines ---------------------------------------------------------------------------- */

static void add_line(struct list *list, json_t *line)
{
	json_array_append_new(list->lines, line);
}

/* Adds a line for attention only, not for `why`. It replaces `repeated`, and has its advice. */
static void add_summary(struct list *list, json_t *line, const json_t *repeated)
{
	json_object_set(line, "repeats", json_object_get(repeated, "text"));
	add_line(list, situation_advise(line, field_text(repeated, "advice")));
}

/* About the cluster, or about a node. */
static void add_code(struct list *list, enum reason_code code, uint32_t nodeid)
{
	struct reason reason = situation_reason(code, CORE_NONE, nodeid);

	add_line(list, advised_line(list->situation, reason));
}

/* A problem of this daemon, with a ready-made text; NULL: none. */
static void add_words(struct list *list, enum reason_level level, const char *code,
		      const char *words)
{
	if (words)
		add_line(list, json_pack("{s:s, s:s, s:o, s:s*}", "code", code, "level",
					 names_level(level), "text", situation_text(words), "about",
					 list->situation->node));
}

/* ---- the cluster and its nodes -------------------------------------------------------------- */

static void about_cluster(struct list *list)
{
	const struct core_status *status = list->status;

	add_words(list, REASON_ERROR, "NOT_READY", list->situation->problem);
	if (!status->connected && !list->situation->problem)
		add_code(list, REASON_WHY_NO_COROSYNC, 0);
	if (!status->connected)
		return;
	if (!status->quorate)
		add_code(list, REASON_WHY_NO_QUORUM, 0);
	else if (!status->settled)
		add_code(list, REASON_WHY_UNSETTLED, 0);
	if (status->mode == MODE_MANUAL)
		add_code(list, REASON_WHY_MANUAL, 0);
}

/* The problem of another node, if any. A witness node (one that no service names) only contributes
   a Corosync vote and needs no daemon. */
static enum reason_code trouble_with(const struct core_node_status *node, bool serves)
{
	if (node->fencing_now)
		return REASON_FENCING;
	if (!node->member && node->fenced)
		return REASON_WHY_OUT_FENCED;
	if (!node->member && node->confirmed)
		return REASON_WHY_OUT_CONFIRMED;
	if (!node->member)
		return serves ? REASON_WHY_OUT : REASON_WHY_OUT_WITNESS;
	if (!node->present && serves)
		return REASON_WHY_NO_DAEMON;
	if (node->silent)
		return REASON_WHY_SILENT;
	return node->quiet ? REASON_WHY_QUIET : REASON_NONE;
}

/* The active node may need its lease while the standby is offline, but not proved off. A fenced
   node stays offline if its power-on fails, also after the last retry. */
static void add_trouble(struct list *list, enum reason_code code, uint32_t nodeid)
{
	const struct reason reason = situation_reason(code, CORE_NONE, nodeid);
	const struct fence_fact *agent = facts_fence_of(list->situation->facts, nodeid);

	if (code == REASON_WHY_OUT)
		add_line(list, redundancy_vote_line(list->situation, &reason));
	else if (code == REASON_WHY_OUT_FENCED && agent->failed_time > 0)
		add_line(list,
			 situation_statement(list->situation, &reason,
					     "; then its fence agent failed: %s", agent->text));
	else
		add_code(list, code, nodeid);
}

/* deaf: this node receives nothing from any other node. */
static void about_node(struct list *list, const struct core_node_status *node, bool deaf)
{
	const struct situation *situation = list->situation;
	const char *name = situation_node_name(situation->settings, node->nodeid);
	enum reason_code trouble = trouble_with(node, config_serves(situation->config, name));

	if (trouble != REASON_NONE && !node->self && !deaf)
		add_trouble(list, trouble, node->nodeid);
	if (!node->same_config)
		add_code(list, node->mismatch != REASON_NONE ? node->mismatch : REASON_WHY_CONFIG,
			 node->nodeid);
	if (node->standby)
		add_code(list, REASON_WHY_STANDBY, node->nodeid);
}

/* If the nodes run several versions, all use the protocol of the oldest one. */
static void about_version(struct list *list, const struct core_node_status *node, unsigned highest)
{
	struct reason reason = situation_reason(REASON_WHY_OLDER, CORE_NONE, node->nodeid);

	if (node->present && node->protocol != 0 && node->protocol < highest)
		add_line(list, situation_advise(situation_statement(list->situation, &reason,
								    " (%u instead of %u)",
								    node->protocol, highest),
						"Upgrade it"));
}

static void about_nodes(struct list *list)
{
	const struct core_status *status = list->status;
	unsigned highest = 0;
	bool deaf = false; /* corosync is hung here, so all other nodes seem silent too */

	for (unsigned i = 0; i < status->node_count; i++) {
		deaf = deaf || (status->nodes[i].self && status->nodes[i].silent);
		if (status->nodes[i].present && status->nodes[i].protocol > highest)
			highest = status->nodes[i].protocol;
	}
	if (deaf)
		add_code(list, REASON_WHY_DEAF, 0);
	for (unsigned i = 0; i < status->node_count; i++) {
		about_node(list, &status->nodes[i], deaf || !status->connected);
		about_version(list, &status->nodes[i], highest);
	}
}

/* This node's own view of the fence agents is in about_daemons(). */
static void about_reports(struct list *list)
{
	const struct core_status *status = list->status;

	for (unsigned i = 0; i < status->node_count; i++) {
		add_line(list, node_report_state_line(list->situation, i));
		for (unsigned j = 0; !status->nodes[i].self && j < status->node_count; j++) {
			const struct reason reason = {.code = REASON_WHY_CANNOT_FENCE,
						      .service = CORE_NONE,
						      .node = status->nodes[j].nodeid,
						      .other = status->nodes[i].nodeid};

			if (j != i && node_report_cannot_fence(list->situation, i, j))
				add_line(list, situation_line(list->situation, &reason));
		}
	}
}

json_t *explain_finding(const json_t *finding)
{
	const char *node = field_text(finding, "node");

	return json_pack("{s:s, s:s, s:s, s:s, s:s*}", "code", field_text(finding, "code"), "level",
			 names_level(REASON_WARNING), "text", field_text(finding, "text"), "object",
			 field_text(finding, "object"), "about", *node ? node : NULL);
}

/* Problems that the daemon has found itself, outside the core. */
static void about_daemons(struct list *list)
{
	static const char *const codes[SITUATION_TROUBLES] = {
		[TROUBLE_JOURNAL] = "JOURNAL_FAILED",
		[TROUBLE_RESET] = "RESET_FAILED",
		[TROUBLE_EXPOSED] = "CONFIG_EXPOSED",
		[TROUBLE_ALERT] = "ALERT_FAILED",
	};
	const struct situation *situation = list->situation;
	bool is_overdue = wall_time() > situation->unfinished_since + CHANGE_S;

	for (unsigned i = 0; i < SITUATION_TROUBLES; i++)
		add_words(list, REASON_WARNING, codes[i], situation->troubles[i]);
	/* The command may still be running, and must not raise an alert then. */
	if (situation->unfinished_since != 0)
		add_words(list, is_overdue ? REASON_WARNING : REASON_NOTICE, "CHANGE_UNFINISHED",
			  "a change of the configuration is unfinished. Unless it is "
			  "still running, repeat `zcsmgr copy-config --apply`");
	/* For a valid file, a warning would raise an alert between every edit and its reload. */
	add_words(list, situation->edited_invalid ? REASON_WARNING : REASON_NOTICE, "CONFIG_EDITED",
		  situation->edited);
	for (size_t i = 0; i < json_array_size(situation->differences) && i < FINDINGS; i++)
		add_line(list, explain_finding(json_array_get(situation->differences, i)));
	for (unsigned i = 0; situation->agents && i < situation->settings->node_count; i++)
		if (situation->agents[i] != REASON_NONE)
			add_code(list, situation->agents[i], situation->settings->nodes[i].nodeid);
}

/* ---- services ------------------------------------------------------------------------------- */

/* The reason that matters most. */
static const struct reason *first_why(const struct core_service_status *service)
{
	for (unsigned i = 0; i < service->why_count; i++)
		if (names_reason_level(service->why[i].code) >= REASON_WARNING)
			return &service->why[i];
	return &service->why[0];
}

/* Whether a node in contact has the service and an up-to-date replica. */
static bool has_current_holder(const struct core_status *status, int index)
{
	int holder = situation_seen(status, status->services[index].holder);

	return holder != CORE_NONE && status->services[index].current[holder];
}

/* The id of a node of the service that is out of contact; 0: there is none. */
static uint32_t absent_node(const struct list *list, int index)
{
	for (unsigned i = 0; i < list->status->node_count; i++) {
		uint32_t nodeid = list->status->nodes[i].nodeid;
		const char *name = situation_node_name(list->situation->settings, nodeid);

		if (name && config_has_node(&list->situation->config->services[index], name) &&
		    situation_seen(list->status, nodeid) == CORE_NONE)
			return nodeid;
	}
	return 0;
}

/* No loss has to be accepted while a node has an up-to-date replica in use. None can be while all
   nodes are online. And the advice is not given twice. */
static struct reason without_false_advice(const struct list *list, const struct reason *reason)
{
	struct reason said = *reason;

	if (reason->code != REASON_WHY_NO_CURRENT_COPY)
		return said;
	said.other = absent_node(list, reason->service);
	if (has_current_holder(list->status, reason->service) || said.other == 0 ||
	    advises_accepted_loss(list->status, &list->status->services[reason->service]))
		said.code = REASON_WHY_NOT_CURRENT;
	return said;
}

static void about_not_running(struct list *list, unsigned index)
{
	const struct core_service_status *service = &list->status->services[index];
	bool unseen = users_state_now(list->situation, index) == USERS_UNKNOWN;
	struct reason reason =
		situation_reason(unseen ? REASON_WHY_UNSEEN : REASON_WHY_NOWHERE, (int)index, 0);
	const char *name = list->situation->config->services[index].name;
	const struct reason cause = without_false_advice(list, first_why(service));
	json_auto_t *fact = situation_statement(list->situation, &cause, "%s", "");
	json_auto_t *advised = advised_line(list->situation, cause);
	json_t *line = situation_statement(list->situation, &reason, "; %s",
					   names_without_service(field_text(fact, "text"), name));

	json_object_set_new(line, "cause",
			    json_string(names_reason_code(first_why(service)->code)));
	add_summary(list, line, advised);
}

/* The last message of the driver or fence agent, if the reason concerns its resource or node. */
static const char *detail_of(const struct situation *situation, const struct reason *reason)
{
	if (reason->code == REASON_WHY_CLEARANCE_FENCE_FAILED)
		return facts_fence_of(situation->facts, reason->node)->text;
	if (reason->resource == CORE_NONE || reason->node != situation->settings->nodeid)
		return "";
	return situation->facts->of[reason->service][reason->resource].text;
}

static bool is_banned(const struct core_status *status, const struct reason *reason)
{
	int node = situation_seen(status, reason->node);

	return node != CORE_NONE && status->services[reason->service].barred[node];
}

static bool advises_cleanup(const struct reason *reason)
{
	return reason->code == REASON_WHY_BARRED || reason->code == REASON_WHY_FAILURES;
}

/* One `cleanup` serves all nodes, so only the first such reason of a service advises it. An exact
   copy of that reason stays equal to it, and is dropped later. */
static bool repeats_advice(const struct core_service_status *service, const struct reason *reason)
{
	for (const struct reason *earlier = service->why; earlier < reason; earlier++)
		if (advises_cleanup(earlier))
			return advises_cleanup(reason) &&
			       (earlier->code != reason->code || earlier->node != reason->node);
	return false;
}

/* Adds a reason of the core. A monitor may see a problem that the core does not; the text must not
   call the service healthy then. */
static void about_why(struct list *list, const struct reason *reason, bool served)
{
	const char *detail = detail_of(list->situation, reason);
	struct reason said = without_false_advice(list, reason);
	enum reason_level level = names_reason_level(reason->code);
	char more[64] = "";
	json_t *line;

	if (reason->code == REASON_WHY_ACTIVE && !served)
		said.code = REASON_WHY_IN_DOUBT;
	if (reason->code == REASON_WHY_STARTING)
		snprintf(more, sizeof(more), ", step %d of %u", reason->resource + 1,
			 list->situation->config->services[reason->service].resource_count);
	if (reason->code == REASON_WHY_ELECTED && is_banned(list->status, reason))
		snprintf(more, sizeof(more), ", because no node without a ban can");
	if (*more || repeats_advice(&list->status->services[reason->service], reason))
		line = situation_statement(list->situation, &said, "%s", more);
	else
		line = advised_line(list->situation, said);
	if (reason->code == REASON_WHY_FOREIGN && *detail) /* the detail identifies the machine */
		add_summary(list, situation_statement(list->situation, reason, " (%s)", detail),
			    line);
	json_object_set_new(line, "code", json_string(names_reason_code(reason->code)));
	if (reason->code == REASON_WHY_STARTING && is_banned(list->status, reason))
		level = REASON_ERROR;
	json_object_set_new(line, "level", json_string(names_level(level)));
	if (*detail)
		json_object_set_new(line, "detail", situation_text(detail));
	add_line(list, line);
}

/* Advises on a replica that is not connected although its nodes are online. A split brain has its
   own advice, and a StandAlone peer is no fault of the link. */
static const char *link_advice(const struct list *list, unsigned index, unsigned node)
{
	const struct storage *all = list->status->services[index].storage;
	bool link_fails = list->status->nodes[node].self && !all[node].held;

	array_each(storage, all, list->status->node_count) {
		if (storage->split_brain || absent_node(list, (int)index) != 0)
			return "";
		link_fails = link_fails && storage->link != STORAGE_STANDALONE;
	}
	if (all[node].link == STORAGE_STANDALONE)
		return "If that is not intended, run `drbdadm connect RESOURCE` on that node";
	return link_fails ? LINK_ADVICE : "";
}

/* tool_fails: another line has the cause. */
static void about_disk(struct list *list, unsigned index, unsigned node, bool tool_fails)
{
	const struct storage *storage = &list->status->services[index].storage[node];
	struct reason reason =
		situation_reason(REASON_WHY_UNLINKED, (int)index, list->status->nodes[node].nodeid);
	char resync[32] = "";

	if (storage->link != STORAGE_LINK_UNKNOWN && storage->link != STORAGE_CONNECTED &&
	    list->status->node_count > 1) /* the last node of a cluster has no peer to connect */
		add_line(list,
			 situation_advise(situation_statement(list->situation, &reason, ": %s",
							      names_link(storage->link)),
					  tool_fails ? "" : link_advice(list, index, node)));
	if (storage->syncing)
		snprintf(resync, sizeof(resync), ", resync %u %% done",
			 list->situation->steady ? 0 : storage->percent);
	reason.code = REASON_WHY_DISK;
	if (storage->disk != STORAGE_UPTODATE)
		add_line(list, situation_statement(list->situation, &reason, ": %s%s",
						   names_disk(storage->disk), resync));
}

/* Adds the complaints about that service that have that code; NULL and REASON_NONE: any. Returns
   whether there are some. */
static bool about_resources(struct list *list, const char *service, enum reason_code code)
{
	size_t before = json_array_size(list->lines);

	for (unsigned i = 0; i < list->status->node_count; i++) {
		json_auto_t *complaints = complaints_of(list->situation, i);

		json_each(line, complaints) {
			if (json_array_size(list->lines) < LINES &&
			    (!service || field_is(line, "service", service)) &&
			    (code == REASON_NONE ||
			     field_is(line, "code", names_reason_code(code))))
				json_array_append(list->lines, line);
		}
	}
	return json_array_size(list->lines) > before;
}

static void about_service(struct list *list, unsigned index)
{
	const struct core_service_status *service = &list->status->services[index];
	bool served = users_state_now(list->situation, index) == USERS_SERVED;
	const char *name = list->situation->config->services[index].name;
	bool tool_fails;

	if (situation_seen(list->status, service->holder) == CORE_NONE &&
	    !service->stopped_by_operator && !service->maintenance)
		about_not_running(list, index);
	/* Causes come before their consequences. Their repetitions are dropped later. */
	if (failed_start_is_current(list->status, service))
		about_resources(list, name, REASON_NONE);
	tool_fails = about_resources(list, name, REASON_WHY_KEEPS_FAILING);
	for (unsigned i = 0; i < service->why_count; i++)
		if (service->why[i].code != REASON_WHY_DISK) /* about_disk() has details */
			about_why(list, &service->why[i], served);
	for (unsigned i = 0; i < list->status->node_count; i++)
		if (service->storage_known[i])
			about_disk(list, index, i, tool_fails);
}

/* ---- the whole ------------------------------------------------------------------------------ */

json_t *explain(const struct situation *situation)
{
	const struct core_status *status = situation->status;
	struct list list = {.situation = situation, .status = status, .lines = json_array()};

	about_cluster(&list);
	about_nodes(&list);
	redundancy_explain(situation, list.lines);
	for (unsigned i = 0; i < status->service_count; i++)
		about_service(&list, i);
	about_resources(&list, NULL, REASON_NONE);
	for (unsigned i = 0; i < status->service_count; i++)
		add_line(&list, failed_start_advice(situation, i));
	about_reports(&list);
	about_daemons(&list);
	for (unsigned i = 0; i < status->service_count; i++)
		saved_report_explain(situation, i, list.lines);
	return list.lines;
}

/* ---- excerpts for `why` and attention ------------------------------------------------------- */

/* Whether the text is already in the list, alone or in a summary. A cluster-wide line is
   kept even if one service has it as its reason. */
static bool is_listed(const json_t *lines, const json_t *line)
{
	const char *service = field_text(line, "service"), *text = field_text(line, "text");

	json_each(other, lines) {
		if ((field_is(other, "text", text) || field_is(other, "repeats", text)) &&
		    (*service || !*field_text(other, "service")))
			return true;
	}
	return false;
}

json_t *explain_why(const json_t *lines, const char *service)
{
	json_t *why = json_array();

	json_each(line, lines) {
		if (field_is(line, "service", service) && !json_object_get(line, "repeats") &&
		    !is_listed(why, line))
			json_array_append(why, line);
	}
	return why;
}

json_t *explain_problems(const json_t *lines)
{
	json_t *problems = json_array();

	for (enum reason_level level = REASON_ERROR; level >= REASON_NOTICE; level--)
		json_each(line, lines) {
			if (field_is(line, "level", names_level(level)) &&
			    !is_listed(problems, line))
				json_array_append(problems, line);
		}
	return problems;
}

json_t *explain_attention(const json_t *lines)
{
	json_auto_t *problems = explain_problems(lines);
	json_t *attention = json_deep_copy(problems);

	json_each(line, attention) {
		json_object_del(line, "repeats");
		json_object_del(line, "cause");
	}
	return attention;
}
