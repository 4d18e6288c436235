/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_file_sync.h"

#include "user_file.h"
#include "zimbra_localconfig.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/inotify.h>
#include <unistd.h>

/* A server lacks the folders of the roles that it does not have. */
static const char *const folders[ZIMBRA_SYNCED_FOLDERS] = {
	"conf",
	"conf/ca",
	"ssl/zimbra/ca",
	"ssl/zimbra/server",
	"ssl/zimbra/commercial",
	"mailboxd/etc",
	"data/ldap/config",
	"data/ldap/config/cn=config",
	"data/ldap/config/cn=config/olcDatabase={2}mdb",
};

static void sync_file(const struct zimbra_config *zimbra, unsigned folder, const char *name)
{
	char path[PATH_MAX];
	int fd;

	snprintf(path, sizeof(path), "%s/%s/%s", zimbra->directory, folders[folder], name);
	fd = user_file_open(path, O_RDONLY);
	if (fd < 0)
		return; /* it has been renamed or removed meanwhile */
	if (fsync(fd) != 0)
		fprintf(stderr, "cannot sync %s: %s\n", path, strerror(errno));
	close(fd);
	if (folder == 0 && strcmp(name, ZIMBRA_LOCALCONFIG) == 0)
		zimbra_localconfig_keep_copy(zimbra);
}

void zimbra_file_sync_open(struct zimbra_file_sync *sync, const struct zimbra_config *zimbra)
{
	sync->zimbra = zimbra;
	sync->fd = inotify_init1(IN_CLOEXEC | IN_NONBLOCK);
	if (sync->fd < 0)
		fprintf(stderr, "cannot watch Zimbra's configuration files: %s\n", strerror(errno));
	for (unsigned i = 0; sync->fd >= 0 && i < ZIMBRA_SYNCED_FOLDERS; i++) {
		char path[PATH_MAX];

		snprintf(path, sizeof(path), "%s/%s", zimbra->directory, folders[i]);
		sync->watches[i] = inotify_add_watch(sync->fd, path,
						     IN_CLOSE_WRITE | IN_MOVED_TO | IN_ONLYDIR);
	}
	sync_file(zimbra, 0, ZIMBRA_LOCALCONFIG);
}

void zimbra_file_sync_changed(const struct zimbra_file_sync *sync)
{
	_Alignas(struct inotify_event) char events[4096];
	ssize_t size = read(sync->fd, events, sizeof(events));

	for (ssize_t at = 0; at < size;) {
		const struct inotify_event *event = (const struct inotify_event *)&events[at];

		for (unsigned i = 0; i < ZIMBRA_SYNCED_FOLDERS; i++)
			if (event->len > 0 && event->wd == sync->watches[i])
				sync_file(sync->zimbra, i, event->name);
		at += (ssize_t)(sizeof(*event) + event->len);
	}
}
