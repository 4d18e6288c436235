/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "commands.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "control.h"
#include "field.h"
#include "readiness.h"
#include "records.h"
#include "resource_complaints.h"
#include "status_json.h"
#include "text.h"

enum { SENTENCE_SIZE = 1024 };

#define OWN_REQUEST UINT64_MAX /* not the id of any client */

/* ---- status --------------------------------------------------------------------------------- */

static json_t *get_status(void *data, bool steady)
{
	const struct commands *commands = data;
	struct situation situation;
	struct troubles troubles;

	overview_with_troubles(commands->overview, &situation, &troubles);
	situation.steady = steady;
	return status_json_build(&situation);
}

static json_t *get_history(void *data, const char *service, unsigned limit, size_t size,
			   const char **older)
{
	const struct commands *commands = data;

	return journal_history(commands->context->journal, service, limit, size, older);
}

/* ---- commands ------------------------------------------------------------------------------- */

enum { NAMES_SIZE = CONFIG_RESOURCES * CONFIG_NAME_SIZE };

/* Returns the index of the named resource among the lowest `count`. CORE_NONE: it is not among
 * them, and `names` lists them. */
static int search_stack(const struct service_config *config, unsigned count, const char *name,
			char names[NAMES_SIZE])
{
	names[0] = '\0';
	for (unsigned i = 0; i < count; i++) {
		if (strcmp(config->resources[i].name, name) == 0)
			return (int)i;
		text_join(names, NAMES_SIZE, ", ", "%s", config->resources[i].name);
	}
	return CORE_NONE;
}

/* Returns the number of resources up to and including the named one. 0: the service has no such
 * resource, or it is the last one. */
static unsigned find_until(const struct service_config *config, const char *name,
			   struct request_error *error)
{
	char names[NAMES_SIZE];
	int index = search_stack(config, config->resource_count - 1, name, names);

	if (index != CORE_NONE)
		return (unsigned)index + 1;
	if (names[0])
		request_refuse(error, "UNKNOWN_RESOURCE",
			       "--until must be one of: %.380s. Omit --until to start all of %s",
			       names, config->name);
	else
		request_refuse(error, "UNKNOWN_RESOURCE", "%s has only one resource: omit --until",
			       config->name);
	return 0;
}

/* Returns the index of the named resource, or CORE_NONE. */
static int find_resource(const struct service_config *config, const char *name,
			 struct request_error *error)
{
	char names[NAMES_SIZE];
	int index = search_stack(config, config->resource_count, name, names);

	if (index != CORE_NONE)
		return index;
	request_refuse(error, "UNKNOWN_RESOURCE",
		       "%s has no resource %s. Its resources are: %.300s", config->name, name,
		       names);
	return CORE_NONE;
}

/* Finds the service whose first resource contains this DRBD resource. The core tracks only that
 * disk. */
static int find_disk(const struct config *config, const char *resource)
{
	for (unsigned i = 0; i < config->service_count; i++) {
		const struct resource_config *first = &config->services[i].resources[0];

		if (first->type == RESOURCE_DRBD)
			config_each(name, first->drbd.resources)
				if (strcmp(name, resource) == 0)
					return (int)i;
	}
	return CORE_NONE;
}

static int resolve(void *data, const struct request *request, struct core_command *command,
		   struct request_error *error)
{
	const struct commands *commands = data;

	*command = (struct core_command){
		.verb = request->core_verb,
		.service = CORE_NONE,
		.resource = CORE_NONE,
		.on = request->on,
		.accept_loss = request->accept_loss,
		.force = request->force,
		.seen = request->seen,
	};
	if (request->service[0])
		command->service = config_find_service(commands->context->config, request->service);
	if (request->service[0] && command->service == CORE_NONE)
		return request_refuse(error, "UNKNOWN_SERVICE",
				      "unknown service %s. `zcsmgr status` lists the services",
				      request->service);
	if (request->kind >= REQUEST_ACT && !commands->context->core)
		return request_refuse(error, "NOT_READY", "%s",
				      commands->membership->problem[0]
					      ? commands->membership->problem
					      : "this node has not connected to Corosync yet. Run: "
						"systemctl start corosync");
	if (request->until[0]) {
		command->until = find_until(&commands->context->config->services[command->service],
					    request->until, error);
		if (command->until == 0)
			return -1;
	}
	if (request->kind == REQUEST_ACT && request->resource[0]) {
		command->resource =
			find_resource(&commands->context->config->services[command->service],
				      request->resource, error);
		if (command->resource == CORE_NONE)
			return -1;
	}
	if (request->kind == REQUEST_FENCE_PEER)
		command->service = find_disk(commands->context->config, request->resource);
	if (request->kind == REQUEST_FENCE_PEER && command->service == CORE_NONE)
		return request_refuse(error, "UNKNOWN_RESOURCE",
				      "DRBD resource %s is not the first resource of any service",
				      request->resource);
	for (unsigned i = 0; request->node[0] && i < commands->context->settings.node_count; i++)
		if (strcmp(commands->context->settings.nodes[i].name, request->node) == 0)
			command->nodeid = commands->context->settings.nodes[i].nodeid;
	if (request->node[0] && command->nodeid == 0)
		return request_refuse(
			error, "UNKNOWN_NODE",
			"unknown node %s: not in Corosync's node list. `zcsmgr status` lists "
			"the nodes",
			request->node);
	return 0;
}

