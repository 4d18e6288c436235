/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "snapshot.h"

#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "clocks.h"
#include "control.h"
#include "field.h"
#include "local_facts.h"
#include "page_events.h"
#include "timeline.h"

enum { FRESH_MS = 1000, TIMEOUT_MS = 2000 };

/* No lock: a single thread serves all clients. */
static struct snapshot snapshot;

static void set_problem(int error)
{
	const char *problem;

	switch (error) {
	case ENOENT:
	case ECONNREFUSED:
		problem = "zcsmgrd is not running. To start it, run `systemctl start zcsmgr`";
		break;
	case EACCES:
		problem =
			"Permission denied: zcsmgr-web must run as a member of the group zcsview.";
		break;
	case ETIMEDOUT:
	case EAGAIN:
		problem = "The request to zcsmgrd timed out. Check `systemctl status zcsmgr`";
		break;
	default:
		problem = strerror(error);
	}
	snprintf(snapshot.problem, sizeof(snapshot.problem), "%s", problem);
}

/* Returns that member of the reply. On failure, sets snapshot.problem and returns NULL. */
static json_t *query(struct control *control, const char *verb, const char *member,
		     uint64_t deadline_ms)
{
	uint64_t now_ms = monotonic_ms();
	int left_ms = deadline_ms > now_ms ? (int)(deadline_ms - now_ms) : 0;
	json_auto_t *request = json_pack("{s:s}", "verb", verb), *answer = NULL;
	json_t *value;

	if (control && control_send(control, request) == 0)
		answer = control_receive(control, left_ms);
	value = json_incref(json_object_get(answer, member));
	if (!answer)
		set_problem(errno);
	else if (!value)
		snprintf(snapshot.problem, sizeof(snapshot.problem),
			 "zcsmgrd refused the request: %s", field_text(answer, "text"));
	return value;
}

static void refresh(const char *socket)
{
	uint64_t deadline_ms = monotonic_ms() + TIMEOUT_MS;
	struct control *control = control_connect(socket, TIMEOUT_MS);
	json_auto_t *status = query(control, "status", "status", deadline_ms);
	json_auto_t *records = status ? query(control, "history", "records", deadline_ms) : NULL;

	control_close(control);
	if (!records) {
		if (snapshot.silent_since == 0)
			snapshot.silent_since = wall_time();
		return;
	}
	snapshot.silent_since = 0;
	json_decref(snapshot.status);
	json_decref(snapshot.timeline);
	json_decref(snapshot.recent);
	snapshot.status = json_incref(status);
	snapshot.timeline = timeline_records(records, NULL);
	snapshot.recent = page_events_choose(records);
	local_facts_add(snapshot.status);
}

const struct snapshot *snapshot_take(const char *socket)
{
	static uint64_t refreshed_ms;

	if (refreshed_ms == 0 || monotonic_ms() >= refreshed_ms + FRESH_MS) {
		refresh(socket);
		refreshed_ms = monotonic_ms();
	}
	return &snapshot;
}
