/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "durability.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <grp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "clocks.h"
#include "data_path.h"
#include "durability_server.h"
#include "program.h"
#include "text.h"

enum {
	ANSWER_MS = 10 * 1000,
	RESERVE_MS = 1500, /* of the resource's check, to report a tool that hangs */
	OUTPUT_SIZE = 1024 * 1024,
};

static const struct kind {
	const char *title;
	const char *unit, *agent; /* patterns */
	void (*check)(struct durability_server *server);
} kinds[] = {
	{"PostgreSQL", "postgresql?([-@]*).service", "*:pgsql", durability_check_postgresql},
	{"Dovecot", "dovecot.service", "*:dovecot", durability_check_dovecot},
	{"Postfix", "postfix?(@*).service", "*:postfix", durability_check_postfix},
	{"the NFS server", "nfs-server.service", "*:nfsserver", durability_check_nfs_server},
	{"the NFS export", "", "*:exportfs", durability_check_nfs_export},
};

/* ---- for the checks ------------------------------------------------------------------------- */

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
	if (fix && server->is_started)
		report_unanswered(server, argv[0], code, output, fix);
	return NULL;
}

bool durability_check_data(const struct durability_server *server, const char *what,
			   const char *path)
{
	return !server->has_disks ||
	       data_path_validate(server->context, server->report, what, path);
}

/* ---- recognising a server ------------------------------------------------------------------- */

static const struct kind *find_kind(const char *name, bool is_unit)
{
	for (size_t i = 0; i < sizeof(kinds) / sizeof(*kinds); i++)
		if (fnmatch(is_unit ? kinds[i].unit : kinds[i].agent, name, FNM_EXTMATCH) == 0)
			return &kinds[i];
	return NULL;
}

/* A server may also run on a standby, by mistake. Its directories are local there, of course. */
static bool has_disks(const struct service_config *service)
{
	bool any = false;

	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		const struct filesystem_config *config = &resource->filesystem;
		struct data_path found;

		if (config_has_option(config->options, "nofail"))
			continue;
		if (data_path_find(service, config->directory, &found) != 0 ||
		    strcmp(found.mount_point, found.real) != 0)
			return false;
		any = true;
	}
	return any;
}

static void check(const struct kind *kind, struct durability_server *server)
{
	if (!kind)
		return;
	server->title = kind->title;
	server->has_disks = has_disks(server->context->service);
	if (!server->unit)
		server->is_started = server->has_disks;
	kind->check(server);
}

bool durability_knows_unit(const char *unit)
{
	return find_kind(unit, true) != NULL;
}

void durability_validate_unit(const struct driver_context *context, struct driver_report *report,
			      const char *unit, bool is_active, pid_t main_pid)
{
	struct durability_server server = {
		.context = context,
		.report = report,
		.unit = unit,
		.main_pid = main_pid,
		.is_started = is_active,
	};

	check(find_kind(unit, true), &server);
}

void durability_validate_agent(const struct driver_context *context, struct driver_report *report)
{
	struct durability_server server = {.context = context, .report = report};

	check(find_kind(context->resource->ocf.agent, false), &server);
}
