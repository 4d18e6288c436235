/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "peer_return.h"

#include "field.h"
#include "text.h"

/* What the events say about one service. */
struct story {
	bool has_begun, is_lost, is_back;
	const json_t *failure; /* of a start while the node was away, unless a later one worked */
	const json_t *late; /* a step that must not wait for the node, but ended after its return */
};

static bool is_about_drbd(const json_t *record, const json_t *service)
{
	return field_is(field_find_name(json_object_get(service, "resources"),
					field_text(record, "resource")),
			"type", "drbd");
}

static bool is_failed_start(const json_t *record)
{
	return field_is(record, "code", "START_FAILED") ||
	       field_is(record, "code", "START_TIMEOUT");
}

/* A node may boot sooner than Zimbra starts, so only the steps that involve the peer can be late.
 */
static void read_own(struct story *story, const json_t *record, const json_t *service)
{
	bool started = field_is(record, "code", "STARTED");
	bool failed = is_failed_start(record);

	if (story->is_back) {
		if (!story->late && (field_is(record, "code", "ACQUIRED") ||
				     ((started || failed) && is_about_drbd(record, service))))
			story->late = record;
	} else if (field_is(record, "code", "DISK_CONNECTED")) {
		story->is_back = story->is_lost;
	} else if (failed) {
		story->failure = record;
	} else if (field_is(record, "code", "ACTIVE") ||
		   (started &&
		    field_is(story->failure, "resource", field_text(record, "resource")))) {
		story->failure = NULL;
	}
}

static struct story read_story(const json_t *records, const json_t *service, const char *node)
{
	struct story story = {0};

	json_each(record, records) {
		bool is_about_node = field_is(record, "about", node);

		if (is_about_node && field_is(record, "code", "OPERATOR_CRASH_TEST"))
			story = (struct story){.has_begun = true};
		else if (is_about_node && field_is(record, "code", "NODE_LOST"))
			story.is_lost = true;
		else if (is_about_node && field_is(record, "code", "NODE_JOINED"))
			story.is_back = true;
		else if (story.has_begun &&
			 field_is(record, "service", field_text(service, "name")))
			read_own(&story, record, service);
	}
	return story;
}

bool peer_return_was_needed(const json_t *records, const json_t *service, const char *node,
			    char text[PEER_RETURN_SIZE])
{
	struct story story = read_story(records, service, node);
	const json_t *cause = story.failure ? story.failure : story.late;
	char sentence[400];

	text[0] = '\0';
	if (!cause)
		return false;
	if (is_failed_start(cause))
		text_append(text, PEER_RETURN_SIZE, "%s did not start while %s was off: %s",
			    field_text(service, "name"), node,
			    field_sentence(cause, sentence, sizeof(sentence)));
	else
		text_append(text, PEER_RETURN_SIZE, "%s: %s only after %s was back",
			    field_text(service, "name"),
			    field_is(cause, "code", "ACQUIRED") ? "the service was acquired"
								: "DRBD was promoted",
			    node);
	text_append(
		text, PEER_RETURN_SIZE, ". If %s stayed down, so would the service. %s", node,
		is_about_drbd(cause, service)
			? "DRBD's fence-peer handler must reach zcsmgrd on the standby: look for "
			  "its exit code in `dmesg`, and for SELinux or AppArmor denials"
			: "See `zcsmgr history --last 50`");
	return true;
}
