/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "losses.h"

#include <inttypes.h>
#include <string.h>

#include "clocks.h"
#include "field.h"
#include "text.h"

enum {
	EXAMINE_MS = 120 * 1000,
	ANSWER_MS = EXAMINE_MS + 10 * 1000,
	LIST_SIZE = 48 * 1024, /* of the list that is sent: the newest mails that fit */
	/* Writes that are waiting for the peer when the connection breaks exist only on this disk.
	 * DRBD notices a broken connection after its `timeout`; this is the default. */
	NOTICED_LATE_S = 6,
};

static void send_message(const struct context *context, enum peer_kind kind,
			 struct peer_losses body)
{
	/* If the message is not sent, the requester times out. */
	peer_message_send(context->cluster, &(struct peer_message){kind, .losses = body});
	json_decref(body.result);
}

/* The text may quote a tool's output, so it may contain any bytes. */
static json_t *problem_of(const char *text)
{
	char clean[256];

	text_clean(clean, sizeof(clean), text, strlen(text));
	return json_pack("{s:s}", "problem", clean);
}

/* ---- requesting ----------------------------------------------------------------------------- */

/* An answer without "losses" would mean that the replica was discarded. */
static void reply_to_client(const struct context *context, uint64_t client, json_t *result,
			    const struct core_generations *seen)
{
	if (!result) {
		console_reply(context->console, client, CORE_UNSUCCESSFUL, "FAILED",
			      "out of memory; nothing was discarded");
		return;
	}
	json_object_set_new(result, "seen",
			    json_sprintf("%016" PRIx64 ":%016" PRIx64, seen->lost, seen->kept));
	console_answer(context->console, client, "losses", result);
}

static void conclude(struct losses_ask *ask, json_t *result)
{
	struct losses_ask ended = *ask;

	timer_disarm(ended.losses->context->loop, &ended.timer);
	*ask = (struct losses_ask){0};
	reply_to_client(ended.losses->context, ended.client, result, &ended.seen);
}

static void on_timeout(void *data)
{
	conclude(data, problem_of("the node with that replica did not answer"));
}

static struct losses_ask *find_ask(struct losses *losses, uint64_t number)
{
	for (unsigned i = 0; i < LOSSES_ASKS; i++)
		if (losses->asks[i].number == number)
			return &losses->asks[i];
	return NULL;
}

void losses_ask(struct losses *losses, const struct core_command *command,
		const struct core_generations *seen)
{
	const char *service = losses->context->config->services[command->service].name;
	struct losses_ask *ask = find_ask(losses, 0);

	if (!ask) {
		reply_to_client(
			losses->context, command->request,
			problem_of("too many requests are already waiting; try again in a moment"),
			seen);
		return;
	}
	*ask = (struct losses_ask){
		.client = command->request,
		.number = monotonic_ms() * LOSSES_ASKS + (uint64_t)(ask - losses->asks),
		.seen = *seen,
		.losses = losses,
	};
	timer_arm(losses->context->loop, QB_LOOP_LOW, &ask->timer, ANSWER_MS, on_timeout, ask);
	send_message(losses->context, PEER_LOSSES_REQUEST,
		     (struct peer_losses){ask->number, command->nodeid, .service = service});
}

/* ---- examining the local replica ------------------------------------------------------------ */

static void answer(const struct context *context, uint64_t number, uint32_t asker, json_t *result)
{
	send_message(context, PEER_LOSSES_RESULT,
		     (struct peer_losses){number, asker, .result = result});
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct losses *losses = ((struct child_owners *)data)->losses;
	struct losses_examination *examination = &losses->examination;
	json_auto_t *json = json_loads(line, 0, NULL);

	(void)id;
	if (json_object_get(json, "mails")) {
		json_decref(examination->whole);
		examination->whole = json_incref(json);
	} else if (json) {
		examination->size += strlen(line) + 1;
		if (examination->size < LIST_SIZE)
			json_array_append(examination->list, json);
	}
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct losses *losses = ((struct child_owners *)data)->losses;
	struct losses_examination ended = losses->examination;

	(void)id;
	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	losses->examination = (struct losses_examination){0};
	if (!ended.whole)
		ended.whole = problem_of(
			outcome != OUTCOME_OK && *text
				? text
				: "the node with that replica returned no result; try again");
	json_object_set_new(ended.whole, "list", ended.list);
	answer(losses->context, ended.number, ended.asker, ended.whole);
}

/* When this node lost the DRBD connection, according to its event log; 0: never. */
static uint64_t disconnected_since(const struct context *context, const char *service)
{
	json_auto_t *records = journal_history(context->journal, service, JOURNAL_RECORDS,
					       JOURNAL_RECORDS * JOURNAL_LINE_SIZE, NULL);
	double since = 0;

	json_each(record, records) {
		if (field_is(record, "code", "DISK_CONNECTED"))
			since = 0;
		else if (field_is(record, "code", "DISK_DISCONNECTED") && since == 0)
			since = field_number(record, "time");
	}
	return since > (double)NOTICED_LATE_S ? (uint64_t)since - NOTICED_LATE_S : 0;
}

static int start_examination(const struct context *context, int service)
{
	static const struct executor_caller caller = {.done = on_done, .line = on_line};
	const struct service_config *config = &context->config->services[service];

	const struct task_order order = {
		.operation = OPERATION_EXAMINE,
		.number = disconnected_since(context, config->name),
		.directory = context->options.state_directory,
	};

	return executor_run(context->executor, &caller, 0, &order, config, service, EXAMINE_MS);
}

static void examine_replica(struct losses *losses, uint64_t number, uint32_t asker,
			    const char *name)
{
	struct losses_examination *examination = &losses->examination;
	int service = config_find_service(losses->context->config, name);
	const char *problem = "the node with that replica cannot start a process";

	if (examination->under_way) {
		problem = "the node with that replica is busy with another examination; try again "
			  "in a moment";
	} else if (service < 0 || !losses->context->executor ||
		   !losses->resources->orphan_free[service]) {
		problem = "the node with that replica does not have this service, or is not ready";
	} else if (start_examination(losses->context, service) == 0) {
		*examination = (struct losses_examination){
			.under_way = true, .number = number, .asker = asker, .list = json_array()};
		return;
	}
	answer(losses->context, number, asker, problem_of(problem));
}

/* ---- messages ------------------------------------------------------------------------------- */

void losses_receive_request(struct losses *losses, uint32_t sender,
			    const struct peer_losses *request)
{
	if (request->to_nodeid == losses->context->settings.nodeid && *request->service)
		examine_replica(losses, request->id, sender, request->service);
}

void losses_receive_result(struct losses *losses, const struct peer_losses *reply)
{
	struct losses_ask *ask = reply->id != 0 ? find_ask(losses, reply->id) : NULL;

	if (ask && reply->to_nodeid == losses->context->settings.nodeid &&
	    json_is_object(reply->result))
		conclude(ask, json_incref(reply->result));
}

void losses_close(struct losses *losses)
{
	for (unsigned i = 0; i < LOSSES_ASKS; i++)
		timer_disarm(losses->context->loop, &losses->asks[i].timer);
	json_decref(losses->examination.list);
	json_decref(losses->examination.whole);
}
