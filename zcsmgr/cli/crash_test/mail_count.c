/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mail_count.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "await.h"
#include "client.h"
#include "control.h"
#include "field.h"
#include "output.h"
#include "vips.h"

enum {
	HELPER_FD = STDERR_FILENO + 1,
	ANSWER_MS = 30 * 60 * 1000, /* beyond --timeout; the helper's own deadlines are shorter */
};

/* ---- the helper ----------------------------------------------------------------------------- */

static pid_t helper_pid; /* for the handler of SIGINT; 0: there is none */

static void wait_for_helper(void)
{
	if (helper_pid <= 0)
		return;
	shutdown(HELPER_FD, SHUT_WR);
	waitpid(helper_pid, NULL, 0);
	helper_pid = 0;
}

static bool launch(struct mail_count *count)
{
	int ends[2];

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
		return false;
	helper_pid = fork();
	if (helper_pid == 0) {
		char verb[] = "crash-test", fd[16];
		char *arguments[] = {
			verb,
			fd,
			strdup(count->options->mailbox),
			strdup(count->options->password_file),
			strdup(count->options->imap_user ? count->options->imap_user : ""),
			NULL};

		snprintf(fd, sizeof(fd), "%d", dup(ends[1]));
		_exit((int)setup_program_verb(count->options, arguments));
	}
	close(ends[1]);
	if (helper_pid < 0 || (ends[0] != HELPER_FD && dup3(ends[0], HELPER_FD, O_CLOEXEC) < 0))
		return false;
	if (ends[0] != HELPER_FD)
		close(ends[0]);
	count->helper =
		control_adopt(HELPER_FD, CONTROL_LINE_SIZE, CONTROL_LINE_SIZE, CLIENT_READ_MS);
	return count->helper != NULL;
}

/* Takes the reference to the request. Always returns an answer. */
static json_t *ask(const struct mail_count *count, json_t *request)
{
	json_t *answer = NULL;

	if (request && control_send(count->helper, request) == 0)
		answer =
			control_receive(count->helper, (int)count->options->timeout_ms + ANSWER_MS);
	json_decref(request);
	if (answer)
		return answer;
	if (helper_pid > 0)
		kill(helper_pid, SIGKILL);
	return json_pack("{s:i, s:s, s:s}", "exit", CLI_FAILED, "code", "MAILBOX_UNUSABLE", "text",
			 "the helper for --mailbox has failed; see its error above");
}

static enum cli_exit carry_out(const struct mail_count *count, json_t *request)
{
	json_auto_t *answer = ask(count, request);
	enum cli_exit result = (enum cli_exit)json_integer_value(json_object_get(answer, "exit"));

	if (result == CLI_DONE)
		return result;
	return client_fail(count->options, result, field_text(answer, "code"), "%s",
			   field_text(answer, "text"));
}

/* ---- before the interruption ---------------------------------------------------------------- */

enum cli_exit mail_count_open(struct mail_count *count, const struct cli_options *options)
{
	*count = (struct mail_count){.options = options};
	if (!options->mailbox)
		return CLI_DONE;
	if (!launch(count))
		return client_fail(options, CLI_FAILED, "MAILBOX_UNUSABLE",
				   "cannot start the helper for --mailbox: %s", strerror(errno));
	await_at_interrupt(wait_for_helper);
	client_leave_directory(options, HELPER_FD + 1);
	return carry_out(count, json_pack("{s:s, s:f}", "verb", "open", "timeout_s",
					  (double)options->timeout_ms / 1000));
}

enum cli_exit mail_count_prepare(struct mail_count *count, const json_t *service, bool by_lmtp)
{
	const struct vips vips = vips_of_sites(service);
	json_t *list;

	if (!count->helper)
		return CLI_DONE;
	if (vips.count == 0)
		return client_fail(count->options, CLI_REFUSED, "MAILBOX_UNUSABLE",
				   "%s has no VIP to send mail to; omit --mailbox",
				   field_text(service, "name"));
	if (!count->options->json)
		fprintf(stderr, "Sending one mail, and reading it back.\n");
	list = json_array();
	for (unsigned i = 0; i < vips.count; i++)
		json_array_append_new(list, json_string(vips.of[i]));
	return carry_out(count, json_pack("{s:s, s:o, s:b}", "verb", "prepare", "vips", list,
					  "lmtp", by_lmtp));
}

