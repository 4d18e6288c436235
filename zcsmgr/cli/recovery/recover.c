/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * recover-split-brain --without-saving, which needs neither Python nor ssh. Without that option the
 * verb is in admin/verbs/recovery/, which saves the replica's files and then calls this one.
 *
 * The request identifies the state of the replicas that the operator was asked about, so that the
 * daemon refuses it if they have changed since.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli.h"
#include "client.h"
#include "field.h"
#include "output.h"

static bool is_split(const json_t *service)
{
	json_each(node, json_object_get(service, "nodes"))
		if (field_true(json_object_get(node, "storage"), "split_brain"))
			return true;
	return false;
}

/* The service that is meant if none is named: the only one, or the only one in split brain. */
static const char *find_service(const json_t *status)
{
	const json_t *services = json_object_get(status, "services");
	const char *found = NULL;

	if (json_array_size(services) == 1)
		return field_text(json_array_get(services, 0), "name");
	json_each(service, services) {
		if (!is_split(service))
			continue;
		if (found)
			return NULL;
		found = field_text(service, "name");
	}
	return found;
}

static void warn(const char *service, const char *node)
{
	output_say(stdout, OUTPUT_BOLD, 0, "%s: the replica on %s would be resynced from its peer.",
		   service, node);
	output_say(stdout, OUTPUT_WARNING, 0,
		   "Nothing is examined or saved. Every mail and every other change that only %s "
		   "has would be destroyed. To save them first, omit --without-saving.",
		   node);
	fputc('\n', stdout);
	fflush(stdout);
}

/* The operator must type words, so that a key pressed by mistake discards nothing. */
static bool confirm_discard(const char *node)
{
	char line[256], wanted[256];

	snprintf(wanted, sizeof(wanted), "discard %s\n", node);
	fputs("To discard these changes, type: discard ", stderr);
	output_text(stderr, OUTPUT_PLAIN, node);
	fputs("\n> ", stderr);
	fflush(stderr);
	return fgets(line, sizeof(line), stdin) && strcmp(line, wanted) == 0;
}

/* With --json, the answer also has "losses". Takes the reference to the answer. */
static enum cli_exit conclude(const struct cli_options *options, json_t *answer, json_t *losses)
{
	json_auto_t *whole = answer;

	json_object_set(whole, "losses", losses);
	return client_conclude(options, whole);
}

static enum cli_exit refuse(const struct cli_options *options, json_t *losses, const char *text)
{
	return conclude(options,
			json_pack("{s:s, s:s, s:s}", "result", "refused", "code", "NOT_CONFIRMED",
				  "text", text),
			losses);
}

static enum cli_exit decide(const struct cli_options *options, const json_t *status,
			    const char *service, const char *seen)
{
	const json_t *reported = field_find_name(json_object_get(status, "services"), service);
	const json_t *node = field_find_name(json_object_get(reported, "nodes"), options->discard);
	json_auto_t *losses =
		json_pack("{s:s, s:O*}", "seen", seen, "storage", json_object_get(node, "storage"));
	enum cli_exit failure = CLI_FAILED;
	json_t *message, *answer;

	if (!options->json)
		warn(service, options->discard);
	if (!options->yes && (options->json || !isatty(STDIN_FILENO)))
		return refuse(options, losses,
			      "nothing was discarded: no terminal for confirmation; add --yes to "
			      "discard the changes");
	if (!options->yes && !confirm_discard(options->discard))
		return refuse(options, losses, "cancelled; nothing was changed");
	message = client_request("recover-split-brain", service, options->discard);
	/* Without "seen" the daemon would answer "done", and discard nothing. */
	json_object_set_new(message, "seen", json_string(seen) ?: json_string("?"));
	answer = client_run(options, message, CLIENT_ACT_MS, &failure);
	return answer ? conclude(options, answer, losses) : failure;
}

enum cli_exit recover_verb(const struct cli_options *options, char **arguments)
{
	json_auto_t *status = NULL, *answer = NULL;
	enum cli_exit failure = CLI_FAILED;
	const char *service;
	json_t *losses;

	if (!options->discard) {
		output_error("recover-split-brain: add --discard NODE, the node whose changes are "
			     "discarded");
		return CLI_USAGE;
	}
	/* cli_main() may have mistaken the value of another option for this one. */
	if (options->save_to || !options->without_saving) {
		output_error("recover-split-brain: give either --save-to or --without-saving");
		return CLI_USAGE;
	}
	status = client_status(options, &failure);
	if (!status)
		return failure;
	service = arguments[1] ? arguments[1] : find_service(status);
	if (!service) {
		output_error("recover-split-brain: specify a service; `zcsmgr status` shows which "
			     "services are in split brain");
		return CLI_USAGE;
	}
	if (options->seen)
		return decide(options, status, service, options->seen);
	/* A daemon of 0.6.0 first tries to examine the replica. */
	answer = client_run(options,
			    client_request("recover-split-brain", service, options->discard),
			    CLIENT_EXAMINE_MS, &failure);
	losses = json_object_get(answer, "losses");
	if (losses)
		return decide(options, status, service, field_text(losses, "seen"));
	return answer ? client_conclude(options, answer) : failure;
}
