/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "durability_server.h"

#include <fcntl.h>
#include <grp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "clocks.h"
#include "data_path.h"
#include "program.h"
#include "text.h"
#include "validate_inputs.h"

enum {
	ANSWER_MS = 10 * 1000,
	RESERVE_MS = 1500, /* of the resource's check, to report a tool that hangs */
	OUTPUT_SIZE = 1024 * 1024,
};

const char *durability_option(const struct durability_server *server, const char *name,
			      const char *otherwise)
{
	const char *value =
		server->unit ? NULL : config_ocf_option(&server->context->resource->ocf, name);

	return value && *value ? value : otherwise;
}

/* Runs in the child. */
static int become(void *data)
{
	const struct passwd *user = data;
	/* Without a controlling terminal, the user cannot type into root's. */
	int terminal = open("/dev/tty", O_RDWR | O_CLOEXEC);

	if (terminal >= 0 && ioctl(terminal, TIOCNOTTY) != 0)
		return -1;
	if (initgroups(user->pw_name, user->pw_gid) != 0 || setgid(user->pw_gid) != 0 ||
	    setuid(user->pw_uid) != 0 || chdir("/") != 0 || clearenv() != 0)
		return -1;
	return setenv("HOME", user->pw_dir, 1) || setenv("PATH", "/usr/local/bin:/usr/bin:/bin", 1);
}

static uint32_t time_to_answer_ms(const struct driver_context *context)
{
	uint64_t from_ms = monotonic_ms() + RESERVE_MS;
	uint64_t left_ms = context->deadline_ms > from_ms ? context->deadline_ms - from_ms : 0;

	return left_ms < ANSWER_MS ? (uint32_t)left_ms : ANSWER_MS;
}

static void report_unanswered(const struct durability_server *server, const char *tool, int code,
			      const char *output, const char *fix)
{
	char cause[240] = "its output is too long";

	while (*output == '#' && strchr(output, '\n')) /* doveconf begins with its version */
		output = strchr(output, '\n') + 1;
	if (code == PROGRAM_TIMEOUT)
		strcpy(cause, "no answer in time");
	else if (code == PROGRAM_NOT_FOUND)
		strcpy(cause, "not installed");
	else if (code != 0 && *output)
		text_clean(cause, sizeof(cause), output, strcspn(output, "\n"));
	else if (code != 0)
		strcpy(cause, "failed without a message");
	driver_report_risk(server->report, FINDING_WARNING, RISK_DURABILITY,
			   "the durability of %s could not be checked. %s: %s. %s", server->title,
			   basename(tool), cause, fix);
}

char *durability_ask(const struct durability_server *server, const struct passwd *user,
		     const char *const *argv, const char *fix)
{
	static char output[OUTPUT_SIZE];
	int code = program_run(&(struct program){
		.argv = argv,
		.timeout_ms = time_to_answer_ms(server->context),
		.prepare = user ? become : NULL,
		.data = (void *)user,
		.output = output,
		.output_size = sizeof(output),
	});

	if (code == 0 && strlen(output) < sizeof(output) - 1)
		return output;
	if (!fix || !server->is_started)
		return NULL;
	validate_inputs_unreadable();
	report_unanswered(server, argv[0], code, output, fix);
	return NULL;
}

bool durability_check_data(const struct durability_server *server, const char *what,
			   const char *path)
{
	return !server->has_disks ||
	       data_path_validate(server->context, server->report, what, path);
}
