/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "durability_doubt.h"

#include <string.h>

#include "control.h"
#include "field.h"
#include "text.h"

/* The object of a finding about a resource is "SERVICE/RESOURCE". */
static bool is_about_other_node(const json_t *finding, const json_t *status, const char *node)
{
	const char *object = field_text(finding, "object");

	json_each(service, json_object_get(status, "services")) {
		const char *name = field_text(service, "name");

		if (strcspn(object, "/") == strlen(name) &&
		    strncmp(object, name, strlen(name)) == 0)
			return !field_is(service, "holder", node);
	}
	return false;
}

static void find_risks(const json_t *findings, const json_t *status, const char *node,
		       char text[DURABILITY_DOUBT_SIZE])
{
	unsigned count = 0;

	json_each(finding, findings) {
		if (field_is(finding, "risk", "durability") &&
		    !field_is(finding, "finding", "ok") &&
		    !is_about_other_node(finding, status, node) && count++ == 0)
			text_append(text, DURABILITY_DOUBT_SIZE, "%.100s: %.600s",
				    field_text(finding, "object"), field_text(finding, "text"));
	}
	if (count > 1)
		text_append(text, DURABILITY_DOUBT_SIZE, ". `zcsmgr check` shows %u more",
			    count - 1);
}

/* Only the active node can read the settings on the replicated disk. NULL: it has. */
static const char *why_unchecked(const json_t *comparison, const json_t *status, const char *node)
{
	const json_t *findings = json_object_get(comparison, "findings");
	const char *version = field_text(field_find_name(json_object_get(status, "nodes"), node),
					 STATUS_NODE_VERSION);
	bool has_reported = false;

	if (!findings)
		return field_text(comparison, "text");
	json_each(finding, findings) {
		if (!field_is(finding, "node", node))
			continue;
		if (field_is(finding, "object", "check") && !field_is(finding, "finding", "ok"))
			return field_text(finding, "text");
		has_reported = true;
	}
	if (*version && !field_is(status, "version", version))
		return "it runs another release of zcsmgr, which may lack these checks";
	return has_reported ? NULL : "it has reported nothing";
}

bool durability_doubt(const json_t *comparison, const json_t *status, const char *node,
		      char text[DURABILITY_DOUBT_SIZE])
{
	const char *why = why_unchecked(comparison, status, node);

	text[0] = '\0';
	find_risks(json_object_get(comparison, "findings"), status, node, text);
	if (!*text && why)
		text_append(text, DURABILITY_DOUBT_SIZE,
			    "the settings on %s are unknown (%.400s). Run `zcsmgr check`, and fix "
			    "what it reports",
			    node, why);
	return *text != '\0';
}
