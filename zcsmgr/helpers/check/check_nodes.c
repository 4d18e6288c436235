/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Gets the other nodes' findings, and the differences between all nodes, from the daemon; also
   the tools that keep failing on any node. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "check_subjects.h"
#include "control.h"
#include "field.h"
#include "host.h"
#include "reasons.h"

/* The daemon's own deadline expires first, so that its answer names the silent node. */
enum { SLACK_MS = 5000 };

/* NULL with errno, as control_receive(). */
static json_t *receive(const struct check *check, struct control *control)
{
	const int left_ms = COMPARISON_MS + SLACK_MS - CHECK_PATIENCE_MS;
	json_t *answer = control_receive(control, CHECK_PATIENCE_MS);

	if (answer || errno != ETIMEDOUT)
		return answer;
	check_report_waiting(check, "nodes", (uint64_t)left_ms);
	return control_receive(control, left_ms);
}

static void report_answer(struct check *check, const json_t *answer)
{
	const json_t *findings = json_object_get(answer, "findings");
	const char *code = field_text(answer, "code");

	if (!answer)
		check_report_add(check, FINDING_WARNING, "nodes",
				 "not compared: the daemon did not answer (%s)", strerror(errno));
	else if (strcmp(code, "UNKNOWN_VERB") == 0)
		check_report_add(check, FINDING_WARNING, "nodes",
				 "not compared: the running daemon is older than this program. Run "
				 "`systemctl restart zcsmgr` (services keep running)");
	else if (!findings)
		check_report_add(check, FINDING_WARNING, "nodes", "not compared: %s",
				 field_text(answer, "text"));
	json_each(one, findings) {
		if (field_is(one, "node", check->node) &&
		    !field_is(one, "object", HOST_NAME_SERVER) &&
		    !field_is(one, "object", HOST_SERVER_NAME))
			continue; /* this node's own findings are already printed */
		json_object_del(one, "breaks");
		check_report_take(check, json_incref(one));
	}
}

/* The checks change nothing, so they cannot find out that an attach or a resume fails. */
static void report_failing_tools(struct check *check, const char *socket)
{
	json_auto_t *request = json_pack("{s:s}", "verb", "status"), *answer = NULL;
	struct control *control = control_connect(socket, SLACK_MS);

	if (control && control_send(control, request) == 0)
		answer = control_receive(control, SLACK_MS);
	control_close(control);
	json_each(line, json_object_get(json_object_get(answer, "status"), "attention")) {
		const char *service = field_text(line, "service");
		char object[2 * CONFIG_NAME_SIZE];

		if (!field_is(line, "code", names_reason_code(REASON_WHY_KEEPS_FAILING)))
			continue;
		snprintf(object, sizeof(object), "%s/%s", service, field_text(line, "resource"));
		check_report_take(
			check,
			host_finding(field_text(line, "about"), "error", object, "%s",
				     names_without_service(field_text(line, "text"), service)));
	}
}

void check_nodes(struct check *check, const char *socket)
{
	json_auto_t *request = json_pack("{s:s}", "verb", "compare"), *answer = NULL;
	struct control *control = control_connect(socket, SLACK_MS);

	if (!control && (errno == EACCES || errno == EPERM)) {
		check_report_add(
			check, FINDING_OK, "nodes",
			"only this node was checked: checking the other nodes requires root");
		return;
	}
	if (!control) {
		check_adoption(check);
		check_report_add(check, FINDING_OK, "nodes",
				 "only this node was checked: checking the other nodes requires "
				 "the daemon, which is not running here");
		return;
	}
	if (control_send(control, request) == 0)
		answer = receive(check, control);
	report_answer(check, answer);
	control_close(control);
	if (answer)
		report_failing_tools(check, socket);
}
