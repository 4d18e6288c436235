/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs status and why. */
#include "cli.h"
#include "client.h"
#include "describe.h"
#include "field.h"
#include "verdict.h"

enum cli_exit status_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = client_query(options, arguments[0], arguments[1], &failure);

	if (!status && !options->json)
		verdict_print_no_status(stdout, arguments[1]);
	if (!status)
		return failure;
	if (options->json)
		field_print(stdout, status, true);
	else
		describe_status(stdout, status, arguments[1]);
	return describe_needs_attention(status) ? CLI_REFUSED : CLI_DONE;
}

enum cli_exit why_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = client_query(options, arguments[0], arguments[1], &failure);
	const json_t *services = json_object_get(status, "services"), *service;
	size_t i;

	if (!status && !options->json)
		verdict_print_no_status(stdout, arguments[1]);
	if (!status)
		return failure;
	if (options->json)
		field_print(stdout, services, true);
	json_array_foreach(services, i, service) {
		if (!options->json)
			describe_why(stdout, status, service);
	}
	return CLI_DONE;
}
