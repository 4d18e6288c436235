/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs that only send one request: start, stop, move, standby, online, maintenance, ... */
#include <string.h>

#include "cli.h"
#include "client.h"
#include "field.h"
#include "output.h"

enum cli_exit act_verb(const struct cli_options *options, char **arguments)
{
	json_t *message = client_request(arguments[0], arguments[1], arguments[2]);

	client_add_force(message, options->force);
	return client_act(options, message);
}

enum cli_exit start_verb(const struct cli_options *options, char **arguments)
{
	json_t *message;

	if (options->on && !options->until) {
		output_error(
			"--on requires --until. To move a running service, run `zcsmgr move %s %s`",
			arguments[1], options->on);
		return CLI_USAGE;
	}
	message = client_request(arguments[0], arguments[1], options->on);
	if (options->until)
		json_object_set_new(message, "until", json_string(options->until));
	return client_act(options, message);
}

enum cli_exit restart_verb(const struct cli_options *options, char **arguments)
{
	json_t *message = client_request(arguments[0], arguments[1], NULL);

	if (arguments[2])
		json_object_set_new(message, "resource", json_string(arguments[2]));
	client_add_force(message, options->force);
	return client_act(options, message);
}

enum cli_exit maintenance_verb(const struct cli_options *options, char **arguments)
{
	bool on = strcmp(arguments[1], "on") == 0;
	json_t *message;

	if (!on && strcmp(arguments[1], "off") != 0) {
		output_error("maintenance %s: must be on or off", arguments[1]);
		return CLI_USAGE;
	}
	message = client_request(arguments[0], arguments[2], NULL);
	json_object_set_new(message, "on", json_boolean(on));
	client_add_force(message, options->force);
	return client_act(options, message);
}

/* Standby and online default to this node. */
enum cli_exit standby_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = arguments[1] ? NULL : client_status(options, &failure);
	json_t *message;

	if (!arguments[1] && !status)
		return failure;
	message = client_request(arguments[0], NULL,
				 status ? field_text(status, "node") : arguments[1]);
	client_add_force(message, options->force);
	return client_act(options, message);
}
