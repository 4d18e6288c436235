/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends requests to the daemon, shows their progress, and receives the answers. */
#ifndef ZCSMGR_CLI_CLIENT_H
#define ZCSMGR_CLI_CLIENT_H

#include <jansson.h>

#include "cli.h"
#include "reasons.h"

enum {
	CLIENT_READ_MS = 10 * 1000,	     /* a running daemon answers a query at once */
	CLIENT_EXAMINE_MS = 150 * 1000,	     /* the nodes check their hosts */
	CLIENT_ACT_MS = 3 * 3600 * 1000,     /* slow disks, and a crash recovery */
	CLIENT_UPDATE_MS = 7 * 86400 * 1000, /* between two updates of `monitor` */
};

struct client;

/* {"verb": verb}; NULL arguments add nothing. */
json_t *client_request(const char *verb, const char *service, const char *node);

/* Adds "force": carry out the request even if a service goes down. Nothing is added for false,
 * because older daemons reject the key. */
void client_add_force(json_t *message, bool force);

/*
 * Connects and sends the message, whose reference it takes over. Returns NULL after an error, which
 * it has printed, with the exit code in *failure. The deadline (--timeout, or usual_ms without that
 * option) counts from now.
 */
struct client *client_open(const struct cli_options *options, json_t *message, long usual_ms,
			   enum cli_exit *failure);
void client_close(struct client *client);

/* Returns the next answer; prints progress to standard error until then. NULL: as client_open(). */
json_t *client_receive(struct client *client, enum cli_exit *failure);

/* Restarts the timeout. */
void client_restart_timeout(struct client *client);

/* client_open(), client_receive() and client_close() for a single answer. */
json_t *client_run(const struct cli_options *options, json_t *message, long usual_ms,
		   enum cli_exit *failure);

/* Sends a request, shows its progress, and prints its answer. */
enum cli_exit client_act(const struct cli_options *options, json_t *message);

/* The exit code for an answer. */
enum cli_exit client_result(const json_t *answer);

/* Prints an answer: its text, or with --json the answer itself. Returns client_result(). */
enum cli_exit client_conclude(const struct cli_options *options, const json_t *answer);

/* Prints an error, with --json also as an answer on standard output. Returns result. */
enum cli_exit client_fail(const struct cli_options *options, enum cli_exit result, const char *code,
			  const char *format, ...) __attribute__((format(printf, 4, 5)));

/* Prints a refusal about a node in the daemon's own words (reasons_table.h). */
enum cli_exit client_refuse(const struct cli_options *options, enum reason_code code,
			    const char *node);

/* Requests the status (STATUS in control.h) and returns a new reference. NULL: as client_open(). */
json_t *client_status(const struct cli_options *options, enum cli_exit *failure);

/* As client_status(), with another verb that is answered by the status, and of one service only,
   unless that is NULL. */
json_t *client_query(const struct cli_options *options, const char *verb, const char *service,
		     enum cli_exit *failure);
/* The same for an answer that was already received, or NULL. */
json_t *client_status_in(const struct cli_options *options, const json_t *answer,
			 const char *service, enum cli_exit *failure);

/* Leaves only that service in the status, and the problems that are about it or about all. NULL:
   leaves everything. */
void client_keep(json_t *status, const char *service);

/* The daemon kills the users of a file system to unmount it. A command that is run from there
 * leaves it, closes its descriptors from first_fd on and ignores SIGHUP. So it gets its answer even
 * though its shell is killed. */
void client_leave_directory(const struct cli_options *options, int first_fd);

#endif
