/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Handles the requests of the control socket: checks permissions, answers queries from what the
 * daemon knows, and passes commands on. A client that waits for a command is sent its progress; a
 * `monitor` client is sent every change.
 */
#ifndef ZCSMGR_CONSOLE_H
#define ZCSMGR_CONSOLE_H

#include <jansson.h>

#include "core.h"
#include "request.h"
#include "server.h"

/* What the console needs from the daemon. */
struct console_backend {
	/* Returns a new STATUS. steady: without times, to detect changes. */
	json_t *(*status)(void *data, bool steady);
	/* Returns a new array of RECORDs (events). *older is the file with the events that did not
	   fit, or NULL. */
	json_t *(*history)(void *data, const char *service, unsigned limit, size_t size,
			   const char **older);
	/* Resolves the names in the request. Returns 0, or -1 with the error set. */
	int (*resolve)(void *data, const struct request *request, struct core_command *command,
		       struct request_error *error);
	/* Executes any other request. console_answer() or console_reply() follows, now or later.
	   who: describes the client for the event log. */
	void (*act)(void *data, const struct request *request, const struct core_command *command,
		    const char *who);
};

struct console;

/* NULL with errno. backend must outlive it. */
struct console *console_open(qb_loop_t *loop, const struct server_options *options,
			     const struct console_backend *backend, void *data);

/* Sends a new event to the clients whose command concerns its service, or all services. service is
   NULL if the event concerns none. */
void console_record(struct console *console, const char *service, const json_t *record);

/* Answers a command. */
void console_reply(struct console *console, uint64_t request, enum core_result result,
		   const char *code, const char *text);

/* Answers a request that was passed on and is not a command. Takes the reference to the value. */
void console_answer(struct console *console, uint64_t client, const char *key, json_t *value);

/* Call when the status may have changed. `monitor` clients then get a new status, at most five
   times a second. */
void console_changed(struct console *console);

void console_close(struct console *console);

#endif
