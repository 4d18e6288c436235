/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf_agent.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cgroup.h"
#include "clocks.h"
#include "proc.h"
#include "program.h"
#include "redact.h"
#include "text.h"

enum {
	OUTPUT_SIZE = 16384, /* of longer output, only the end is kept */
	LOGGED_LINES = 20,
	METADATA_MS = 8000,
	KILL_MS = 1000, /* for the agent's children to exit after SIGKILL */
	POLL_MS = 10,
};

#define RUN_DIRECTORY "/run/resource-agents" /* where agents keep files until the next boot */
#define REASON	      "ocf-exit-reason:"

/* ---- the environment ------------------------------------------------------------------------ */

struct setup {
	const struct driver_context *context;
	const struct ocf_call *call;
	bool quiet; /* only stdout counts */
};

static int set(const char *name, const char *value)
{
	return setenv(name, value, 1);
}

static int set_number(const char *name, uint32_t number)
{
	char text[16];

	snprintf(text, sizeof(text), "%u", number);
	return set(name, text);
}

static int set_options(const struct ocf_config *ocf)
{
	char name[CONFIG_NAME_SIZE + 16];

	config_each(option, ocf->options) {
		size_t length = strcspn(option, "=");

		snprintf(name, sizeof(name), "OCF_RESKEY_%.*s", (int)length, option);
		if (set(name, option + length + 1) != 0)
			return -1;
	}
	return 0;
}

/* Agents name their files after the instance, and two services may have resources with the same
   name. */
static int set_instance(const struct driver_context *context)
{
	const char *agent = context->resource->ocf.agent, *colon = strchr(agent, ':');
	const char *instance = context->resource->ocf.instance;
	char text[2 * CONFIG_NAME_SIZE];

	snprintf(text, sizeof(text), "%s-%s", context->service->name, context->resource->name);
	if (set("OCF_RESOURCE_INSTANCE", instance[0] ? instance : text) != 0 ||
	    set("OCF_RESOURCE_TYPE", colon + 1) != 0)
		return -1;
	snprintf(text, sizeof(text), "%.*s", (int)(colon - agent), agent);
	return set("OCF_RESOURCE_PROVIDER", text);
}

/* Runs in the child. Nothing of the daemon's own environment is passed on. */
static int prepare(void *data)
{
	const struct setup *setup = data;
	const struct ocf_config *ocf = &setup->context->resource->ocf;
	const char *root = ocf_agent_root();
	char kept[CONFIG_PATH_SIZE];

	snprintf(kept, sizeof(kept), "%s", root); /* clearenv() may invalidate root */
	umask(022);
	if (chdir("/") != 0 || clearenv() != 0)
		return -1;
	if (setup->quiet && dup2(open("/dev/null", O_WRONLY), STDERR_FILENO) < 0)
		return -1;
	return set("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin") ||
	       set("OCF_ROOT", kept) || set("OCF_RA_VERSION_MAJOR", "1") ||
	       set("OCF_RA_VERSION_MINOR", "1") || set("OCF_EXIT_REASON_PREFIX", REASON) ||
	       set_instance(setup->context) || set_options(ocf) ||
	       set_number("OCF_CHECK_LEVEL", ocf->depth) ||
	       /* Pacemaker also sets these, and many agents read them. */
	       set("OCF_RESKEY_CRM_meta_name", setup->call->action) ||
	       set("OCF_RESKEY_CRM_meta_on_node", setup->context->node) ||
	       set_number("OCF_RESKEY_CRM_meta_timeout", setup->call->timeout_ms) ||
	       set_number("OCF_RESKEY_CRM_meta_interval", setup->call->interval_ms) ||
	       set("HA_RSCTMP", RUN_DIRECTORY) ||
	       /* Makes ocf_log omit the timestamp. It writes to stderr, which we read. */
	       set("HA_DATEFMT", " ");
}

/* ---- leftover processes --------------------------------------------------------------------- */

/* Kills the children of this process. Their own children become ours then. */
static bool kill_children(void)
{
	struct proc_facts facts;
	bool any = false;
	int pid;

	while ((pid = waitpid(-1, NULL, WNOHANG)) > 0)
		;
	if (pid < 0)
		return false;
	proc_each(pid) {
		if (!proc_facts(pid, &facts) || facts.parent != getpid())
			continue;
		kill(pid, SIGKILL);
		any = true;
	}
	return any;
}

static void kill_rest(const struct ocf_call *call)
{
	uint64_t end_ms = monotonic_ms() + KILL_MS;
	bool any;

	do {
		any = call->cgroup && cgroup_first(call->cgroup) > 0;
		if (any)
			cgroup_kill(call->cgroup);
		any = kill_children() || any;
		if (any)
			sleep_ms(POLL_MS);
	} while (any && monotonic_ms() < end_ms);
}

/* ---- the agent's output --------------------------------------------------------------------- */

static const char *meaning_of(int code)
{
	switch (code) {
	case PROGRAM_NOT_FOUND:
		return "cannot execute the agent; is its interpreter installed?";
	case PROGRAM_TIMEOUT:
		return "the agent timed out and was killed";
	case PROGRAM_KILLED:
		return "the agent was killed by a signal";
	case PROGRAM_ERROR:
		return "the agent could not be started";
	case OCF_SUCCESS:
		return "done";
	case OCF_WRONG_OPTIONS:
		return "invalid parameter (2)";
	case OCF_UNKNOWN_ACTION:
		return "unimplemented action (3)";
	case OCF_NOT_ALLOWED:
		return "insufficient privileges (4)";
	case OCF_NOT_INSTALLED:
		return "not installed (5)";
	case OCF_NOT_CONFIGURED:
		return "not configured (6)";
	case OCF_NOT_RUNNING:
		return "not running (7)";
	case OCF_PROMOTED:
		return "running, promoted (8)";
	case OCF_FAILED_PROMOTED:
		return "failed, promoted (9)";
	case OCF_DEGRADED:
	case OCF_DEGRADED_PROMOTED:
		return "running, but degraded";
	default:
		return "failed";
	}
}

