/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb confirm-down: shows what is known about the node, and asks for confirmation. */
#include <stdio.h>
#include <unistd.h>

#include "cli.h"
#include "client.h"
#include "describe.h"
#include "field.h"
#include "output.h"
#include "text.h"

/* Describes the local replica, and the last known state of the other node's. */
static void describe_replicas(const json_t *status, const json_t *service, const char *other,
			      char text[DESCRIBE_SIZE])
{
	const json_t *nodes = json_object_get(service, "nodes");
	const json_t *here = field_find_name(nodes, field_text(status, "node"));
	const json_t *own = json_object_get(here, "storage");
	const json_t *theirs = json_object_get(field_find_name(nodes, other), "storage");

	if (json_is_object(own))
		snprintf(text, DESCRIBE_SIZE, "local disk %s, replica %s, link %s",
			 field_known(own, "disk"),
			 field_true(here, "current")
				 ? "up to date"
				 : "may be outdated (--accept-loss gives up the missing writes)",
			 field_known(own, "link"));
	else
		snprintf(text, DESCRIBE_SIZE, "local disk state unknown");
	if (json_is_object(theirs))
		text_append(text, DESCRIBE_SIZE, "; last known state of %s: %s, %s", other,
			    field_known(theirs, "role"), field_known(theirs, "disk"));
}

static void show_assertion(const json_t *status, const json_t *node)
{
	const char *name = field_text(node, "name");
	char elapsed[OUTPUT_DURATION_SIZE], state[DESCRIBE_SIZE];

	output_say(stderr, OUTPUT_BOLD, 0,
		   "You are confirming that %s is powered off, and stays off until it rejoins the "
		   "cluster. If the node is still running, its services will run twice and mail "
		   "will be destroyed.",
		   name);
	describe_node(node, state);
	fprintf(stderr, "\n  %s: ", name);
	output_text(stderr, OUTPUT_PLAIN, state);
	if (json_is_number(json_object_get(node, "since_s")))
		fprintf(stderr, ", for %s",
			output_duration(elapsed, field_number(node, "since_s")));
	fprintf(stderr, "\n");
	json_each(service, json_object_get(status, "services")) {
		char line[DESCRIBE_SIZE];

		if (!field_find_name(json_object_get(service, "nodes"), name))
			continue;
		describe_replicas(status, service, name, line);
		output_say(stderr, OUTPUT_PLAIN, 2, "%s: %s", field_text(service, "name"), line);
	}
	fputc('\n', stderr);
}

enum cli_exit confirm_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	const char *name = arguments[1];
	json_auto_t *status = NULL;
	const json_t *node;
	json_t *message;

	if (!options->yes && !isatty(STDIN_FILENO)) {
		output_error("confirm-down needs a terminal for confirmation; add --yes if you "
			     "have verified that %s is powered off",
			     name);
		return CLI_USAGE;
	}
	status = client_status(options, &failure);
	if (!status)
		return failure;
	node = field_find_name(json_object_get(status, "nodes"), name);
	if (!node)
		return client_fail(options, CLI_REFUSED, "UNKNOWN_NODE",
				   "unknown node %s; `zcsmgr status` lists the nodes", name);
	show_assertion(status, node);
	if (options->accept_loss) {
		/* If that node boots alone, nothing stops it from using its own replica. */
		output_say(stderr, OUTPUT_BOLD, 0,
			   "The services will lack the writes that exist only on %s. Those are "
			   "lost unless its disk returns; then `zcsmgr recover-split-brain` saves "
			   "its mail. Boot that node "
			   "only while this node is up and connected to it, or remove its state "
			   "file before zcsmgr starts there. Otherwise it may start services on "
			   "its old replica.",
			   name);
		fputc('\n', stderr);
	}
	if (!options->yes)
		fprintf(stderr, "Have you verified that %s is powered off?", name);
	if (!options->yes && !output_agrees())
		return client_fail(options, CLI_REFUSED, "NOT_CONFIRMED",
				   "cancelled; nothing was changed");
	message = client_request("confirm-down", NULL, name);
	json_object_set_new(message, "accept_loss", json_boolean(options->accept_loss));
	return client_act(options, message);
}
