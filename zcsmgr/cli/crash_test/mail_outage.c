/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mail_outage.h"

#include "clocks.h"
#include "field.h"
#include "output.h"
#include "text.h"

enum { TEXT_SIZE = 2048 };

static const struct {
	const char *key, *title;
} protocols[MAIL_PROTOCOLS] = {{"smtp", "SMTP"}, {"imap", "IMAP"}, {"web", "web"}};

/* ---- measuring ------------------------------------------------------------------------------ */

void mail_outage_prepare(struct mail_outage *mail, const json_t *service, bool by_lmtp)
{
	json_each(resource, json_object_get(service, "resources")) {
		if (field_is(resource, "type", "zimbra"))
			mail->start = json_string_value(json_object_get(resource, "start"));
	}
	if (mail->start)
		mail_probe_prepare(&mail->probe, service, by_lmtp);
}

void mail_outage_begin(struct mail_outage *mail)
{
	for (enum mail_protocol i = 0; mail->start && i < MAIL_PROTOCOLS; i++)
		if (!mail->probe.problems[i])
			mail->watches[i] = mail_watch_open(&mail->probe, i);
}

void mail_outage_close(struct mail_outage *mail)
{
	for (unsigned i = 0; i < MAIL_PROTOCOLS; i++) {
		mail_watch_close(mail->watches[i]);
		mail->watches[i] = NULL;
	}
}

/* ---- the result ----------------------------------------------------------------------------- */

static double seconds_at(const struct timeline *timeline, uint64_t when_ms)
{
	const json_t *first = json_array_get(timeline->records, timeline->first);

	return timeline->lead_s + ((double)when_ms - field_number(first, "boot_ms")) / 1000;
}

static json_t *build_measured(const struct mail_watch *watch, const struct timeline *timeline)
{
	json_t *gaps = json_array(), *back = NULL;
	double down_s = 0;

	for (unsigned i = 0; i < watch->count; i++) {
		double from_s = seconds_at(timeline, watch->gaps[i].from_ms);
		double to_s = seconds_at(timeline, watch->gaps[i].to_ms);

		json_array_append_new(gaps,
				      json_pack("{s:f, s:f}", "from_s", from_s, "to_s", to_s));
		down_s += to_s - from_s;
		/* Until the service is acquired, any answer is the old node's. */
		if (!back && !watch->down && to_s >= timeline_seconds(timeline, timeline->acquired))
			back = json_real(to_s);
	}
	return json_pack("{s:s, s:o*, s:f, s:o}", "state",
			 watch->down ? "not back"
			 : back	     ? "back"
				     : "no outage seen",
			 "back_s", back, "down_s", down_s, "gaps", gaps);
}

static json_t *build_client(struct mail_outage *mail, enum mail_protocol protocol,
			    const struct timeline *timeline)
{
	const char *problem = mail->probe.problems[protocol];
	json_t *client;

	if (!mail_watch_wait(mail->watches[protocol]))
		return json_pack("{s:s, s:s}", "state", "not measured", "text",
				 problem ? problem : "the probing process failed; repeat the test");
	client = build_measured(mail->watches[protocol], timeline);
	json_object_set_new(client, "text", json_string(mail_probe_method(&mail->probe, protocol)));
	return client;
}

/* They say when the driver has not followed the setting, which would spoil a comparison. */
static json_t *build_notes(const struct timeline *timeline)
{
	json_t *notes = json_array();

	for (size_t i = timeline->first; i <= timeline->last; i++) {
		const json_t *record = json_array_get(timeline->records, i);

		if (timeline_has(timeline, record) && field_is(record, "code", "START_NOTE"))
			json_array_append_new(notes, json_string(field_text(record, "text")));
	}
	return notes;
}

bool mail_outage_end(struct mail_outage *mail, const struct timeline *timeline, long patience_ms,
		     json_t *outage)
{
	json_auto_t *clients = json_object();
	bool all_back = true;

	if (!mail->start)
		return true;
	for (unsigned i = 0; i < MAIL_PROTOCOLS; i++)
		mail_watch_end(mail->watches[i], monotonic_ms() + (uint64_t)patience_ms);
	for (enum mail_protocol i = 0; i < MAIL_PROTOCOLS; i++) {
		json_t *client = build_client(mail, i, timeline);

		all_back = all_back && !field_is(client, "state", "not back");
		json_object_set_new(clients, protocols[i].key, client);
	}
	mail_outage_close(mail);
	json_object_set_new(outage, "start", json_string(mail->start));
	json_object_set_new(outage, "notes", build_notes(timeline));
	json_object_set(outage, "clients", clients);
	return all_back;
}

/* ---- printing ------------------------------------------------------------------------------- */

static void print_client(const char *title, const json_t *client)
{
	bool back = field_is(client, "state", "back"), lost = field_is(client, "state", "not back");
	char text[TEXT_SIZE] = "";

	text_append(text, sizeof(text), "%s", field_text(client, "state"));
	if (back)
		text_append(text, sizeof(text), " after %.1f s", field_number(client, "back_s"));
	json_each(gap, json_object_get(client, "gaps")) {
		if (back && field_number(gap, "to_s") > field_number(client, "back_s"))
			text_append(text, sizeof(text), ", stalled again from %.1f to %.1f s",
				    field_number(gap, "from_s"), field_number(gap, "to_s"));
	}
	if (back || lost)
		text_append(text, sizeof(text), "; down for %.1f s %s",
			    field_number(client, "down_s"), lost ? "so far" : "in all");
	text_append(text, sizeof(text), " (%s%s)", lost ? "expected: " : "",
		    field_text(client, "text"));
	printf("  %-6s", title);
	output_wrap(stdout, lost ? OUTPUT_ERROR : OUTPUT_PLAIN, text, 8, 8);
}

void mail_outage_print(const json_t *outage)
{
	const json_t *clients = json_object_get(outage, "clients"), *note;
	size_t i;

	if (!clients)
		return;
	output_say(stdout, OUTPUT_BOLD, 0,
		   "As a client sees it, with start = \"%s\":", field_text(outage, "start"));
	for (i = 0; i < MAIL_PROTOCOLS; i++)
		print_client(protocols[i].title, json_object_get(clients, protocols[i].key));
	json_array_foreach(json_object_get(outage, "notes"), i, note)
		output_say(stdout, OUTPUT_PLAIN, 2, "%s", json_string_value(note));
	fputc('\n', stdout);
}
