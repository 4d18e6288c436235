/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_process.h"

#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "cleanup.h"

static const char search_name[] = "zcsmgr-search";

/* ---- parsing -------------------------------------------------------------------------------- */

/* The four numbers are the real, effective, saved and file system's user id. */
bool mount_users_process_parse_user(const char *line, void *data)
{
	struct mount_users_process *process = data;
	unsigned ids[4];

	if (sscanf(line, "Uid: %u %u %u %u", &ids[0], &ids[1], &ids[2], &ids[3]) != 4)
		return false;
	process->user = ids[0];
	process->root = (ids[0] | ids[1] | ids[2] | ids[3]) == 0;
	return true;
}

/*
 * Cgroups are named after units: "/system.slice/fail2ban.service". What follows a scope is a login
 * or a container, with services that the host's systemctl does not know.
 */
bool mount_users_process_parse_service(const char *line, void *data)
{
	static const char ending[] = ".service";
	const char *part = strchr(line, '/');
	char *service = data;

	if (!part || strstr(line, "/user.slice/"))
		return false;
	while (*part == '/') {
		size_t length = strcspn(++part, "/\n");

		if (memmem(part, length, ".scope", strlen(".scope")))
			return false;
		if (length > strlen(ending) && length < MOUNT_USERS_SERVICE_SIZE &&
		    strncmp(part + length - strlen(ending), ending, strlen(ending)) == 0) {
			memcpy(service, part, length);
			service[length] = '\0';
			return true;
		}
		part += length;
	}
	return false;
}

/* ---- reading -------------------------------------------------------------------------------- */

static void read_service(int folder, char service[MOUNT_USERS_SERVICE_SIZE])
{
	service[0] = '\0';
	proc_has_line_at(folder, "cgroup", mount_users_process_parse_service, service);
}

void mount_users_process_identify(int folder, struct mount_users_process *process)
{
	char ours[MOUNT_USERS_SERVICE_SIZE];

	proc_has_line_at(folder, "status", mount_users_process_parse_user, process);
	read_service(folder, process->service);
	folder = open("/proc/self", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	read_service(folder, ours);
	close(folder);
	/* A process of our own systemd service was started by zcsmgr, and needs no manual
	   restart. */
	if (strcmp(process->service, ours) == 0)
		process->service[0] = '\0';
}

void mount_users_process_family(struct mount_users_family *family)
{
	struct proc_facts facts = {.parent = getpid()};

	family->count = 0;
	while (family->count < MOUNT_USERS_FAMILY && facts.parent > 0) {
		family->pids[family->count++] = facts.parent;
		if (!proc_facts(facts.parent, &facts))
			return;
	}
}

/* ---- protecting and describing -------------------------------------------------------------- */

void mount_users_process_mark_search(void)
{
	prctl(PR_SET_NAME, search_name);
}

bool mount_users_process_spared(const struct mount_users_process *process,
				const struct mount_users_family *family)
{
	if (process->facts.pid <= 1 || process->facts.is_kernel)
		return true;
	/* Without corosync this node would be fenced, and helpers such as corosync-qdevice provide
	   a vote. Only root's count, because any user may give a program that name. */
	if (process->root && strncmp(process->facts.name, "corosync", strlen("corosync")) == 0)
		return true;
	if (process->root && strcmp(process->facts.name, search_name) == 0)
		return true;
	for (unsigned i = 0; i < family->count; i++)
		if (family->pids[i] == process->facts.pid)
			return true;
	return false;
}

/* Reads only /etc/passwd: getpwuid() may query an LDAP server, such as Zimbra's, which has just
   been stopped. */
static void name_user(uid_t user, char *name, size_t size)
{
	auto_fclose FILE *file = fopen("/etc/passwd", "re");
	const struct passwd *entry = NULL;

	while (file && (entry = fgetpwent(file)) && entry->pw_uid != user)
		;
	if (entry)
		snprintf(name, size, "%s", entry->pw_name);
	else
		snprintf(name, size, "user %u", user);
}

void mount_users_process_describe(const struct mount_users_process *process, char *text,
				  size_t size)
{
	char user[33];

	name_user(process->user, user, sizeof(user));
	snprintf(text, size, "%s (%d, %s%s%s)", process->facts.name, process->facts.pid, user,
		 process->service[0] ? ", " : "", process->service);
}
