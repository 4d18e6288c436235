/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of a service in one word, and the last line of `zcsmgr status`. */
#ifndef ZCSMGR_CLI_VERDICT_H
#define ZCSMGR_CLI_VERDICT_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

#include "output.h"

/* From best to worst. */
enum verdict {
	VERDICT_OK,	  /* available, and no warning or error concerns the service */
	VERDICT_DEGRADED, /* running, but with a warning or error */
	VERDICT_UNKNOWN,
	VERDICT_DOWN,
	VERDICTS,
};

enum { VERDICT_SIZE = 192 };

/* Whether an entry of "attention" is a warning or an error. */
bool verdict_is_serious(const json_t *problem);

/* Problems of the whole cluster degrade every service. status NULL: only the service's own
   availability counts. */
enum verdict verdict_find(const json_t *status, const json_t *service);

/* "OK", "DEGRADED", "UNKNOWN" or "DOWN". */
const char *verdict_word(enum verdict verdict);

/* What qualifies an OK, such as " (no automatic failover)"; otherwise "". */
const char *verdict_caveat(const json_t *status, const json_t *service);

/* Writes "zimbra: OK on astapor" or "zimbra: DOWN", and returns its style. An OK with a caveat is a
   warning. */
enum output_style verdict_of_service(const json_t *status, const json_t *service,
				     char text[VERDICT_SIZE]);

/* Prints that text with its duration and cause. The line is never wrapped, so that a script can
   read it with `tail -1`. */
void verdict_print_service(FILE *out, const json_t *status, const json_t *service);

/* Prints the line of the only service, or "services: DOWN (zimbra DOWN, 31 OK)". */
void verdict_print(FILE *out, const json_t *status);

/* Prints the line for a status that could not be read. service NULL: all services. */
void verdict_print_no_status(FILE *out, const char *service);

/* Whether a failure of the resource would go unnoticed. */
bool verdict_is_unmonitored(const json_t *resource);

#endif
