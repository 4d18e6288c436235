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
	const json_t *list = json_object_get(losses, "list");
	unsigned mails = (unsigned)field_number(losses, "mails");
	unsigned others = (unsigned)field_number(losses, "others");
	char since[96];

	json_each(mail, list)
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

static void show_written(const json_t *losses, const char *key, const char *replica)
{
	time_t written = (time_t)field_number(losses, key);
	char text[32] = "at an unknown time";
	struct tm local;

	if (written != 0)
		strftime(text, sizeof(text), "at %Y-%m-%d %H:%M:%S", localtime_r(&written, &local));
	output_say(stdout, OUTPUT_PLAIN, 0, "The replica to be %s was last written %s.", replica,
		   text);
}

static void show_last_writes(const json_t *losses, const char *active)
{
	if (!json_object_get(losses, "peer_written"))
		return;
	show_written(losses, "written", "discarded");
	if (*active)
		output_say(stdout, OUTPUT_PLAIN, 0, "The replica to be kept is in use on %s.",
			   active);
	else
		show_written(losses, "peer_written", "kept");
	if (field_number(losses, "peer_written") != 0 &&
	    field_number(losses, "written") > field_number(losses, "peer_written"))
		output_say(stdout, OUTPUT_WARNING, 0,
			   "You are about to discard the replica that was written later.");
	fputc('\n', stdout);
}

static void show(const json_t *losses, const char *node, const json_t *service)
{
	const json_t *storage = json_object_get(losses, "storage");

	output_say(stdout, OUTPUT_BOLD, 0,
		   "%s: the replica on %s (%s, %s) would be resynced from its peer. These changes "
		   "would be lost:",
		   field_text(service, "name"), node, field_text(storage, "disk"),
		   field_text(storage, "role"));
	fputc('\n', stdout);
	if (*field_text(losses, "problem"))
		output_say(stdout, OUTPUT_WARNING, 0, "Cannot list the changes: %s",
			   field_text(losses, "problem"));
	else
		show_files(losses, node);
	fputc('\n', stdout);
	show_last_writes(losses, field_text(service, "holder"));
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

static bool is_rolled_back(const json_t *service)
{
	json_each(why, json_object_get(service, "why"))
		if (field_is(why, "code", "WHY_ROLLED_BACK_CHOICE"))
			return true;
	return false;
}

/* After a rollback, only the replicas themselves show which is newer. So the one to be kept is
   examined, too. The daemon refuses that for a replica that is in use. */
static void examine_peer(const struct cli_options *options, const json_t *service, json_t *losses)
{
	json_each(node, json_object_get(service, "nodes")) {
		json_auto_t *answer = NULL;
		enum cli_exit failure;
		json_t *written;

		if (field_is(node, "name", options->discard))
			continue;
		answer = client_run(options,
				    client_request("recover-split-brain",
						   field_text(service, "name"),
						   field_text(node, "name")),
				    CLIENT_EXAMINE_MS, &failure);
		written = json_object_get(json_object_get(answer, "losses"), "written");
		json_object_set(losses, "peer_written", written ? written : json_null());
	}
}

static enum cli_exit decide(const struct cli_options *options, const json_t *status,
			    const char *service, json_t *losses)
{
	const json_t *reported = field_find_name(json_object_get(status, "services"), service);
	const json_t *nodes = json_object_get(reported, "nodes");
	enum cli_exit failure = CLI_FAILED;
	json_t *message, *answer;

	json_object_set(losses, "storage",
			json_object_get(field_find_name(nodes, options->discard), "storage"));
	if (is_rolled_back(reported))
		examine_peer(options, reported, losses);
	if (!options->json)
		show(losses, options->discard, reported);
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
