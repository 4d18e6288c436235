/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs Zimbra's zmcontrol as the Zimbra user, and reads its output. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_CONTROL_H
#define ZCSMGR_RESOURCE_ZIMBRA_CONTROL_H

#include <stdbool.h>

#include "driver.h"
#include "zimbra_progress.h"

enum {
	ZIMBRA_OUTPUT_SIZE = 16384,
	ZIMBRA_LAST_LINE_SIZE = 90, /* of a script's output in context->text */
};

enum zimbra_verb {
	ZIMBRA_STARTUP, /* its processes go into the service's payload cgroup */
	ZIMBRA_SHUTDOWN,
	ZIMBRA_STATUS,
};

/*
 * Whether bin/zmcontrol exists on the shared disk. If the stack has a file system for Zimbra, that
 * must be mounted, because an installation may have left a copy on this node's own disk, below the
 * mount point. If the result is false, why (may be NULL) says what is missing.
 */
bool zimbra_control_exists(const struct driver_context *context, char *why, size_t size);

/* A prepare() for struct program; data is the driver's context. */
int zimbra_control_become_user(void *data);

/* Returns the same as program_run(), and the output. progress, unless NULL, is kept up to date. */
int zimbra_control_run(const struct driver_context *context, enum zimbra_verb verb,
		       uint32_t timeout_ms, struct zimbra_progress *progress,
		       char output[ZIMBRA_OUTPUT_SIZE]);

/* If it is installed. Does not wait for it. */
void zimbra_control_start_license_daemon(const struct driver_context *context);

/* Describes the exit status: "exited with 1", "timed out and was killed". Valid until the next
   call. */
const char *zimbra_control_ended(int code);

/* Returns the last line of the output that is not blank. Changes the output. */
const char *zimbra_control_last_line(char *output);

/* Returns what `zmcontrol startup` has printed about the first service that failed, as one line;
   if it names none, the last line. Changes the output. */
const char *zimbra_control_first_failure(char *output);

/* If `zmcontrol status` could not determine the services, returns the line that says why, and
   changes the output. `zmcontrol startup` would fail in the same place. Otherwise NULL. */
const char *zimbra_control_why_no_services(char *output);

/* Whether `zmcontrol startup` printed that this part, such as "proxy", did not start. */
bool zimbra_control_has_failed(const char *output, const char *part);

/* Names the parts that `zmcontrol status` reports as stopped: "mta, stats". Returns their
   number. */
unsigned zimbra_control_stopped(const char *output, char *names, size_t size);

#endif
