/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "console.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "control.h"
#include "timer.h"

enum {
	UPDATE_MS = 200,	 /* minimum interval between `monitor` updates */
	ANSWER_ROOM_SIZE = 1024, /* reserved in a line for the JSON around the events */
};

/* A client that gets several lines for its request. */
struct follower {
	uint64_t client;		/* 0: unused */
	bool is_monitor;		/* runs `monitor`, so it gets every change */
	bool up_to_date;		/* monitor: has been sent the newest status */
	char service[CONFIG_NAME_SIZE]; /* of its command; empty: of all services */
};

struct console {
	qb_loop_t *loop;
	struct server *server;
	const struct console_backend *backend;
	void *data;
	struct follower followers[SERVER_CLIENTS]; /* indexed by the client's slot */
	unsigned monitors;
	char *steady; /* the newest status of `monitor`, without times */
	bool changed;
	struct timer timer;
};

/* ---- answers -------------------------------------------------------------------------------- */

static void answer(struct console *console, uint64_t client, const char *result, const char *code,
		   const char *text, const char *key, json_t *value)
{
	json_auto_t *line = json_pack("{s:s, s:s}", "result", result, "code", code);

	/* The text may quote a request that was not valid UTF-8. */
	if (json_object_set_new(line, "text", json_string(text)) != 0)
		json_object_set_new(line, "text", json_string("(message is not valid UTF-8)"));
	if (key)
		json_object_set_new(line, key, value);
	server_answer(console->server, client, line);
}

void console_answer(struct console *console, uint64_t client, const char *key, json_t *value)
{
	answer(console, client, "done", "DONE", "done", key, value);
}

static void refuse(struct console *console, uint64_t client, const char *code, const char *text)
{
	answer(console, client, "refused", code, text, NULL, NULL);
}

/* ---- followers ------------------------------------------------------------------------------ */

static struct follower *follow(struct console *console, uint64_t client)
{
	struct follower *follower = &console->followers[client % SERVER_CLIENTS];

	*follower = (struct follower){.client = client};
	return follower;
}

static void unfollow(struct console *console, uint64_t client)
{
	struct follower *follower = &console->followers[client % SERVER_CLIENTS];

	if (follower->client != client)
		return;
	console->monitors -= follower->is_monitor;
	*follower = (struct follower){0};
}

static void on_gone(void *data, uint64_t client)
{
	unfollow(data, client);
}

static bool is_followed(const struct follower *follower, const char *service)
{
	if (follower->client == 0 || follower->is_monitor)
		return false;
	return follower->service[0] == '\0' || (service && strcmp(follower->service, service) == 0);
}

void console_record(struct console *console, const char *service, const json_t *record)
{
	json_auto_t *line = NULL;

	for (unsigned i = 0; i < SERVER_CLIENTS; i++) {
		if (!is_followed(&console->followers[i], service))
			continue;
		if (!line)
			line = json_pack("{s:O}", "progress", record);
		server_send(console->server, console->followers[i].client, line);
	}
}

void console_reply(struct console *console, uint64_t request, enum core_result result,
		   const char *code, const char *text)
{
	static const char *const results[] = {
		[CORE_DONE] = "done",
		[CORE_REFUSED] = "refused",
		[CORE_UNSUCCESSFUL] = "failed",
	};

	unfollow(console, request);
	answer(console, request, results[result], code, text, NULL, NULL);
}

/* ---- monitor -------------------------------------------------------------------------------- */

/* Sends the newest status to the `monitor` clients. A client that has not read the previous one yet
   gets it later. Returns false if a client is still waiting. */
static bool update_monitors(struct console *console)
{
	json_auto_t *line = NULL;
	bool all_sent = true;

	array_each(follower, console->followers, SERVER_CLIENTS) {
		if (follower->client == 0 || !follower->is_monitor || follower->up_to_date)
			continue;
		if (!server_idle(console->server, follower->client)) {
			all_sent = false;
			continue;
		}
		if (!line)
			line = json_pack("{s:o}", "status",
					 console->backend->status(console->data, false));
		follower->up_to_date = true;
		server_send(console->server, follower->client, line);
	}
	return all_sent;
}

static void note_change(struct console *console)
{
	json_auto_t *status = console->backend->status(console->data, true);
	char *steady = json_dumps(status, JSON_COMPACT);

	if (!steady || (console->steady && strcmp(steady, console->steady) == 0)) {
		free(steady);
		return;
	}
	free(console->steady);
	console->steady = steady;
	for (unsigned i = 0; i < SERVER_CLIENTS; i++)
		console->followers[i].up_to_date = false;
}

