/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client.h"

#include <errno.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "control.h"
#include "field.h"
#include "local_facts.h"
#include "names.h"
#include "output.h"
#include "program.h"
#include "progress.h"
#include "text.h"

#define CONFIG "/etc/zcsmgr/zcsmgr.conf"

enum { SLICE_MS = 500 /* how often the elapsed time is updated */ };

struct client {
	const struct cli_options *options;
	struct control *control;
	struct progress progress;
	uint64_t deadline_ms;
	long timeout_ms;
	bool acts; /* the daemon answers only when the command has taken effect */
};

/* ---- failures ------------------------------------------------------------------------------- */

enum cli_exit client_fail(const struct cli_options *options, enum cli_exit result, const char *code,
			  const char *format, ...)
{
	char text[1024];

	text_format_arguments(text, sizeof(text), format);
	output_error("%s", text);
	if (options->json) {
		json_auto_t *answer = json_pack("{s:s, s:s, s:s}", "result", "failed", "code", code,
						"text", text);

		field_print(stdout, answer, false);
	}
	return result;
}

static const char *same_name(void *name, uint32_t nodeid)
{
	(void)nodeid;
	return name;
}

enum cli_exit client_refuse(const struct cli_options *options, enum reason_code code,
			    const char *node)
{
	const struct reason reason = {.code = code, .service = -1, .resource = -1, .node = 1};
	char text[512];

	names_reason(text, sizeof(text), &reason, NULL, same_name, (void *)(uintptr_t)node);
	return client_fail(options, CLI_REFUSED, names_reason_code(code), "%s", text);
}

static enum cli_exit fail_timeout(const struct cli_options *options, long timeout_ms)
{
	return client_fail(options, CLI_TIMEOUT, "TIMEOUT",
			   "no answer from zcsmgrd within %.3g s. A command that was already sent "
			   "continues; check with `zcsmgr status`",
			   (double)timeout_ms / 1000);
}

static bool is_unconfigured(void)
{
	return access(CONFIG, F_OK) != 0 && errno == ENOENT;
}

static enum cli_exit fail_connect(const struct cli_options *options, int error, long timeout_ms)
{
	const char *path = options->socket ? options->socket : CONTROL_SOCKET;

	switch (error) {
	case ENOENT:
	case ECONNREFUSED:
		if (!options->socket && is_unconfigured())
			return client_fail(options, CLI_NO_DAEMON, "NO_DAEMON",
					   "zcsmgrd is not listening on %s, and there is no " CONFIG
					   ". To make a pair of this machine and PEER, run "
					   "`zcsmgr setup PEER`",
					   path);
		return client_fail(options, CLI_NO_DAEMON, "NO_DAEMON",
				   "zcsmgrd is not listening on %s; run `systemctl start zcsmgr`",
				   path);
	case EACCES:
	case EPERM:
		return client_fail(options, CLI_NO_DAEMON, "NOT_PERMITTED",
				   "permission denied on %s; run the command as root, or join the "
				   "group zcsadm (full access) or zcsview (read-only)",
				   path);
	case EAGAIN:
		return fail_timeout(options, timeout_ms);
	default:
		return client_fail(options, CLI_NO_DAEMON, "NO_DAEMON", "cannot connect to %s: %s",
				   path, strerror(error));
	}
}

static enum cli_exit fail_receive(const struct client *client, int error)
{
	switch (error) {
	case ETIMEDOUT:
		if (client->acts)
			return client_fail(client->options, CLI_TIMEOUT, "TIMEOUT",
					   "the command has not finished within %.4g s, and is not "
					   "cancelled. To see what it waits for, run `zcsmgr why`",
					   (double)client->timeout_ms / 1000);
		return fail_timeout(client->options, client->timeout_ms);
	case ECONNRESET:
		return client_fail(
			client->options, CLI_NO_DAEMON, "NO_DAEMON",
			"zcsmgrd closed the connection; check `systemctl status zcsmgr`");
	case EPROTO:
		return client_fail(client->options, CLI_FAILED, "BAD_ANSWER",
				   "the answer is not JSON: is this the socket of zcsmgrd?");
	default:
		return client_fail(client->options, CLI_NO_DAEMON, "NO_DAEMON",
				   "the connection to zcsmgrd failed: %s", strerror(error));
	}
}

/* ---- sending -------------------------------------------------------------------------------- */

json_t *client_request(const char *verb, const char *service, const char *node)
{
	json_t *message = json_pack("{s:s}", "verb", verb);

	if (service)
		json_object_set_new(message, "service", json_string(service));
	if (node)
		json_object_set_new(message, "node", json_string(node));
	return message;
}

void client_add_force(json_t *message, bool force)
{
	if (force)
		json_object_set_new(message, "force", json_true());
}

void client_restart_timeout(struct client *client)
{
	client->progress.heard_ms = monotonic_ms();
	client->deadline_ms = client->progress.heard_ms + (uint64_t)client->timeout_ms;
}

struct client *client_open(const struct cli_options *options, json_t *message, long usual_ms,
			   enum cli_exit *failure)
{
	struct client *client = calloc(1, sizeof(*client));
	int error = ENOMEM;

