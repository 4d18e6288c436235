/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Dovecot and Postfix. Their tools run as root, like the servers that read the same files. */
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "cleanup.h"
#include "data_path.h"
#include "durability_server.h"
#include "proc.h"
#include "text.h"
#include "validate_inputs.h"

/* ---- Dovecot -------------------------------------------------------------------------------- */

/* The file that the agent or the server's command line names; NULL: the default. */
static const char *dovecot_config(const struct durability_server *server, char *words, size_t size)
{
	ssize_t length = server->main_pid ? proc_read(server->main_pid, "cmdline", words, size) : 0;

	for (const char *word = words; word - words < length; word += strlen(word) + 1)
		if (strncmp(word, "-c", 2) == 0 && word + 3 - words < length)
			return word + (word[2] ? 2 : 3);
	return durability_option(server, "config_file", NULL);
}

enum { DOVECOT_FILES = 256 }; /* also ends a loop of includes */

/* Names the patterns of the file's `!include` and `!include_try` lines as inputs, and appends their
   matches to files. A relative pattern starts at the file's directory. */
static void add_includes(const char *path, glob_t *files)
{
	auto_fclose FILE *file = fopen(path, "re");
	char line[PATH_MAX], name[1024], pattern[PATH_MAX];

	while (file && fgets(line, sizeof(line), file)) {
		if (sscanf(line, " !inc%*s %1023s", name) != 1)
			continue;
		snprintf(pattern, sizeof(pattern), "%.*s%s",
			 name[0] == '/' ? 0 : (int)(basename(path) - path), path, name);
		validate_inputs_add("%s", pattern);
		glob(pattern, GLOB_APPEND, NULL, files);
	}
}

/* doveconf does not say which files it has read. */
static void add_dovecot_inputs(const char *config)
{
	glob_t files = {0};

	glob(config, GLOB_NOCHECK, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc && i < DOVECOT_FILES; i++) {
		validate_inputs_add("%s", files.gl_pathv[i]); /* it may be a symbolic link */
		add_includes(files.gl_pathv[i], &files);
	}
	globfree(&files);
}

/* The files are read on a standby, too: they are its own, and apply after a failover. */
void durability_check_dovecot(struct durability_server *server)
{
	char words[PATH_MAX], block[128] = "", *lines;
	const char *config = dovecot_config(server, words, sizeof(words));
	const char *const argv[] = {"doveconf", "-n", config ? "-c" : NULL, config, NULL};
	bool syncs = true;

	add_dovecot_inputs(config ? config : "/etc/dovecot/dovecot.conf");
	lines = durability_ask(server, NULL, argv, "Make `doveconf -n` work");
	if (!lines)
		return;
	while (lines) {
		const char *line = strsep(&lines, "\n");
		size_t length = strlen(line), indent = strspn(line, " ");

		if (indent == 0 && length > 2 && line[length - 1] == '{')
			snprintf(block, sizeof(block), " in `%.100s}`", line);
		if (strcmp(line + indent, "mail_fsync = never") != 0)
			continue;
		syncs = false;
		driver_report_risk(server->report, FINDING_ERROR, RISK_DURABILITY,
				   "Dovecot has mail_fsync = never%s, so a failover can lose "
				   "acknowledged mail. Set `mail_fsync = optimized` there on both "
				   "nodes, and run `doveadm reload` on the active node",
				   indent > 0 ? block : " in its configuration");
	}
	if (syncs)
		driver_report(server->report, FINDING_OK, "Dovecot syncs the mail that it stores");
}

/* ---- Postfix -------------------------------------------------------------------------------- */

#define POSTFIX_SETTINGS                                                                           \
	"queue_directory", "home_mailbox", "mail_spool_directory", "virtual_mailbox_base"

/*
 * Postfix syncs a mail in a Maildir and links it into new/, but syncs no directory. On the queue's
 * file system, the journal keeps that link ahead of the removal of the queue file. Where the
 * mailboxes are depends on lookup tables and users, so every other disk counts, if Postfix delivers
 * by itself.
 */
static void check_directory_syncs(struct durability_server *server, const char *queue_path)
{
	const struct service_config *service = server->context->service;
	struct data_path queue, other;

	if (data_path_find(service, queue_path, &queue) != 0)
		return;
	config_each_resource(resource, service, RESOURCE_FILESYSTEM)
		if (data_path_find(service, resource->filesystem.directory, &other) == 0 &&
		    other.device != queue.device && !other.is_remote && !other.syncs_directories &&
		    !config_has_option(resource->filesystem.options, "ro"))
			driver_report_risk(server->report, FINDING_ERROR, RISK_DURABILITY,
					   "%.150s is not the file system of Postfix's queue, so a "
					   "failover loses mail that Postfix has just delivered to "
					   "a Maildir there. Add `dirsync` to its mount options in "
					   "zcsmgr.conf; that takes effect at the next mount",
					   resource->filesystem.directory);
}

static bool is_setting(const char *line, const char *name)
{
	return strncmp(line, name, strlen(name)) == 0 &&
	       strncmp(line + strlen(name), " = ", 3) == 0;
}

/* A mailbox whose name ends with a slash is a Maildir. Virtual mailboxes are named in a table. */
static bool names_maildir(const char *line)
{
	if (is_setting(line, "home_mailbox") || is_setting(line, "mail_spool_directory"))
		return line[strlen(line) - 1] == '/';
	return is_setting(line, "virtual_mailbox_base") && *text_after(line, " = ");
}

/* Postfix always syncs a queue file before it acknowledges the mail. */
void durability_check_postfix(struct durability_server *server)
{
	const char *config = durability_option(server, "config_dir", NULL);
	const char *at = server->unit ? strchr(server->unit, '@') : NULL;
	char instance[CONFIG_PATH_SIZE] = "-", *lines; /* "-" is the default instance */
	const char *const by_config[] = {"postconf", "-c", config, "-x", POSTFIX_SETTINGS, NULL};
	const char *const by_instance[] = {"postmulti", "-i", instance,		"-x",
					   "postconf",	"-x", POSTFIX_SETTINGS, NULL};
	const char *queue = NULL;
	bool has_maildirs = false;

	if (!server->has_disks)
		return;
	validate_inputs_add("%s/main.cf", config ? config : "/etc/postfix*");
	if (at)
		snprintf(instance, sizeof(instance), "%.*s", (int)(strrchr(at, '.') - at - 1),
			 at + 1);
	lines = durability_ask(server, NULL, config ? by_config : by_instance,
			       "Make `postconf queue_directory` work");
	while (lines) {
		const char *line = strsep(&lines, "\n");

		if (is_setting(line, "queue_directory"))
			queue = text_after(line, " = ");
		has_maildirs = has_maildirs || names_maildir(line);
	}
	if (!queue || !durability_check_data(server, "Postfix's queue", queue))
		return;
	driver_report(server->report, FINDING_OK, "Postfix's queue fails over");
	if (has_maildirs)
		check_directory_syncs(server, queue);
}
