/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The verb report: collects status, logs and configuration from all nodes for a bug report. */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "all_bytes.h"
#include "client.h"
#include "config_files.h"
#include "config_list.h"
#include "corosync_nodes.h"
#include "output.h"
#include "program.h"
#include "report_parts.h"
#include "ssh.h"

enum { NAME_SIZE = 64, FILE_PATH_SIZE = NAME_SIZE + CONFIG_NAME_SIZE + 32, PACK_MS = 60 * 1000 };

struct report {
	struct cli_options options; /* without --json, for intermediate messages */
	char name[NAME_SIZE];	    /* of the directory, and of the archive */
	struct corosync_node nodes[COROSYNC_NODES];
	unsigned node_count;
	json_t *missing; /* names of nodes that did not answer */
};

/* ---- before ---------------------------------------------------------------------------------- */

/* Without a readable corosync.conf there is this node alone. */
static void find_nodes(struct report *report)
{
	json_auto_t *paths = json_pack("[s]", CONFIG_LIST_COROSYNC);
	json_auto_t *files = config_files_read(paths);
	size_t size;
	char *text = config_files_content(json_array_get(files, 0), &size);
	bool self = false;

	report->node_count = text ? corosync_nodes_parse(text, report->nodes) : 0;
	free(text);
	for (unsigned i = 0; i < report->node_count; i++)
		self = self || report->nodes[i].self;
	if (self)
		return;
	report->nodes[0] = (struct corosync_node){.self = true};
	gethostname(report->nodes[0].name, sizeof(report->nodes[0].name) - 1);
	report->node_count = 1;
}

static void name_report(struct report *report)
{
	time_t now = time(NULL);
	struct tm local = {0};

	localtime_r(&now, &local);
	strftime(report->name, sizeof(report->name), "zcsmgr-report-%Y-%m-%d-%H%M%S", &local);
}

static void show_contents(const struct report *report)
{
	fprintf(stderr, "The report will contain these files from ");
	for (unsigned i = 0; i < report->node_count; i++)
		fprintf(stderr, "%s%s%s", i > 0 ? ", " : "", report->nodes[i].name,
			report->nodes[i].self ? "" : " (by ssh)");
	fputs(":\n", stderr);
	for (const struct report_part *part = report_parts; part->name; part++)
		fprintf(stderr, "  %-14s  %s\n", part->name, part->about);
	fputs("The report contains host names and IP addresses, but no mail. Configuration values "
	      "are redacted\nunless they are known to be harmless. In logs, anything that looks "
	      "like a secret is redacted.\n",
	      stderr);
}

/* ---- gathering ------------------------------------------------------------------------------- */

static int write_part(const struct report *report, const struct corosync_node *node,
		      const char *part, const json_t *answer)
{
	char path[FILE_PATH_SIZE];
	size_t size;
	char *bytes = config_files_content(answer, &size);
	int fd, error;

	snprintf(path, sizeof(path), "%s/%s/%s", report->name, node->name, part);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	error = fd < 0 ? errno : write_all(fd, bytes ? bytes : "", size);
	if (fd >= 0 && close(fd) != 0 && error == 0)
		error = errno;
	free(bytes);
	errno = error;
	return error == 0 ? 0 : -1;
}

/* An older zcsmgr answers without "content". */
static json_t *fetch_part(struct ssh *ssh, const struct corosync_node *node, const char *part)
{
	enum cli_exit failure = CLI_FAILED;
	json_t *answer = node->self ? report_part_make(part)
				    : ssh_ask(ssh, json_pack("{s:s}", "report", part), &failure);

	if (!answer)
		return NULL;
	if (json_object_get(answer, "content"))
		return report_part_redacted(part, answer);
	output_error("%s has an older zcsmgr without `report`; upgrade that node", node->name);
	json_decref(answer);
	return NULL;
}

/* False: a write failed, see errno. A node that does not answer is only noted as missing. */
static bool gather_node(struct report *report, const struct corosync_node *node)
{
	struct ssh *ssh = node->self ? NULL : ssh_open(&report->options, node);
	char folder[FILE_PATH_SIZE];
	bool written;

	snprintf(folder, sizeof(folder), "%s/%s", report->name, node->name);
	written = mkdir(folder, 0700) == 0;
	for (const struct report_part *part = report_parts; written && part->name; part++) {
		json_auto_t *answer = NULL;

		fprintf(stderr, "%s: %s\n", node->name, part->name);
		answer = node->self || ssh ? fetch_part(ssh, node, part->name) : NULL;
		if (!answer) {
			json_array_append_new(report->missing, json_string(node->name));
			break;
		}
		written = write_part(report, node, part->name, answer) == 0;
	}
	ssh_close(ssh);
	return written;
}

static bool gather(struct report *report)
{
	if (mkdir(report->name, 0700) != 0)
		return false;
	for (unsigned i = 0; i < report->node_count; i++)
		if (!gather_node(report, &report->nodes[i]))
			return false;
	return true;
}

/* Replaces the directory by an archive. */
static bool pack(const struct report *report, char *archive, size_t size)
{
	const char *const argv[] = {"tar",    "--create", "--gzip",	"--remove-files",
				    "--file", archive,	  report->name, NULL};
	char output[512];

	snprintf(archive, size, "%s.tar.gz", report->name);
	return program_read(argv, PACK_MS, output, sizeof(output)) == 0;
}

/* ---- the verb -------------------------------------------------------------------------------- */

static enum cli_exit conclude(const struct cli_options *options, const struct report *report,
			      const char *file)
{
	json_auto_t *answer = json_pack("{s:s, s:s, s:s, s:O}", "result", "done", "code", "DONE",
					"file", file, "missing", report->missing);

	json_object_set_new(answer, "text",
			    json_sprintf("wrote %s%s; review it before you send it", file,
					 json_array_size(report->missing) > 0
						 ? " (incomplete: a node did not answer)"
						 : ""));
	return client_conclude(options, answer);
}

static enum cli_exit run(const struct cli_options *options, struct report *report)
{
	char archive[NAME_SIZE + 8];

	find_nodes(report);
	name_report(report);
	show_contents(report);
	if (!options->yes && (options->json || !isatty(STDIN_FILENO)))
		return client_fail(options, CLI_REFUSED, "NOT_CONFIRMED",
				   "nothing was written: no terminal for confirmation; add "
				   "--yes to write the report");
	if (!options->yes) {
		fprintf(stderr, "Write %s.tar.gz to the current directory?", report->name);
		if (!output_agrees())
			return client_fail(options, CLI_REFUSED, "NOT_CONFIRMED",
					   "nothing was written");
	}
	if (!gather(report))
		return client_fail(options, CLI_FAILED, "NOT_WRITTEN",
				   "cannot write the report to %s in the current directory: %s",
				   report->name, strerror(errno));
	if (pack(report, archive, sizeof(archive)))
		return conclude(options, report, archive);
	output_error("tar failed; the report is in the directory %s", report->name);
	return conclude(options, report, report->name);
}

enum cli_exit report_verb(const struct cli_options *options, char **arguments)
{
	struct report report = {.options = *options, .missing = json_array()};
	enum cli_exit result;

	(void)arguments;
	umask(077);
	report.options.json = false;
	if (geteuid() == 0)
		result = run(options, &report);
	else
		result = client_fail(options, CLI_NO_DAEMON, "NOT_PERMITTED",
				     "report must be run as root to read the logs");
	json_decref(report.missing);
	return result;
}