enum cli_exit mail_count_begin(struct mail_count *count)
{
	count->is_sending = count->helper != NULL;
	return count->helper ? carry_out(count, json_pack("{s:s}", "verb", "start")) : CLI_DONE;
}

void mail_count_resume(struct mail_count *count, char problem[MAIL_COUNT_PROBLEM_SIZE])
{
	json_auto_t *answer =
		count->helper ? ask(count, json_pack("{s:s}", "verb", "start")) : NULL;

	count->is_sending = count->helper != NULL;
	snprintf(problem, MAIL_COUNT_PROBLEM_SIZE, "%s", field_text(answer, "text"));
}

/* ---- after it ------------------------------------------------------------------------------- */

/* The queue can be read only on the active node, and only if it is Postfix's. */
static json_t *build_request(const struct service_config *local)
{
	char program[CONFIG_PATH_SIZE + 32] = "";
	const char *user = "";

	for (unsigned i = 0; local && i < local->resource_count; i++) {
		const struct resource_config *resource = &local->resources[i];

		if (resource->type == RESOURCE_ZIMBRA) {
			snprintf(program, sizeof(program), "%s/common/sbin/postqueue",
				 resource->zimbra.directory);
			user = resource->zimbra.user;
			break;
		}
		if (resource->type == RESOURCE_SYSTEMD &&
		    (strcmp(resource->systemd.unit, "postfix.service") == 0 ||
		     strcmp(resource->systemd.unit, "postfix@-.service") == 0))
			snprintf(program, sizeof(program), "postqueue");
	}
	return json_pack("{s:s, s:s, s:s}", "verb", "count", "postqueue", program, "user", user);
}

static void add_to_total(struct mail_count *count, const json_t *mail)
{
	static const char *const keys[] = {"acknowledged", "lost", "duplicated"};

	if (!count->total)
		count->total = json_object();
	for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++)
		json_object_set_new(count->total, keys[i],
				    json_integer((json_int_t)(field_number(count->total, keys[i]) +
							      field_number(mail, keys[i]))));
}

static void print_mail(const json_t *mail, bool good)
{
	const json_t *queued = json_object_get(mail, "queued");
	char rest[48] = "";

	if (json_integer_value(queued) > 0)
		snprintf(rest, sizeof(rest), ", %.0f still queued", json_number_value(queued));
	output_say(
		stdout, good ? OUTPUT_GOOD : OUTPUT_ERROR, 0,
		"Mail: %.0f acknowledged, %.0f lost%s, %.0f duplicated%s (sent at %.0f a second)",
		field_number(mail, "acknowledged"), field_number(mail, "lost"),
		json_is_null(queued) ? " or still queued" : "", field_number(mail, "duplicated"),
		rest, field_number(mail, "per_second"));
	fputc('\n', stdout);
}

void mail_count_end(struct mail_count *count, const struct service_config *local, json_t *outage,
		    char problem[MAIL_COUNT_PROBLEM_SIZE])
{
	json_auto_t *answer = count->is_sending ? ask(count, build_request(local)) : NULL;
	json_t *mail = json_object_get(answer, "mail");

	count->is_sending = false;
	snprintf(problem, MAIL_COUNT_PROBLEM_SIZE, "%s", field_text(answer, "text"));
	if (!mail)
		return;
	json_object_set(outage, "mail", mail);
	add_to_total(count, mail);
	if (!count->options->json)
		print_mail(mail, !*problem);
}

void mail_count_close(struct mail_count *count)
{
	json_auto_t *end = json_pack("{s:s}", "verb", "end");

	if (count->helper)
		control_send(count->helper, end);
	wait_for_helper();
	control_close(count->helper);
	count->helper = NULL;
	json_decref(count->total);
	count->total = NULL;
}
