/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verbs status and why. */
#include "cli.h"
#include "client.h"
#include "describe.h"
#include "field.h"
#include "verdict.h"

/* Without a status, the state is UNKNOWN. A name that is no service has no state. */
static json_t *query(const struct cli_options *options, const char *verb, const char *service,
		     enum cli_exit *failure)
{
	json_auto_t *answer =
		client_run(options, client_request(verb, service, NULL), CLIENT_READ_MS, failure);
	json_t *status = client_status_in(options, answer, service, failure);

	if (!status && !options->json && !field_is(answer, "code", "UNKNOWN_SERVICE"))
		verdict_print_no_status(stdout, service);
	return status;
}

enum cli_exit status_verb(const struct cli_options *options, char **arguments)
{
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = query(options, arguments[0], arguments[1], &failure);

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
	json_auto_t *status = query(options, arguments[0], arguments[1], &failure);
	const json_t *services = json_object_get(status, "services");

	if (!status)
		return failure;
	if (options->json)
		field_print(stdout, services, true);
	json_each(service, services) {
		if (!options->json)
			describe_why(stdout, status, service);
	}
	return CLI_DONE;
}
