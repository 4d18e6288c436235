/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "losses.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "clocks.h"
#include "control.h"
#include "daemon.h"
#include "driver.h"
#include "json_message.h"
#include "text.h"

enum {
	EXAMINE_MS = 120 * 1000,
	ANSWER_MS = EXAMINE_MS + 10 * 1000,
	LIST_SIZE = 48 * 1024, /* of the list that is sent: the newest mails that fit */
	/* Writes that are waiting for the peer when the connection breaks exist only on this disk.
	 * DRBD notices a broken connection after its `timeout`; this is the default. */
	NOTICED_LATE_S = 6,
};

static void send_message(struct daemon *daemon, json_t *message)
{
	/* If the message is not sent, the requester times out. */
	json_message_send(daemon->cluster, LOSSES_MARK, message, CLUSTER_MESSAGE_SIZE);
	json_decref(message);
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
static void reply_to_client(struct daemon *daemon, uint64_t client, json_t *losses,
			    const struct core_generations *seen)
{
	if (!losses) {
		console_reply(daemon->console, client, CORE_UNSUCCESSFUL, "FAILED",
			      "out of memory; nothing was discarded");
		return;
	}
	json_object_set_new(losses, "seen",
			    json_sprintf("%016" PRIx64 ":%016" PRIx64, seen->lost, seen->kept));
	console_answer(daemon->console, client, "losses", losses);
}

static void conclude(struct losses_ask *ask, json_t *losses)
{
	struct losses_ask ended = *ask;

	timer_disarm(ended.daemon->loop, &ended.timer);
	*ask = (struct losses_ask){0};
	reply_to_client(ended.daemon, ended.client, losses, &ended.seen);
}

static void on_timeout(void *data)
{
	conclude(data, json_pack("{s:s}", "problem", "the node with that replica did not answer"));
}

static struct losses_ask *find_ask(struct daemon *daemon, uint64_t number)
{
	for (unsigned i = 0; i < LOSSES_ASKS; i++)
		if (daemon->losses.asks[i].number == number)
			return &daemon->losses.asks[i];
	return NULL;
}

void losses_ask(struct daemon *daemon, const struct core_command *command,
		const struct core_generations *seen)
{
	struct losses_ask *ask = find_ask(daemon, 0);

	if (!ask) {
		reply_to_client(
			daemon, command->request,
			json_pack("{s:s}", "problem",
				  "too many requests are already waiting; try again in a moment"),
			seen);
		return;
	}
	*ask = (struct losses_ask){
		.client = command->request,
		.number = monotonic_ms() * LOSSES_ASKS + (uint64_t)(ask - daemon->losses.asks),
		.seen = *seen,
		.daemon = daemon,
	};
	timer_arm(daemon->loop, QB_LOOP_LOW, &ask->timer, ANSWER_MS, on_timeout, ask);
	send_message(daemon, json_pack("{s:I, s:I, s:s}", "ask", (json_int_t)ask->number, "node",
				       (json_int_t)command->nodeid, "service",
				       daemon->config->services[command->service].name));
}

/* ---- examining the local replica ------------------------------------------------------------ */

static void answer(struct daemon *daemon, uint64_t number, uint32_t asker, json_t *losses)
{
	send_message(daemon, json_pack("{s:I, s:I, s:o}", "answer", (json_int_t)number, "node",
				       (json_int_t)asker, "losses", losses));
}

static void on_line(void *data, uint64_t id, const char *line)
{
	struct losses_look *look = &((struct daemon *)data)->losses.look;
	json_t *json = json_loads(line, 0, NULL);

	(void)id;
	if (json_object_get(json, "mails")) {
		json_decref(look->whole);
		look->whole = json_incref(json);
	} else if (json) {
		look->size += strlen(line) + 1;
		if (look->size < LIST_SIZE)
			json_array_append(look->list, json);
	}
	json_decref(json);
}

static void on_done(void *data, uint64_t id, enum outcome outcome, const char *text)
{
	struct daemon *daemon = data;
	struct losses_look ended = daemon->losses.look;

	(void)id;
	if (outcome == OUTCOME_STUCK)
		return; /* called again when the child has exited */
	daemon->losses.look = (struct losses_look){0};
	if (!ended.whole)
		ended.whole = problem_of(
			outcome != OUTCOME_OK && *text
				? text
				: "the node with that replica returned no result; try again");
	json_object_set_new(ended.whole, "list", ended.list);
	answer(daemon, ended.number, ended.asker, ended.whole);
}

/* When this node lost the DRBD connection, according to its event log; 0: never. */
static uint64_t disconnected_since(const struct daemon *daemon, const char *service)
{
	json_t *records = journal_history(daemon->journal, service, JOURNAL_RECORDS,
					  JOURNAL_RECORDS * JOURNAL_LINE_SIZE, NULL);
	double since = 0;
	json_t *record;
	size_t i;

	json_array_foreach(records, i, record) {
		const char *code = json_string_value(json_object_get(record, "code"));

		if (code && strcmp(code, "DISK_CONNECTED") == 0)
			since = 0;
		else if (code && strcmp(code, "DISK_DISCONNECTED") == 0 && since == 0)
			since = json_number_value(json_object_get(record, "time"));
	}
	json_decref(records);
	return since > (double)NOTICED_LATE_S ? (uint64_t)since - NOTICED_LATE_S : 0;
}

static bool start_examination(struct daemon *daemon, int service)
{
	static const struct executor_caller caller = {.done = on_done, .line = on_line};
	const struct service_config *config = &daemon->config->services[service];

	const struct executor_order order = {
		.operation = OPERATION_EXAMINE,
		.number = disconnected_since(daemon, config->name),
		.directory = daemon->options.state_directory,
	};

	return executor_run(daemon->executor, &caller, 0, &order, config, service, EXAMINE_MS) == 0;
}

static void examine_replica(struct daemon *daemon, uint64_t number, uint32_t asker,
			    const char *name)
{
	struct losses_look *look = &daemon->losses.look;
	int service = config_find_service(daemon->config, name);
	const char *problem = "the node with that replica cannot start a process";

	if (look->under_way) {
		problem = "the node with that replica is busy with another examination; try again "
			  "in a moment";
	} else if (service < 0 || !daemon->executor || !daemon->resources.swept[service]) {
		problem = "the node with that replica does not have this service, or is not ready";
	} else if (start_examination(daemon, service)) {
		*look = (struct losses_look){
			.under_way = true, .number = number, .asker = asker, .list = json_array()};
		return;
	}
	answer(daemon, number, asker, json_pack("{s:s}", "problem", problem));
}

/* ---- messages ------------------------------------------------------------------------------- */

static uint64_t number_of(const json_t *message, const char *key)
{
	return (uint64_t)json_integer_value(json_object_get(message, key));
}

void losses_take(struct daemon *daemon, uint32_t sender, json_t *message)
{
	const char *service = json_string_value(json_object_get(message, "service"));
	json_t *losses = json_object_get(message, "losses");
	struct losses_ask *ask;

	if (number_of(message, "node") != daemon->settings.nodeid)
		return;
	if (service)
		examine_replica(daemon, number_of(message, "ask"), sender, service);
	ask = number_of(message, "answer") ? find_ask(daemon, number_of(message, "answer")) : NULL;
	if (ask && json_is_object(losses))
		conclude(ask, json_incref(losses));
}

void losses_close(struct daemon *daemon)
{
	struct losses *losses = &daemon->losses;

	for (unsigned i = 0; i < LOSSES_ASKS; i++)
		timer_disarm(daemon->loop, &losses->asks[i].timer);
	json_decref(losses->look.list);
	json_decref(losses->look.whole);
}
