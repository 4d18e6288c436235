/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <regex.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "drbd.h"
#include "drbd_options.h"
#include "drbd_validate.h"
#include "helper_program.h"
#include "proc.h"
#include "program.h"

enum {
	HANDLER_SIZE = 256,
	EXIT_NO_RESOURCE = 1, /* exit code of `zcsmgr drbd-fence-peer` without a resource */
};

/* The path that the DRBD configuration should name: in the build folder, or as installed. */
static void find_program(char *path, size_t size)
{
	program_beside("zcsmgr", path, size);
	if (access(path, X_OK) != 0)
		snprintf(path, size, ZCSMGR_SBIN_DIR "/zcsmgr");
}

/* Whether a handler runs `zcsmgr drbd-fence-peer` and nothing else. The program may be in any
   directory, and `--socket PATH` may come before the verb. */
static bool is_ours(const char *handler)
{
	static const char ours[] = "^([[:alnum:]/._+-]*/)?zcsmgr( --socket [[:alnum:]/._+-]*)? "
				   "drbd-fence-peer$";
	regex_t pattern;
	bool matches;

	if (regcomp(&pattern, ours, REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	matches = regexec(&pattern, handler, 0, NULL, 0) == 0;
	regfree(&pattern);
	return matches;
}

/*
 * Runs the handler as the kernel and drbdadm would, but without a resource name, so that it does
 * not contact the daemon. Any exit code but 1 is wrong: DRBD would read 3 as "peer is
 * Inconsistent". Returns the exit code, or PROGRAM_*.
 */
static int run(const char *handler, char *why, size_t size)
{
	const char *const argv[] = {"env",
				    "-i",
				    "HOME=/",
				    "TERM=linux",
				    "PATH=/sbin:/usr/sbin:/bin:/usr/bin",
				    "DRBD_RESOURCE=",
				    "sh",
				    "-c",
				    handler,
				    NULL};
	char output[HANDLER_SIZE];
	int code = program_read(argv, DRBD_QUERY_MS, output, sizeof(output));

	output[strcspn(output, "\r\n")] = '\0';
	if (code >= 0)
		snprintf(why, size, "exit code %d%s%.160s", code, output[0] ? ": " : "", output);
	else
		snprintf(why, size, "%.160s",
			 output[0] ? output : "it hung, was killed, or did not start");
	return code;
}

/* Reads the handler's command line, without the quotes. */
static void read_handler(const char *dump, char handler[HANDLER_SIZE])
{
	char value[HANDLER_SIZE];
	size_t length;

	drbd_option(dump, "handlers", "fence-peer", 0, value, sizeof(value));
	length = strlen(value);
	if (length > 1 && value[0] == '"' && value[length - 1] == '"')
		snprintf(handler, HANDLER_SIZE, "%.*s", (int)length - 2, value + 1);
	else
		snprintf(handler, HANDLER_SIZE, "%s", value);
}

static bool has_helper(char helper[HANDLER_SIZE])
{
	return !proc_kernel_line(helper, HANDLER_SIZE, DRBD_USERMODE_HELPER) ||
	       access(helper, X_OK) == 0;
}

/* How much of the handler may be shown. Its arguments may be secrets, and so may the value of a
   leading variable assignment. */
static int program_length(const char *handler)
{
	size_t length = strcspn(handler, " \t=;");

	return (int)(length < 128 ? length : 128);
}

void drbd_validate_handler_program(const char *dump, char *program, size_t size)
{
	char handler[HANDLER_SIZE];

	read_handler(dump, handler);
	snprintf(program, size, "%.*s", program_length(handler), handler);
}

bool drbd_validate_handler(const char *dump, char problem[DRBD_PROBLEM_SIZE])
{
	char handler[HANDLER_SIZE], program[HANDLER_SIZE], why[HANDLER_SIZE];
	int code = EXIT_NO_RESOURCE;

	find_program(program, sizeof(program));
	read_handler(dump, handler);
	if (is_ours(handler))
		code = run(handler, why, sizeof(why));
	if (!*handler)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "no fence-peer handler is configured; add `handlers { fence-peer \"%s "
			 "drbd-fence-peer\"; }`",
			 program);
	else if (!is_ours(handler))
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "the fence-peer handler is %.*s, not zcsmgr's; replace it with \"%s "
			 "drbd-fence-peer\"",
			 program_length(handler), handler, program);
	else if (code != EXIT_NO_RESOURCE)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "the fence-peer handler %.128s does not work (%s), so every failover will "
			 "fail; replace it with \"%s drbd-fence-peer\"",
			 handler, why, program);
	else if (!has_helper(why))
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "the DRBD module cannot call handlers: its parameter usermode_helper is "
			 "'%s'; remove the parameter from /etc/modprobe.d, and run `echo "
			 "/sbin/drbdadm >/sys/module/drbd/parameters/usermode_helper`",
			 why);
	return code >= 0;
}