/* The resources of the service that have failed on its active node. */
static uint32_t failed_on_active(const struct situation *situation, unsigned service)
{
	int active = situation_seen(situation->status, situation->status->services[service].holder);

	return active == CORE_NONE ? 0 : complaints_failed(situation, service, (unsigned)active);
}

static void note_planned(struct commands *commands, const struct situation *situation,
			 const struct core_command *command)
{
	bool is_for_service = command->verb == CORE_VERB_MOVE || command->verb == CORE_VERB_RESTART;

	for (unsigned i = 0; i < situation->status->service_count; i++)
		if ((is_for_service && command->service == (int)i) ||
		    (command->verb == CORE_VERB_STANDBY &&
		     situation->status->services[i].holder == command->nodeid))
			commands->planned[i] = (struct planned_command){
				command->request, command->verb, failed_on_active(situation, i)};
}

/* Returns whether an optional resource has failed that worked before the command. A DNS update
   counts after every move, because clients cannot follow without it. */
static bool describe_degraded(struct commands *commands, unsigned service, char *text, size_t size)
{
	const struct service_config *config = &commands->context->config->services[service];
	const struct planned_command *planned = &commands->planned[service];
	bool has_moved = planned->verb != CORE_VERB_RESTART;
	struct core_status status;
	struct situation situation;
	uint32_t failed;

	overview_with_status(commands->overview, &situation, &status);
	failed = failed_on_active(&situation, service);
	for (unsigned i = 0; i < config->resource_count; i++) {
		bool is_stale = has_moved && config_updates_dns(&config->resources[i]);

		if (!(failed & 1U << i) || (planned->failed & 1U << i && !is_stale))
			continue;
		snprintf(text, size,
			 "%s: has %s, but resource %s has failed on %s%s. Run `zcsmgr %s` for the "
			 "cause; it is retried",
			 config->name, has_moved ? "moved" : "restarted", config->resources[i].name,
			 situation_node_name(situation.settings, status.services[service].holder),
			 is_stale ? ", so clients still go to the old site" : "",
			 is_stale ? "check" : "why");
		return true;
	}
	return false;
}

static void answer(struct commands *commands, uint64_t request, enum core_result result,
		   enum reason_code code, const char *sentence)
{
	char text[SENTENCE_SIZE + 32];

	console_reply(commands->context->console, request, result, names_reason_code(code),
		      sentence);
	snprintf(text, sizeof(text), "command %s: %s",
		 result == CORE_REFUSED ? "refused" : "failed", sentence);
	records_note(commands->context, REASON_INFO, "ANSWERED", NULL, text, NULL);
}

void commands_receive_obstacle(struct commands *commands, uint32_t sender,
			       const struct peer_obstacle *obstacle)
{
	struct command_obstacle *kept = &commands->obstacle;

	kept->nodeid = sender;
	snprintf(kept->service, sizeof(kept->service), "%s", obstacle->service);
	text_clean(kept->text, sizeof(kept->text), obstacle->text, strlen(obstacle->text));
}

/* Adds the driver's message to the refusal of a preflight check. The reason's number says whether
   the command has --force. */
static bool describe_obstacle(struct commands *commands, struct reason reason, char *text,
			      size_t size)
{
	const struct command_obstacle *obstacle = &commands->obstacle;
	struct situation situation;
	json_auto_t *line = NULL;

	if (reason.code != REASON_REFUSED_PREFLIGHT ||
	    config_find_service(commands->context->config, obstacle->service) != reason.service)
		return false;
	overview_situation(commands->overview, &situation);
	reason.node = obstacle->nodeid;
	line = situation_statement(&situation, &reason, ": %s. Fix that%s", obstacle->text,
				   reason.number ? ", or add --force to try anyway" : " first");
	snprintf(text, size, "%s", field_text(line, "text"));
	return true;
}

