/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "page_events.h"

#include <sys/param.h>

#include "field.h"
#include "html.h"
#include "timeline.h"

enum { RECENT_MOST = 12 };

/* ---- recent events -------------------------------------------------------------------------- */

/* The steps of a single start would fill the list, and the timeline has them. */
static bool is_of_interest(const json_t *record)
{
	static const char *const steps[] = {"STARTING", "STARTED", "STOPPING", "STOPPED_STEP",
					    "SERVER_UP"};

	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
		if (field_is(record, "code", steps[i]))
			return false;
	return field_is(record, "code", "PROBLEM") || field_is(record, "code", "PROBLEM_ENDED") ||
	       !timeline_is_bookkeeping(record);
}

json_t *page_events_choose(const json_t *records)
{
	json_t *recent = json_array();

	for (size_t i = json_array_size(records); i-- > 0 && json_array_size(recent) < RECENT_MOST;)
		if (is_of_interest(json_array_get(records, i)))
			json_array_append(recent, json_array_get(records, i));
	return recent;
}

void page_events_write_recent(FILE *out, const json_t *recent)
{
	if (json_array_size(recent) == 0)
		return;
	fputs("<section id=\"events\"><h2>Recent events</h2>\n<ol class=\"events\">\n", out);
	json_each(record, recent) {
		char when[HTML_MOMENT_SIZE], text[2048];

		html_write(out, "<li class=\"%s\"><time>%s</time> <span>%s</span></li>\n",
			   html_class(timeline_style(record)),
			   html_moment(when, field_number(record, "time")),
			   field_sentence(record, text, sizeof(text)));
	}
	fputs("</ol>\n<p><small>Newest first. For all events of this node, run <code>zcsmgr "
	      "history --all</code></small></p></section>\n",
	      out);
}

/* ---- the last outage ------------------------------------------------------------------------ */

/* An event marks the end of a step, so its bar begins at the previous event. */
static void write_event(FILE *out, const struct timeline *timeline, size_t at, double from_s)
{
	const json_t *record = json_array_get(timeline->records, at);
	double at_s = timeline_seconds(timeline, at), to_s = MAX(at_s, from_s);
	double all_s = timeline_seconds(timeline, timeline->last),
	       unit = all_s > 0 ? 1000 / all_s : 0;
	char text[2048], seconds[32], left[32], width[32];

	snprintf(seconds, sizeof(seconds), "%.1f s", at_s);
	snprintf(left, sizeof(left), "%.1f", from_s * unit);
	snprintf(width, sizeof(width), "%.1f", (to_s - from_s) * unit + 5);
	html_write(out,
		   "<li class=\"%s\"><time>%s</time> <span>%s</span><svg viewBox=\"0 0 1005 1\" "
		   "preserveAspectRatio=\"none\" aria-hidden=\"true\"><rect x=\"%s\" width=\"%s\" "
		   "height=\"1\"/></svg></li>\n",
		   html_class(timeline_style(record)), seconds,
		   field_sentence(record, text, sizeof(text)), left, width);
}

void page_events_write_timeline(FILE *out, const json_t *records)
{
	struct timeline timeline;
	char text[TIMELINE_SIZE];
	enum output_style style;
	double previous_s = 0;

	if (!timeline_find(records, NULL, &timeline))
		return;
	html_write(out,
		   "<section id=\"timeline\"><h2>%s</h2>\n<p>%s</p>\n"
		   "<ol class=\"timeline\">\n",
		   timeline.active ? "Last outage" : "Current outage",
		   timeline_heading(&timeline, text));
	if (timeline_opening(&timeline, text))
		html_write(out, "<li><time>0.0 s</time> <span>%s</span></li>\n", text);
	for (size_t i = timeline.first; i <= timeline.last; i++) {
		if (!timeline_tells(&timeline, i))
			continue;
		write_event(out, &timeline, i, previous_s);
		previous_s = MAX(timeline_seconds(&timeline, i), 0);
	}
	style = timeline_sum(&timeline, text);
	html_write(out, "</ol>\n<p class=\"%s\">%s</p></section>\n", html_class(style), text);
}
