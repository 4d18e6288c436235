/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zcsmgr-check text|brief|json|host CONFIG SOCKET [NODE]
 * zcsmgr-check --compare <REPORTS or PUBLISHED
 * zcsmgr-check --dangers CONFIG <REQUEST
 * zcsmgr-check --zimbra DIRECTORY
 * zcsmgr-check --query SUBJECT ARGUMENT...
 *
 * The helper program behind `zcsmgr check` and the comparison of the nodes. After a package upgrade
 * the older daemon runs the newer helper until it is restarted, so these arguments must not change.
 */
#include <fcntl.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "check.h"
#include "check_subjects.h"
#include "query.h"
#include "snapshot_runs.h"

/* Messages of libraries and tools must not get into the answer. */
static void silence_errors(void)
{
	int null = open("/dev/null", O_WRONLY | O_CLOEXEC);

	if (null >= 0)
		dup2(null, STDERR_FILENO);
}

static int print_host(const char *config_path, const char *node)
{
	silence_errors();
	return check_tell_host(config_path, node, stdout);
}

static int print_dangers(const char *config_path)
{
	json_auto_t *request = json_loadf(stdin, 0, NULL), *dangers = NULL;

	silence_errors();
	dangers = check_dangers(config_path, request);
	return json_dumpf(dangers, stdout, JSON_COMPACT | JSON_ENSURE_ASCII) == 0 ? 0 : 1;
}

static int print_comparison(void)
{
	json_auto_t *reports = json_loadf(stdin, 0, NULL);
	json_auto_t *findings = json_is_array(reports)
					? check_snapshot_runs_take(reports, SNAPSHOT_RUNS_DIRECTORY)
					: check_reports(reports);

	return reports && json_dumpf(findings, stdout, JSON_COMPACT | JSON_ENSURE_ASCII) == 0 ? 0
											      : 1;
}

static enum check_form find_form(const char *name)
{
	if (strcmp(name, "json") == 0)
		return CHECK_FORM_JSON;
	return strcmp(name, "brief") == 0 ? CHECK_FORM_BRIEF : CHECK_FORM_TEXT;
}

int main(int argc, char **argv)
{
	if (argc == 2 && strcmp(argv[1], "--compare") == 0)
		return print_comparison();
	if (argc == 3 && strcmp(argv[1], "--dangers") == 0)
		return print_dangers(argv[2]);
	if (argc == 3 && strcmp(argv[1], "--zimbra") == 0)
		return check_plain_zimbra(argv[2], stdout);
	if (argc >= 2 && strcmp(argv[1], "--query") == 0)
		return query_run(argc - 2, &argv[2]);
	if (argc != 4 && argc != 5) {
		fputs("zcsmgr-check is a helper program; run `zcsmgr check`\n", stderr);
		return EX_USAGE;
	}
	if (strcmp(argv[1], "host") == 0)
		return print_host(argv[2], argv[4]);
	return check_run(argv[2], argv[4], argv[3], find_form(argv[1]), stdout);
}
