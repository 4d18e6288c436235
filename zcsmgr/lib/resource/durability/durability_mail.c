/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Dovecot and Postfix. Their tools run as root, like the servers that read the same files. */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "durability_server.h"
#include "proc.h"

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

/* The files are read on a standby, too: they are its own, and apply after a failover. */
void durability_check_dovecot(struct durability_server *server)
{
	char words[PATH_MAX], block[128] = "", *lines;
	const char *config = dovecot_config(server, words, sizeof(words));
	const char *const argv[] = {"doveconf", "-n", config ? "-c" : NULL, config, NULL};
	bool syncs = true;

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

/* Postfix always syncs a queue file before it acknowledges the mail. */
void durability_check_postfix(struct durability_server *server)
{
	static const char name[] = "queue_directory", prefix[] = "queue_directory = ";
	const char *config = durability_option(server, "config_dir", NULL);
	const char *at = server->unit ? strchr(server->unit, '@') : NULL;
	char instance[CONFIG_PATH_SIZE] = "-", *lines; /* "-" is the default instance */
	const char *const by_config[] = {"postconf", "-c", config, "-x", name, NULL};
	const char *const by_instance[] = {"postmulti", "-i", instance, "-x",
					   "postconf",	"-x", name,	NULL};

	if (!server->has_disks)
		return;
	if (at)
		snprintf(instance, sizeof(instance), "%.*s", (int)(strrchr(at, '.') - at - 1),
			 at + 1);
	lines = durability_ask(server, NULL, config ? by_config : by_instance,
			       "Make `postconf queue_directory` work");
	while (lines) {
		const char *line = strsep(&lines, "\n");

		if (strncmp(line, prefix, strlen(prefix)) == 0 &&
		    durability_check_data(server, "Postfix's queue", line + strlen(prefix)))
			driver_report(server->report, FINDING_OK, "Postfix's queue fails over");
	}
}
