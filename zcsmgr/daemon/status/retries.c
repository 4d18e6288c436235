/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "retries.h"

#include <stdio.h>
#include <string.h>

enum {
	PROBLEM_MS = 3000, /* longer than the pause before the first retry of a DRBD operation */
	PAUSE_MS = 12000,  /* longer than any pause between two attempts */
};

/* The attempt's series, or else an unused one. NULL: all are in use. */
static struct retry_series *find(struct retries *retries, const struct attempt *attempt,
				 uint64_t now_ms)
{
	struct retry_series *unused = NULL;

	for (struct retry_series *one = retries->series; one < retries->series + RETRIES_SERIES;
	     one++) {
		if (now_ms >= one->until_ms)
			unused = one;
		else if (one->attempt.service == attempt->service &&
			 one->attempt.resource == attempt->resource &&
			 strcmp(one->attempt.action, attempt->action) == 0)
			return one;
	}
	return unused;
}

void retries_note(struct retries *retries, struct attempt attempt, const char *error,
		  uint64_t now_ms)
{
	struct retry_series *series = find(retries, &attempt, now_ms);

	if (series && !error)
		series->until_ms = 0;
	if (!series || !error)
		return;
	if (now_ms >= series->until_ms)
		*series = (struct retry_series){.attempt = attempt, .first_ms = now_ms};
	series->until_ms = attempt.is_hung ? UINT64_MAX : now_ms + PAUSE_MS + attempt.took_ms;
	series->is_problem |= attempt.is_hung || now_ms >= series->first_ms + PROBLEM_MS;
	snprintf(series->error, sizeof(series->error), "%s", error);
}

void retries_note_outcome(struct retries *retries, struct attempt attempt, enum operation operation,
			  enum outcome outcome, const char *text, uint64_t now_ms)
{
	static const char *const actions[OPERATION_PREFLIGHT + 1] = {
		[OPERATION_PROBE] = "probe",
		[OPERATION_DETECT] = "check whether another machine uses",
		[OPERATION_OUTDATE] = "outdate the replica of",
		[OPERATION_RESUME] = "resume the suspended I/O of",
		[OPERATION_RECONNECT] = "reconnect",
		[OPERATION_HOLD] = "disconnect",
		[OPERATION_DISCONNECT] = "disconnect",
		[OPERATION_CONNECT] = "connect",
		[OPERATION_INVALIDATE] = "prepare a full resync of",
	};
	bool failed = outcome == OUTCOME_FAILED || outcome == OUTCOME_TIMEOUT;

	attempt.action = actions[operation];
	attempt.is_hung = outcome == OUTCOME_STUCK; /* another outcome follows */
	if (attempt.action)
		retries_note(retries, attempt, failed || attempt.is_hung ? text : NULL, now_ms);
}