static void schedule_update(struct console *console);

static void on_timer(void *data)
{
	struct console *console = data;

	if (console->monitors == 0)
		return;
	if (console->changed) {
		console->changed = false;
		note_change(console);
	}
	if (!update_monitors(console))
		schedule_update(console);
}

static void schedule_update(struct console *console)
{
	if (console->timer.handle || console->monitors == 0)
		return;
	timer_arm(console->loop, QB_LOOP_LOW, &console->timer, UPDATE_MS, on_timer, console);
}

void console_changed(struct console *console)
{
	console->changed = true;
	schedule_update(console);
}

/* ---- requests ------------------------------------------------------------------------------- */

static void monitor(struct console *console, uint64_t client)
{
	if (!server_make_lasting(console->server, client)) {
		refuse(console, client, "TOO_MANY_CLIENTS",
		       "too many `zcsmgr monitor` commands are running. End one, or use `zcsmgr "
		       "status`");
		return;
	}
	follow(console, client)->is_monitor = true;
	console->monitors++;
	if (!update_monitors(console))
		schedule_update(console);
}

static void send_history(struct console *console, uint64_t client, const char *service,
			 unsigned limit)
{
	const char *older = NULL;
	json_t *records = console->backend->history(console->data, service, limit,
						    CONTROL_LIST_SIZE - ANSWER_ROOM_SIZE, &older);
	json_auto_t *line = json_pack("{s:s, s:s, s:s, s:o, s:s*}", "result", "done", "code",
				      "DONE", "text", "done", "records", records, "older", older);

	server_answer(console->server, client, line);
}

static const char *refusal_of(const struct request *request, const struct peer *peer)
{
	if (request->kind == REQUEST_FENCE_PEER)
		return peer->uid == 0 ? NULL
				      : "permission denied: only DRBD's fence-peer handler, as "
					"root, may send this request";
	return peer->may_act || request->kind < REQUEST_ACT
		       ? NULL
		       : "permission denied: only root and members of the group zcsadm may run "
			 "this command";
}

static void pass_on(struct console *console, const struct peer *peer, const struct request *request,
		    const struct core_command *command)
{
	struct follower *follower;
	char who[64];

	if (request->kind == REQUEST_ACT) {
		follower = follow(console, command->request);
		snprintf(follower->service, sizeof(follower->service), "%s", request->service);
	}
	peer_describe(peer, who, sizeof(who));
	console->backend->act(console->data, request, command, who);
}

static void on_request(void *data, uint64_t client, const struct peer *peer, const char *line,
		       size_t size)
{
	struct console *console = data;
	struct request_error error;
	struct core_command command;
	struct request request;
	const char *refusal;

	if (request_parse(line, size, &request, &error) != 0) {
		refuse(console, client, error.code, error.text);
		return;
	}
	refusal = refusal_of(&request, peer);
	if (refusal) {
		refuse(console, client, "NOT_PERMITTED", refusal);
		return;
	}
	if (console->backend->resolve(console->data, &request, &command, &error) != 0) {
		refuse(console, client, error.code, error.text);
		return;
	}
	command.request = client;
	switch (request.kind) {
	case REQUEST_STATUS:
	case REQUEST_WHY:
		console_answer(console, client, "status",
			       console->backend->status(console->data, false));
		break;
	case REQUEST_HISTORY:
		send_history(console, client, request.service[0] ? request.service : NULL,
			     request.limit);
		break;
	case REQUEST_MONITOR:
		monitor(console, client);
		break;
	default:
		pass_on(console, peer, &request, &command);
	}
}

/* ---- life ----------------------------------------------------------------------------------- */

struct console *console_open(qb_loop_t *loop, const struct server_options *options,
			     const struct console_backend *backend, void *data)
{
	static const struct server_callbacks callbacks = {.request = on_request, .gone = on_gone};
	struct console *console = calloc(1, sizeof(*console));

	if (!console)
		return NULL;
	console->loop = loop;
	console->backend = backend;
	console->data = data;
	console->server = server_open(loop, options, &callbacks, console);
	if (console->server)
		return console;
	free(console);
	return NULL;
}

void console_close(struct console *console)
{
	if (!console)
		return;
	timer_disarm(console->loop, &console->timer);
	server_close(console->server);
	free(console->steady);
	free(console);
}
