/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The ids of Zimbra's users and groups, and of users whose home is on the shared disk. File
   ownership there is stored as ids, not as names. */
#include <grp.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "host_internal.h"
#include "text.h"

enum { GROUPS = 32, SHARED_DISK_USERS = 64 };

static int compare_names(const void *a, const void *b)
{
	return strcmp(a, b);
}

/* Sorted by name, to have the same order on every node. */
static void add_groups(struct host *host, const struct passwd *user)
{
	char names[GROUPS][64], list[HOST_VALUE_SIZE] = "";
	gid_t ids[GROUPS];
	int count = GROUPS;
	size_t found = 0;

	if (getgrouplist(user->pw_name, user->pw_gid, ids, &count) < 0)
		return;
	for (int i = 0; i < count; i++) {
		const struct group *group = getgrgid(ids[i]);

		if (group)
			snprintf(names[found++], sizeof(names[0]), "%s", group->gr_name);
	}
	qsort(names, found, sizeof(names[0]), compare_names);
	for (size_t i = 0; i < found; i++)
		text_join(list, sizeof(list), ", ", "%s", names[i]);
	host_add(host, "groups", user->pw_name, list);
	host_add(host, "member", "postfix",
		 bsearch("postfix", names, found, sizeof(names[0]), compare_names) ? user->pw_name
										   : "");
}

static void add_user(struct host *host, const char *name, bool with_groups)
{
	const struct passwd *user = getpwnam(name);
	char ids[32] = "";

	if (user)
		snprintf(ids, sizeof(ids), "%u:%u", user->pw_uid, user->pw_gid);
	host_add(host, "user", name, ids);
	if (user && with_groups)
		add_groups(host, user);
}

static void add_group(struct host *host, const char *name)
{
	const struct group *group = getgrnam(name);
	char id[16] = "";

	if (group)
		snprintf(id, sizeof(id), "%u", group->gr_gid);
	host_add(host, "group", name, id);
}

static void add_zimbra(struct host *host)
{
	const struct resource_config *zimbra = host_find(host, RESOURCE_ZIMBRA);

	if (!zimbra)
		return;
	add_user(host, zimbra->zimbra.user, true);
	add_user(host, "postfix", false);
	add_group(host, "postfix");
	add_group(host, "postdrop");
}

static bool is_on_shared_disk(const struct host *host, const char *home)
{
	for (unsigned i = 0; i < host->config->service_count; i++)
		if (config_is_on_storage(&host->config->services[i], home))
			return true;
	return false;
}

/* Such as postgres, and users with a mailbox. Looks only in /etc/passwd: a directory server may be
   the service itself. */
static void add_shared_disk_users(struct host *host)
{
	FILE *file = fopen("/etc/passwd", "re");
	const struct passwd *user;
	unsigned found = 0;
	char ids[32];

	while (file && (user = fgetpwent(file)) != NULL) {
		if (!is_on_shared_disk(host, user->pw_dir) || ++found > SHARED_DISK_USERS)
			continue;
		snprintf(ids, sizeof(ids), "%u:%u", user->pw_uid, user->pw_gid);
		host_add(host, "user", user->pw_name, ids);
	}
	if (file)
		fclose(file);
	if (found <= SHARED_DISK_USERS)
		host_add(host, "all", "users", "yes");
}

void host_users(struct host *host)
{
	add_zimbra(host);
	add_shared_disk_users(host);
}