/* Appends the text after the mark, from each line that has it. Returns whether there is such a
   line. */
static bool add_marked(const char *output, const char *mark, char *message)
{
	const char *before = "";
	size_t before_length = 0;
	bool any = false;

	for (const char *at = output; (at = strstr(at, mark)) != NULL;) {
		char line[OCF_MESSAGE_SIZE];
		size_t length;

		at += strlen(mark);
		at += strspn(at, " ");
		length = strcspn(at, "\n");
		if (length > 0 && !(length == before_length && strncmp(at, before, length) == 0)) {
			text_clean(line, sizeof(line), at, length);
			text_append(message, OCF_MESSAGE_SIZE, "%s%s", any ? "; " : ": ", line);
			any = true;
		}
		before = at;
		before_length = length;
	}
	return any;
}

static void add_last_line(const char *output, char *message)
{
	const char *last = NULL;
	char line[OCF_MESSAGE_SIZE];

	for (const char *at = output; *at; at += strcspn(at, "\n"), at += *at == '\n')
		if (at[strspn(at, " \t\r")] != '\n' && at[strspn(at, " \t\r")] != '\0')
			last = at + strspn(at, " \t\r");
	if (!last)
		return;
	text_clean(line, sizeof(line), last, strcspn(last, "\n"));
	text_append(message, OCF_MESSAGE_SIZE, ": %s", line);
}

static void describe_result(const struct ocf_call *call, int code, const char *output,
			    char *message)
{
	snprintf(message, OCF_MESSAGE_SIZE, "%s: %s", call->action, meaning_of(code));
	if (code > OCF_FAILED_PROMOTED && code < OCF_DEGRADED)
		text_append(message, OCF_MESSAGE_SIZE, " with exit code %d", code);
	if (code != OCF_SUCCESS && !add_marked(output, REASON, message) &&
	    !add_marked(output, "ERROR:", message))
		add_last_line(output, message);
}

/* Returns the beginning of the last LOGGED_LINES lines. */
static const char *last_lines(const char *output)
{
	const char *at = output + strlen(output);

	for (unsigned lines = 0; at > output; at--)
		if (at[-1] == '\n' && ++lines > LOGGED_LINES)
			break;
	return at;
}

/* For the daemon's log, line by line. */
static void log_output(const struct driver_context *context, const struct ocf_call *call,
		       const char *output)
{
	char line[DRIVER_LINE];

	for (const char *at = last_lines(output); *at; at += strcspn(at, "\n"), at += *at == '\n') {
		text_clean(line, sizeof(line), at, strcspn(at, "\n"));
		if (line[strspn(line, " ")])
			fprintf(stderr, "%s %s: %s\n", context->resource->name, call->action,
				line + strspn(line, " "));
	}
}

/* ---- running the agent ---------------------------------------------------------------------- */

static int run(struct setup *setup, char *output, size_t size, char *why, size_t why_size)
{
	char path[OCF_PATH_SIZE];
	const char *argv[] = {path, setup->call->action, NULL};
	const struct program program = {
		.argv = argv,
		.timeout_ms = setup->call->timeout_ms,
		.cgroup = setup->call->cgroup,
		.prepare = prepare,
		.data = setup,
		.output = output,
		.output_size = size,
		.keep_end = !setup->quiet,
	};
	int code;

	output[0] = '\0';
	if (!ocf_agent_find(&setup->context->resource->ocf, path, why, why_size))
		return PROGRAM_NOT_FOUND;
	if (mkdir(RUN_DIRECTORY, 0755) != 0 && errno != EEXIST)
		fprintf(stderr, RUN_DIRECTORY ": %s\n", strerror(errno));
	/* As a subreaper, this process adopts the agent's orphans. It must not adopt the daemons of
	   a start: some servers wait until their parent is process 1. */
	prctl(PR_SET_CHILD_SUBREAPER, !setup->call->lasting);
	code = program_run(&program);
	if (code == PROGRAM_TIMEOUT || !setup->call->lasting)
		kill_rest(setup->call);
	return code;
}

int ocf_agent_run(const struct driver_context *context, const struct ocf_call *call,
		  char message[OCF_MESSAGE_SIZE])
{
	static char output[OUTPUT_SIZE];
	struct setup setup = {.context = context, .call = call};
	char why[OCF_MESSAGE_SIZE] = "";
	int code;

	code = run(&setup, output, sizeof(output), why, sizeof(why));
	if (why[0]) {
		snprintf(message, OCF_MESSAGE_SIZE, "%s", why);
		return code;
	}
	redact_resource(context->resource, output);
	describe_result(call, code, output, message);
	if (code != OCF_SUCCESS || call->interval_ms == 0)
		log_output(context, call, output);
	return code;
}

int ocf_agent_metadata(const struct driver_context *context, char *xml, size_t size)
{
	const struct ocf_call call = {.action = "meta-data", .timeout_ms = METADATA_MS};
	struct setup setup = {.context = context, .call = &call, .quiet = true};
	char why[OCF_MESSAGE_SIZE];

	return run(&setup, xml, size, why, sizeof(why));
}

bool ocf_agent_is_up(int code)
{
	return code == OCF_SUCCESS || code == OCF_PROMOTED || code == OCF_DEGRADED ||
	       code == OCF_DEGRADED_PROMOTED;
}