/* If a failed start has undone a planned command, adds where the service runs, and the cause. */
static bool describe_way_back(struct commands *commands, const struct reason *reason, char *text,
			      size_t size)
{
	json_auto_t *line = NULL, *cause = NULL;
	const struct core_service_status *service;
	struct core_status status;
	struct situation situation;
	const char *name;

	if (reason->code != REASON_FAILED_MOVE && reason->code != REASON_FAILED_STANDBY_NOWHERE &&
	    reason->code != REASON_FAILED_RESTART)
		return false;
	overview_with_status(commands->overview, &situation, &status);
	service = &status.services[reason->service];
	/* The reason of a move or restart names the node that has failed. */
	for (unsigned i = 0; i < status.node_count && !cause; i++)
		if (service->barred[i] && status.nodes[i].nodeid != service->holder &&
		    (status.nodes[i].nodeid == reason->node ||
		     reason->code == REASON_FAILED_STANDBY_NOWHERE))
			cause = complaints_failure(&situation, (unsigned)reason->service, i);
	if (!cause || service->phase != PHASE_ACTIVE)
		return false;
	name = situation.config->services[reason->service].name;
	line = situation_statement(
		&situation, reason,
		". It is active on %s. The cause: %s. Fix that, then run `zcsmgr cleanup %s`",
		situation_node_name(situation.settings, service->holder),
		names_without_service(field_text(cause, "text"), name), name);
	snprintf(text, size, "%s", field_text(line, "text"));
	return true;
}

void commands_reply(struct commands *commands, const struct core_reply *reply)
{
	char sentence[SENTENCE_SIZE];

	if (reply->has_seen) {
		snprintf(sentence, sizeof(sentence), "%016" PRIx64 ":%016" PRIx64, reply->seen.lost,
			 reply->seen.kept);
		console_answer(commands->context->console, reply->request, "losses",
			       json_pack("{s:s}", "seen", sentence));
		return;
	}
	if (describe_obstacle(commands, reply->reason, sentence, sizeof(sentence)) ||
	    describe_way_back(commands, &reply->reason, sentence, sizeof(sentence))) {
		answer(commands, reply->request, reply->result, reply->reason.code, sentence);
		return;
	}
	for (unsigned i = 0;
	     reply->result == CORE_DONE && i < commands->context->config->service_count; i++)
		if (commands->planned[i].request == reply->request && reply->request != 0 &&
		    describe_degraded(commands, i, sentence, sizeof(sentence))) {
			answer(commands, reply->request, CORE_UNSUCCESSFUL,
			       commands->planned[i].verb == CORE_VERB_RESTART
				       ? REASON_FAILED_RESTART
				       : REASON_FAILED_MOVE,
			       sentence);
			return;
		}
	records_reply(commands->context, reply);
}

/* False: the command was refused, because it would stop a service that cannot start elsewhere. */
static bool admit(struct commands *commands, struct core_command *command)
{
	char sentence[SENTENCE_SIZE];
	struct core_status status;
	struct situation situation;
	enum reason_code code;

	overview_with_status(commands->overview, &situation, &status);
	code = readiness_refusal(&situation, command, sentence, sizeof(sentence));
	if (code == REASON_NONE)
		note_planned(commands, &situation, command);
	else
		answer(commands, command->request, CORE_REFUSED, code, sentence);
	return code == REASON_NONE;
}

static void run_command(struct commands *commands, const struct core_command *command,
			const char *who, const char *what)
{
	struct core_event event = {.type = CORE_COMMAND, .command = *command};
	char text[512];

	snprintf(text, sizeof(text), "`zcsmgr %s` requested by %s", what, who);
	records_note(commands->context, REASON_NOTICE, "COMMAND",
		     command->service == CORE_NONE
			     ? NULL
			     : commands->context->config->services[command->service].name,
		     text, NULL);
	if (admit(commands, &event.command))
		context_step(commands->context, &event, NULL);
}

/* DRBD has started its fence-peer handler, which asks for the state of a lost peer. */
static void ask_fence_peer(const struct context *context, const struct core_command *command,
			   int peer)
{
	struct core_event event = {.type = CORE_FENCE_PEER};

	event.fence_peer.service = command->service;
	event.fence_peer.id = command->request;
	event.fence_peer.peer = peer;
	event.fence_peer.deadline_ms = monotonic_ms() + CONTROL_FENCE_PEER_MS;
	context_step(context, &event, NULL);
}

static void act(void *data, const struct request *request, const struct core_command *command,
		const char *who)
{
	struct commands *commands = data;
	char what[256];

	if (request->kind == REQUEST_MAY_DISCARD) {
		context_step(commands->context,
			     &(struct core_event){.type = CORE_COMMAND, .command = *command}, NULL);
	} else if (request->kind == REQUEST_COMPARE && request->run[0]) {
		comparison_publish(commands->comparison, command->request, request->run);
	} else if (request->kind == REQUEST_COMPARE) {
		comparison_ask(commands->comparison, command->request);
	} else if (request->kind == REQUEST_FENCE_PEER) {
		ask_fence_peer(commands->context, command, request->peer);
	} else {
		request_describe(request, what, sizeof(what));
		run_command(commands, command, who, what);
	}
}

const struct console_backend commands_backend = {
	.status = get_status,
	.history = get_history,
	.resolve = resolve,
	.act = act,
};

void commands_reload(struct commands *commands)
{
	struct core_command command = {
		.request = OWN_REQUEST, .verb = CORE_VERB_RELOAD, .service = CORE_NONE};

	run_command(commands, &command, "SIGHUP", "reload");
}
