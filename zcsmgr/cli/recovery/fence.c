/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb fence: shows what runs on the node, and asks for confirmation. */
#include <stdio.h>
#include <unistd.h>

#include "cleanup.h"
#include "cli.h"
#include "client.h"
#include "config_load.h"
#include "failover_view.h"
#include "field.h"
#include "output.h"

/* True if the node has a fence agent, or if this user cannot read the configuration. */
static bool may_have_agent(const json_t *status, const char *name)
{
	struct config_error unreadable;
	auto_free struct config *config = config_load(
		field_text(json_object_get(status, "config"), "path"), NULL, &unreadable);

	return !config || config_find_fencing(config, name);
}

enum cli_exit fence_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	const char *name = arguments[1];
	bool force = options->force;
	json_auto_t *status = NULL;
	json_t *message;

	if (!options->yes && !isatty(STDIN_FILENO)) {
		output_error("fence needs a terminal for confirmation; add --yes to power off %s",
			     name);
		return CLI_USAGE;
	}
	status = client_status(options, &failure);
	if (!status)
		return failure;
	if (!field_find_name(json_object_get(status, "nodes"), name))
		return client_fail(options, CLI_REFUSED, "UNKNOWN_NODE",
				   "unknown node %s; `zcsmgr status` lists the nodes", name);
	if (!options->yes) {
		/* Do not prompt for a request that the daemon would refuse. */
		if (field_is(status, "node", name))
			return client_refuse(options, REASON_REFUSED_FENCE_SELF, name);
		if (!may_have_agent(status, name))
			return client_refuse(options, REASON_REFUSED_NO_AGENT, name);
		output_say(stderr, OUTPUT_BOLD, 0, "%s will be powered off immediately.", name);
		/* The prompt warns of the downtime, so a yes implies --force. */
		force = !failover_view_show_waiting(status, name) || force;
		fprintf(stderr, "Power off %s?", name);
		if (!output_agrees())
			return client_fail(options, CLI_REFUSED, "NOT_CONFIRMED",
					   "cancelled; nothing was changed");
	}
	message = client_request("fence", NULL, name);
	client_add_force(message, force);
	return client_act(options, message);
}
