/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Attempts that keep failing on this node, with the tool's last message. The core and the monitors
 * retry them, and would otherwise show only the consequence, such as suspended I/O.
 *
 * A series of failures becomes a problem when it has lasted a few seconds. It ends with a success,
 * or when the next attempt is overdue, because then it is no longer needed.
 */
#ifndef ZCSMGR_RETRIES_H
#define ZCSMGR_RETRIES_H

#include <stdbool.h>
#include <stdint.h>

#include "operation.h"

enum {
	RETRIES_SERIES = 8, /* at one time; further ones are only in the log */
	RETRIES_ERROR_SIZE = 256,
};

struct attempt {
	const char *action; /* a literal that completes "failing to ... resource NAME" */
	int service, resource;
	uint64_t took_ms; /* the next attempt may take as long */
	bool is_hung;	  /* a problem at once, and until the next result */
};

struct retries {
	struct retry_series {
		struct attempt attempt;
		uint64_t first_ms, until_ms;
		bool is_problem;
		char error[RETRIES_ERROR_SIZE];
	} series[RETRIES_SERIES];
};

/* Records the result of an attempt. error NULL: it has succeeded. */
void retries_note(struct retries *retries, struct attempt attempt, const char *error,
		  uint64_t now_ms);

/* The same for an operation, which sets the action. Ignores starts and stops, whose failures are in
   the facts, and operations that are never retried. */
void retries_note_outcome(struct retries *retries, struct attempt attempt, enum operation operation,
			  enum outcome outcome, const char *text, uint64_t now_ms);

#endif
