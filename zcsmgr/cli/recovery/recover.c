/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The verb recover-split-brain: first shows what would be lost. The request identifies the state of
 * the replicas that was shown, so that the daemon refuses it if they have changed since.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli.h"
#include "client.h"
#include "describe.h"
#include "field.h"
#include "output.h"

static bool is_split(const json_t *service)
{
	const json_t *node;
	size_t i;

	json_array_foreach(json_object_get(service, "nodes"), i, node)
		if (field_true(json_object_get(node, "storage"), "split_brain"))
			return true;
	return false;
}

/* The service that is meant if none is named: the only one, or the only one in split brain. */
static const char *find_service(const json_t *status)
{
	const json_t *services = json_object_get(status, "services"), *service;
	const char *found = NULL;
	size_t i;

	if (json_array_size(services) == 1)
		return field_text(json_array_get(services, 0), "name");
	json_array_foreach(services, i, service) {
		if (!is_split(service))
			continue;
		if (found)
			return NULL;
		found = field_text(service, "name");
	}
	return found;
}

/* ---- what would be lost --------------------------------------------------------------------- */

static void show_mail(const json_t *mail)
{
	fprintf(stdout, "  ");
	output_text(stdout, OUTPUT_PLAIN, field_text(mail, "date"));
	fprintf(stdout, "  ");
	output_text(stdout, OUTPUT_PLAIN, field_text(mail, "from"));
	fprintf(stdout, "\n    ");
	output_text(stdout, OUTPUT_BOLD, field_text(mail, "subject"));
	fprintf(stdout, "\n    ");
	output_text(stdout, OUTPUT_PLAIN, field_text(mail, "path"));
	fputc('\n', stdout);
}

static void describe_since(const json_t *losses, char *text, size_t size)
{
	time_t since = (time_t)field_number(losses, "since");
	struct tm local;

	if (since == 0)
		snprintf(text, size,
			 "exist on that replica. The time of the split is unknown, so check the "
			 "newest");
	else
		strftime(text, size, "were written to that replica since %Y-%m-%d %H:%M:%S",
			 localtime_r(&since, &local));
}

static void show_files(const json_t *losses, const char *node)
{
	const json_t *list = json_object_get(losses, "list"), *mail;
	unsigned mails = (unsigned)field_number(losses, "mails");
	unsigned others = (unsigned)field_number(losses, "others");
	char since[96];
	size_t i;

	json_array_foreach(list, i, mail)
		show_mail(mail);
	if (json_array_size(list) < mails)
		printf("  ... and %u more\n", mails - (unsigned)json_array_size(list));
	describe_since(losses, since, sizeof(since));
	output_say(stdout, OUTPUT_BOLD, 0, "%s%u mail%s and %u other file%s %s.%s",
		   field_true(losses, "all") ? "" : "At least ", mails, mails == 1 ? "" : "s",
		   others, others == 1 ? "" : "s", since,
		   field_true(losses, "all") ? ""
					     : " The search timed out, so the list is incomplete.");
	if (*field_text(losses, "remark"))
		output_say(stdout, OUTPUT_WARNING, 0, "%s", field_text(losses, "remark"));
	if (*field_text(losses, "file"))
		output_say(stdout, OUTPUT_PLAIN, 0, "The full list is in %s on %s.",
			   field_text(losses, "file"), node);
}

static void show(const json_t *losses, const char *node, const char *service)
{
	const json_t *storage = json_object_get(losses, "storage");

	output_say(stdout, OUTPUT_BOLD, 0,
		   "%s: the replica on %s (%s, %s) would be resynced from its peer. These changes "
		   "would be lost:",
		   service, node, field_text(storage, "disk"), field_text(storage, "role"));
	fputc('\n', stdout);
	if (*field_text(losses, "problem"))
		output_say(stdout, OUTPUT_WARNING, 0, "Cannot list the changes: %s",
			   field_text(losses, "problem"));
	else
		show_files(losses, node);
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

/* ---- the verb ------------------------------------------------------------------------------- */

/* With --json, the answer also has what would be lost. Takes the reference to the answer. */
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
			    const char *service, json_t *losses)
{
	const json_t *nodes = json_object_get(
		field_find_name(json_object_get(status, "services"), service), "nodes");
	enum cli_exit failure = CLI_FAILED;
	json_t *message, *answer;

	json_object_set(losses, "storage",
			json_object_get(field_find_name(nodes, options->discard), "storage"));
	if (!options->json)
		show(losses, options->discard, service);
	if (!options->yes && (options->json || !isatty(STDIN_FILENO)))
		return refuse(options, losses,
			      "nothing was discarded: no terminal for confirmation; add --yes to "
			      "discard the listed changes");
	if (!options->yes && !confirm_discard(options->discard))
		return refuse(options, losses, "cancelled; nothing was changed");
	message = client_request("recover-split-brain", service, options->discard);
	json_object_set(message, "seen", json_object_get(losses, "seen"));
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
			     "discarded; the command first shows what would be lost");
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
	answer = client_run(options,
			    client_request("recover-split-brain", service, options->discard),
			    CLIENT_EXAMINE_MS, &failure);
	losses = json_object_get(answer, "losses");
	if (losses)
		return decide(options, status, service, losses);
	return answer ? client_conclude(options, answer) : failure;
}
