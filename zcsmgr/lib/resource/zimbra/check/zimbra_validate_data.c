/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The script zimbra-check asks Zimbra's servers; this file judges the directories that they name.
 */
#include "zimbra_validate_data.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "data_path.h"
#include "filesystem_dirsync.h"
#include "helper_program.h"
#include "program.h"
#include "zimbra_control.h"
#include "zimbra_networks.h"

enum {
	OUTPUT_SIZE = 64 * 1024,
	MESSAGE_SIZE = 93,
	MISPLACED = 8,	/* directories that are reported */
	ENTRIES = 1000, /* of one directory that are examined; MariaDB has about a hundred */
};

struct survey {
	const struct driver_context *context;
	struct driver_report *report;
	zimbra_visit_fn *visit; /* only the monitor has one */
	const char *root;
	unsigned misplaced_count;
	char misplaced[MISPLACED][PATH_MAX];
};

/* ---- is a directory on the replica? --------------------------------------------------------- */

/* Reports a misplaced directory once, whichever name leads to it or into it. */
static bool is_replicated(struct survey *survey, const char *what, const char *path)
{
	char real[PATH_MAX];

	if (!realpath(path, real))
		snprintf(real, sizeof(real), "%s", path);
	for (unsigned i = 0; i < survey->misplaced_count; i++)
		if (config_lies_in(real, survey->misplaced[i]))
			return false;
	if (survey->misplaced_count == MISPLACED)
		return false;
	if (data_path_validate(survey->context, survey->report, what, path))
		return true;
	memcpy(survey->misplaced[survey->misplaced_count++], real, sizeof(real));
	return false;
}

/* When space runs out, administrators also move a part, such as store/0, and link or mount it. */
static void check_entries(struct survey *survey, const char *what, const char *directory)
{
	DIR *entries = opendir(directory);
	const struct dirent *entry;
	struct stat parent, facts;

	if (!entries)
		return;
	fstat(dirfd(entries), &parent);
	for (unsigned i = 0; i < ENTRIES && (entry = readdir(entries)); i++) {
		char path[PATH_MAX + NAME_MAX + 2], part[160];

		snprintf(path, sizeof(path), "%s/%s", directory, entry->d_name);
		snprintf(part, sizeof(part), "%.80s (%.60s)", what, entry->d_name);
		if (entry->d_name[0] != '.' && lstat(path, &facts) == 0 &&
		    (S_ISLNK(facts.st_mode) || facts.st_dev != parent.st_dev))
			is_replicated(survey, part, path);
	}
	closedir(entries);
}

/* Whether the path begins on the service's file systems, and not with a link of this node. */
static bool is_named_alike_on_all_nodes(const struct survey *survey, const char *path)
{
	return config_is_on_storage(survey->context->service, path) ||
	       config_lies_in(path, survey->root);
}

static bool check_directory(struct survey *survey, const char *what, const char *path)
{
	if (survey->visit)
		survey->visit(survey->report, path, true);
	if (!is_replicated(survey, what, path))
		return false;
	check_entries(survey, what, path);
	if (!is_named_alike_on_all_nodes(survey, path))
		driver_report_risk(
			survey->report, FINDING_ERROR, RISK_LOCAL_DATA,
			"%.100s is reached through a link in %.150s, which is not "
			"replicated. Give Zimbra the link's target instead; for a volume, "
			"with `zmvolume --edit --id ID --path TARGET` as the Zimbra user",
			what, path);
	return true;
}

/* A server lacks the directories of the roles that it does not have. */
static void check_fixed_directories(struct survey *survey)
{
	static const struct {
		const char *name;
		bool has_parts; /* only data is below it; data/ also has tmp, often a tmpfs */
	} directories[] = {
		{"conf", false},	 {"ssl", false},
		{"data", false},	 {"data/ldap/config", false},
		{"data/ldap/mdb", true}, {"data/postfix/spool", true},
		{"db/data", true},	 {"store", true},
		{"index", true},	 {"redolog", false},
	};

	for (unsigned i = 0; i < sizeof(directories) / sizeof(directories[0]); i++) {
		char path[PATH_MAX], what[64];
		struct stat facts;

		snprintf(path, sizeof(path), "%s/%s", survey->root, directories[i].name);
		snprintf(what, sizeof(what), "Zimbra's %s directory", directories[i].name);
		if (survey->visit)
			survey->visit(survey->report, path, directories[i].has_parts);
		if (lstat(path, &facts) == 0 && is_replicated(survey, what, path) &&
		    directories[i].has_parts)
			check_entries(survey, what, path);
	}
}

/* ---- is a blob's name synced? --------------------------------------------------------------- */

static void report_no_dirsync(const struct survey *survey, const char *what,
			      const struct data_path *volume)
{
	bool is_automatic = volume->resource &&
			    filesystem_needs_dirsync(survey->context->service, volume->resource);

	driver_report_risk(
		survey->report, FINDING_ERROR, RISK_DURABILITY,
		"%.100s is on a second file system without `dirsync`, so a failover loses "
		"its newest blobs. %s service, so that %.150s is mounted with that option",
		what,
		is_automatic ? "Move or restart the"
			     : "Add that to its 'options' in zcsmgr.conf, and restart the",
		volume->mount_point);
}