	if (client) {
		client->options = options;
		client->acts = usual_ms == CLIENT_ACT_MS;
		client->timeout_ms = options->timeout_ms ? options->timeout_ms : usual_ms;
		progress_begin(&client->progress);
		client_restart_timeout(client);
		client->control = control_connect(
			options->socket,
			client->timeout_ms < CLIENT_READ_MS ? client->timeout_ms : CLIENT_READ_MS);
		if (client->control && control_send(client->control, message) == 0)
			error = 0;
		else
			error = errno;
	}
	json_decref(message);
	if (error == 0)
		return client;
	*failure = error == EMSGSIZE
			   ? client_fail(options, CLI_USAGE, "BAD_REQUEST",
					 "the arguments are too long")
			   : fail_connect(options, error, client ? client->timeout_ms : usual_ms);
	client_close(client);
	return NULL;
}

void client_close(struct client *client)
{
	if (!client)
		return;
	control_close(client->control);
	free(client);
}

/* ---- receiving ------------------------------------------------------------------------------ */

static json_t *receive_line(struct client *client)
{
	for (;;) {
		uint64_t now = monotonic_ms();
		uint64_t left_ms = client->deadline_ms > now ? client->deadline_ms - now : 0;
		int slice_ms = (int)(left_ms < SLICE_MS ? left_ms : SLICE_MS);
		json_t *line = control_receive(client->control, slice_ms);
		int error = errno;

		if (line || error != ETIMEDOUT || left_ms == 0) {
			progress_clear(&client->progress);
			errno = error;
			return line;
		}
		progress_tick(&client->progress);
	}
}

json_t *client_receive(struct client *client, enum cli_exit *failure)
{
	for (;;) {
		json_t *line = receive_line(client);
		const json_t *record = json_object_get(line, "progress");

		if (!line) {
			int error = errno;

			progress_give_up(&client->progress);
			*failure = fail_receive(client, error);
			return NULL;
		}
		if (!record)
			return line;
		progress_show(&client->progress, record);
		json_decref(line);
	}
}

json_t *client_run(const struct cli_options *options, json_t *message, long usual_ms,
		   enum cli_exit *failure)
{
	struct client *client = client_open(options, message, usual_ms, failure);
	json_t *answer = client ? client_receive(client, failure) : NULL;

	client_close(client);
	return answer;
}

/* ---- answers -------------------------------------------------------------------------------- */

enum cli_exit client_result(const json_t *answer)
{
	const char *result = field_text(answer, "result");

	if (strcmp(result, "done") == 0)
		return CLI_DONE;
	if (strcmp(field_text(answer, "code"), "NOT_PERMITTED") == 0)
		return CLI_NO_DAEMON;
	return strcmp(result, "refused") == 0 ? CLI_REFUSED : CLI_FAILED;
}

enum cli_exit client_conclude(const struct cli_options *options, const json_t *answer)
{
	enum cli_exit result = client_result(answer);
	const char *text = field_text(answer, "text");

	if (options->json) {
		field_print(stdout, answer, false);
	} else if (result == CLI_DONE) {
		output_say(stdout, OUTPUT_GOOD, 0, "%s", *text ? text : "done");
	} else {
		output_text(stderr, OUTPUT_ERROR, result == CLI_FAILED ? "failed:" : "refused:");
		fputc(' ', stderr);
		output_wrap(stderr, OUTPUT_PLAIN, *text ? text : field_text(answer, "code"), 9, 9);
	}
	return result;
}

enum cli_exit client_act(const struct cli_options *options, json_t *message)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *answer = client_run(options, message, CLIENT_ACT_MS, &failure);

	return answer ? client_conclude(options, answer) : failure;
}

/* Removes the entries whose key names another service. */
static void keep(json_t *list, const char *key, const char *service)
{
	for (size_t i = json_array_size(list); i-- > 0;) {
		const char *other = field_text(json_array_get(list, i), key);

		if (*other && strcmp(other, service) != 0)
			json_array_remove(list, i);
	}
}

void client_keep(json_t *status, const char *service)
{
	if (!service)
		return;
	keep(json_object_get(status, "services"), "name", service);
	keep(json_object_get(status, "attention"), "service", service);
}

json_t *client_status(const struct cli_options *options, enum cli_exit *failure)
{
	return client_query(options, "status", NULL, failure);
}

json_t *client_query(const struct cli_options *options, const char *verb, const char *service,
		     enum cli_exit *failure)
{
	json_auto_t *answer =
		client_run(options, client_request(verb, service, NULL), CLIENT_READ_MS, failure);

	return client_status_in(options, answer, service, failure);
}

json_t *client_status_in(const struct cli_options *options, const json_t *answer,
			 const char *service, enum cli_exit *failure)
{
	json_t *status = json_object_get(answer, "status");

	if (json_is_object(status)) {
		client_keep(status, service);
		local_facts_add(status);
		return json_incref(status);
	}
	if (answer && client_result(answer) == CLI_DONE)
		*failure = client_fail(options, CLI_FAILED, "BAD_ANSWER",
				       "the answer of zcsmgrd contains no status; check that "
				       "zcsmgr and zcsmgrd have the same version");
	else if (answer)
		*failure = client_conclude(options, answer);
	return NULL;
}

void client_leave_directory(const struct cli_options *options, int first_fd)
{
	if (options->socket && options->socket[0] != '/')
		return;
	signal(SIGHUP, SIG_IGN);
	program_close_from(first_fd);
	if (chdir("/") != 0)
		return; /* harmless: the working directory stays */
}
