/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Digests of configuration files that are not on the shared disk. Zimbra's installer or an
 * administrator may have changed them on one node only.
 *
 * Corosync does not show which authkey it runs with. So a key that was replaced on both nodes, and
 * not loaded, goes unnoticed.
 */
#include <fcntl.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host_internal.h"
#include "host_same_files.h"

enum {
	FILE_SIZE = 1024 * 1024, /* the rest of a larger file is ignored */
	PATH_SIZE = 256,
};

/* sudo ignores these names, too: they are copies made by editors and packages. */
static bool is_backup(const char *path)
{
	const char *name = strrchr(path, '/') + 1;
	size_t length = strlen(name);

	return strstr(path, "/sudoers.d/") && (strchr(name, '.') || name[length - 1] == '~');
}

/* Adds the file's lines that contain the word, or all if it is NULL. Does not follow a symbolic
   link, because a user could point one to a file that he must not read. */
static void read_file(const struct host *host, const char *path, const char *word,
		      struct host_lines *lines)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW);
	FILE *file = fd >= 0 ? fdopen(fd, "r") : NULL;
	struct stat status;
	size_t size = 0, left = FILE_SIZE;
	char *line = NULL;
	ssize_t length;

	if (file && fstat(fd, &status) == 0 && S_ISREG(status.st_mode))
		while ((length = getline(&line, &size, file)) > 0 && (size_t)length <= left) {
			left -= (size_t)length;
			if (!word || strstr(line, word))
				host_lines_add(lines, &host->key, line);
		}
	free(line);
	if (file)
		fclose(file);
	else if (fd >= 0)
		close(fd);
}

static void read_files(const struct host *host, const char *pattern, const char *word,
		       const char *user, struct host_lines *lines)
{
	const char *place = strstr(pattern, "%s");
	char path[PATH_SIZE];
	glob_t found;

	snprintf(path, sizeof(path), "%.*s%s%s",
		 (int)(place ? place - pattern : (long)strlen(pattern)), pattern, place ? user : "",
		 place ? place + 2 : "");
	if (glob(path, 0, NULL, &found) == 0)
		for (size_t i = 0; i < found.gl_pathc; i++)
			if (!is_backup(found.gl_pathv[i]))
				read_file(host, found.gl_pathv[i], word, lines);
	globfree(&found);
}

/* patterns ends with NULL. "%s" in it stands for the Zimbra user. */
static void add_files(struct host *host, const char *name, const char *const *patterns,
		      const char *word, const char *user)
{
	char text[HOST_DIGEST_SIZE];
	struct host_lines lines = {0};

	for (; *patterns; patterns++)
		read_files(host, *patterns, word, user, &lines);
	host_lines_write(&lines, text);
	host_add(host, "file", name, text);
}

static void add_zimbra(struct host *host, const char *user)
{
	static const char *const sudoers[] = {"/etc/sudoers", "/etc/sudoers.d/*", NULL};
	static const char *const limits[] = {"/etc/security/limits.conf",
					     "/etc/security/limits.d/*.conf", NULL};
	static const char *const log[] = {"/etc/rsyslog.conf", "/etc/rsyslog.d/*.conf",
					  "/etc/syslog.conf", NULL};
	static const char *const rotation[] = {"/etc/logrotate.d/zimbra", NULL};
	static const char *const crontab[] = {"/var/spool/cron/crontabs/%s", "/var/spool/cron/%s",
					      "/var/spool/cron/tabs/%s", NULL};

	add_files(host, "sudoers", sudoers, user, user);
	add_files(host, "limits", limits, user, user);
	add_files(host, "syslog", log, "zimbra", user);
	add_files(host, "logrotate", rotation, NULL, user);
	/* A crontab may contain passwords, which could be guessed from a digest without a key. */
	if (host->key.secret)
		add_files(host, "crontab", crontab, NULL, user);
}

static void add_same_files(struct host *host, const struct service_config *service)
{
	config_each(pattern, service->same_files) {
		struct host_same_files found = host_same_files_read(&host->key, pattern);
		char digest[HOST_DIGEST_SIZE];

		host_lines_write(&found.files, digest);
		host_add(host, "same", pattern, digest);
	}
}

void host_files(struct host *host)
{
	static const char *const corosync[] = {"/etc/corosync/corosync.conf", NULL};
	const struct resource_config *zimbra = host_find(host, RESOURCE_ZIMBRA);
	char digest[HOST_DIGEST_SIZE];

	add_files(host, "corosync.conf", corosync, NULL, "");
	/* The digest covers the file's meaning, not its layout. It needs a key, because the file
	   contains the passwords of the fence devices. */
	if (host->key.secret) {
		snprintf(digest, sizeof(digest), "%016llx",
			 (unsigned long long)host_digest(&host->key, host->config->digest,
							 sizeof(host->config->digest)));
		host_add(host, "file", "zcsmgr.conf", digest);
	}
	/* With different keys all digests differ, so the keys themselves are compared first. */
	snprintf(digest, sizeof(digest), "%016llx",
		 (unsigned long long)host_digest(&host->key, "", 0));
	host_add(host, "file", "authkey", host->key.secret ? digest : "");
	if (zimbra)
		add_zimbra(host, zimbra->zimbra.user);
	for (unsigned i = 0; i < host->config->service_count; i++)
		if (config_has_node(&host->config->services[i], host->node))
			add_same_files(host, &host->config->services[i]);
}
