/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "progress.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "field.h"
#include "output.h"
#include "text.h"
#include "timeline.h"

enum {
	SILENCE_MS = 2000, /* after this time without progress the elapsed time is shown */
	STEP_SIZE = 36, /* the waiting line must fit 60 columns: a wrapped line cannot be wiped */
};

void progress_begin(struct progress *progress)
{
	*progress = (struct progress){.begin_ms = monotonic_ms()};
	progress->heard_ms = progress->begin_ms;
}

static void print_line(struct progress *progress, uint64_t when_ms, enum output_style style,
		       const char *text)
{
	char elapsed[OUTPUT_DURATION_SIZE];

	progress_clear(progress);
	fprintf(stderr, "%12s  ",
		output_duration(elapsed, (double)(when_ms - progress->begin_ms) / 1000));
	output_wrap(stderr, style, text, 14, 14);
}

/* Notes the step that begins or ends with this event. Returns true if one begins. */
static bool follow_step(struct progress *progress, const json_t *record)
{
	const char *service = field_text(record, "service");
	const char *resource = field_text(record, "resource");
	bool starts = field_is(record, "code", "STARTING");

	if (starts || field_is(record, "code", "STOPPING")) {
		progress->step.verb = starts ? "starting" : "stopping";
		snprintf(progress->step.service, sizeof(progress->step.service), "%s", service);
		snprintf(progress->step.resource, sizeof(progress->step.resource), "%s", resource);
		return true;
	}
	if (strcmp(service, progress->step.service) == 0 &&
	    strcmp(resource, progress->step.resource) == 0 && !timeline_is_within_step(record))
		progress->step.verb = NULL;
	return false;
}

/* MOVING adds nothing to the operator's request for that move. */
static bool repeats_request(struct progress *progress, const json_t *record)
{
	progress->move_requested |= field_is(record, "code", "OPERATOR_MOVE");
	return progress->move_requested && field_is(record, "code", "MOVING");
}

void progress_show(struct progress *progress, const json_t *record)
{
	char text[2048];

	if (timeline_is_bookkeeping(record) || repeats_request(progress, record) ||
	    follow_step(progress, record))
		return;
	progress->heard_ms = monotonic_ms();
	print_line(progress, progress->heard_ms, output_level(field_text(record, "level")),
		   field_sentence(record, text, sizeof(text)));
}

void progress_give_up(struct progress *progress)
{
	char text[2 * CONFIG_NAME_SIZE + 64];

	if (!progress->step.verb)
		return;
	snprintf(text, sizeof(text), "%s: still %s resource %s", progress->step.service,
		 progress->step.verb, progress->step.resource);
	print_line(progress, monotonic_ms(), OUTPUT_WARNING, text);
	progress->step.verb = NULL;
}

void progress_tick(struct progress *progress)
{
	uint64_t now_ms = monotonic_ms();
	char elapsed[OUTPUT_DURATION_SIZE], step[STEP_SIZE] = "";

	if (!isatty(STDERR_FILENO) || now_ms - progress->heard_ms < SILENCE_MS)
		return;
	if (progress->step.verb)
		text_append(step, sizeof(step), ": %s %s", progress->step.verb,
			    progress->step.resource);
	fprintf(stderr, "\r\033[K  waiting, %s",
		output_duration(elapsed, (double)((now_ms - progress->begin_ms) / 1000)));
	output_text(stderr, OUTPUT_PLAIN, step);
	fflush(stderr);
	progress->ticking = true;
}

void progress_clear(struct progress *progress)
{
	if (progress->ticking) {
		fputs("\r\033[K", stderr);
		fflush(stderr); /* what follows may go to standard output */
	}
	progress->ticking = false;
}