/*
 * mailboxd syncs a blob and links it into the mailbox's directory, but does not sync that
 * directory. It then syncs its redo log. If both are on one file system that has a single journal,
 * this commits the link too.
 */
static void check_directory_syncs(const struct survey *survey, const char *what, const char *path)
{
	const struct service_config *service = survey->context->service;
	struct data_path volume, redo_log;
	char redo_path[PATH_MAX];

	snprintf(redo_path, sizeof(redo_path), "%s/redolog", survey->root);
	if (data_path_find(service, path, &volume) != 0 ||
	    data_path_find(service, redo_path, &redo_log) != 0 || volume.is_remote)
		return;
	if (!config_has_option("ext3,ext4,xfs", volume.fstype))
		driver_report(survey->report, FINDING_WARNING,
			      "%.100s is on %s, where a power failure may lose the newest blobs: "
			      "mailboxd does not sync their directories. Use ext4 or XFS",
			      what, volume.fstype);
	else if (volume.device != redo_log.device && !volume.syncs_directories)
		report_no_dirsync(survey, what, &volume);
}

/* ---- the script's lines --------------------------------------------------------------------- */

/* Before zcsmgrd runs, as during a migration, the administrator has nothing to do. */
static void report_unsynced(const struct survey *survey, const char *text)
{
	char socket[PATH_MAX];

	snprintf(socket, sizeof(socket), "%s/zcsmgr.sock", driver_run_directory);
	if (survey->visit || access(socket, F_OK) == 0)
		driver_report_cause(survey->report, FINDING_ERROR, RISK_DURABILITY, "unsynced",
				    "%s. zcsmgr repairs that by itself, except in maintenance mode",
				    text);
	else
		driver_report(survey->report, FINDING_OK,
			      "zcsmgr repairs this when it starts or adopts Zimbra: %s", text);
}

static void take_line(struct survey *survey, char *line)
{
	static const char *const levels[] = {"ok", "warning", "error"};
	const char *kind = strsep(&line, "\t"), *about = strsep(&line, "\t");
	bool has_blobs = strcmp(kind, "messages") == 0;

	if (!line)
		return;
	for (enum finding level = FINDING_OK; level <= FINDING_ERROR; level++)
		if (strcmp(kind, levels[level]) == 0)
			driver_report_risk(survey->report, level, risk_find(about), "%s", line);
	if (strcmp(kind, "unsynced") == 0)
		report_unsynced(survey, line);
	if (strcmp(kind, "compresses") == 0)
		driver_report_cause(survey->report, FINDING_ERROR, RISK_DURABILITY, "compresses",
				    "%s", line);
	if (strcmp(kind, "networks") == 0)
		zimbra_networks_validate(survey->context->service, line, survey->report);
	if (strcmp(kind, "objects") == 0)
		data_path_report_outside(survey->report, about, line);
	if ((has_blobs || strcmp(kind, "data") == 0) && check_directory(survey, about, line) &&
	    has_blobs)
		check_directory_syncs(survey, about, line);
}

void zimbra_validate_data_lines(const struct driver_context *context, struct driver_report *report,
				char *lines, zimbra_visit_fn *visit)
{
	struct survey survey = {.context = context,
				.report = report,
				.visit = visit,
				.root = context->resource->zimbra.directory};

	check_fixed_directories(&survey);
	while (lines)
		take_line(&survey, strsep(&lines, "\n"));
}

bool zimbra_validate_data_has_tools(const struct zimbra_config *zimbra)
{
	char tools[PATH_MAX];

	snprintf(tools, sizeof(tools), "%s/bin/zmshutil", zimbra->directory);
	return access(tools, F_OK) == 0;
}

/* ---- running the script --------------------------------------------------------------------- */

/* The last line without a tab, which is an error message, after a colon; "" if there is none. */
static void find_message(const char *output, char message[MESSAGE_SIZE])
{
	message[0] = '\0';
	while (*(output += strspn(output, "\n"))) {
		size_t length = strcspn(output, "\n");

		if (!memchr(output, '\t', length))
			snprintf(message, MESSAGE_SIZE, ": %.*s", (int)length, output);
		output += length;
	}
}

void zimbra_validate_data(const struct driver_context *context, struct driver_report *report)
{
	static char output[OUTPUT_SIZE];
	const struct zimbra_config *zimbra = &context->resource->zimbra;
	char script[PATH_MAX], message[MESSAGE_SIZE];
	const char *const argv[] = {script, zimbra->directory, zimbra->user, NULL};
	int code = 0;

	output[0] = '\0';
	helper_program_path("zimbra-check", X_OK, script);
	if (zimbra_validate_data_has_tools(zimbra))
		code = program_read(argv, ZIMBRA_VALIDATE_DATA_MS, output, sizeof(output));
	find_message(output, message);
	zimbra_validate_data_lines(context, report, output, NULL);
	for (enum risk risk = RISK_DURABILITY; code != 0 && risk <= RISK_LOCAL_DATA; risk++)
		driver_report_risk(report, FINDING_WARNING, risk,
				   "Zimbra's %s could not be checked. %.200s %s%s",
				   risk == RISK_DURABILITY ? "durability" : "volumes", script,
				   zimbra_control_ended(code), message);
}
