/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_member.h"

#include <fnmatch.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "zimbra_installed.h"

enum {
	STATUS_SIZE = 2048, /* enough for the first lines of /proc/PID/status */
	OPEN_FILES = 4096,  /* limit of the files examined per process */
	GENERATIONS = 32,   /* limit of the ancestors examined per process */
};

bool zimbra_member_is_in_container(pid_t pid)
{
	struct stat ours, theirs;
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/ns/pid", pid);
	return stat("/proc/self/ns/pid", &ours) == 0 && stat(path, &theirs) == 0 &&
	       ours.st_ino != theirs.st_ino;
}

/* The user is in /proc/PID/status: the owner of /proc/PID may be root if the process has changed
   its user. */
bool zimbra_member_read(pid_t pid, struct zimbra_process *process)
{
	char status[STATUS_SIZE];
	const char *uid;

	*process = (struct zimbra_process){.in_cgroup = false};
	if (!proc_facts(pid, &process->facts))
		return false;
	if (process->facts.is_kernel) /* its user is root; most entries of /proc are such threads */
		return true;
	if (proc_read(pid, "status", status, sizeof(status)) <= 0)
		return false;
	process->database = strncmp(process->facts.name, "mysqld", 6) == 0 ||
			    strncmp(process->facts.name, "mariadbd", 8) == 0;
	uid = strstr(status, "\nUid:");
	return uid && sscanf(uid, " Uid: %u %u", &process->uid, &process->effective_uid) == 2;
}

/* ---- the files that a process uses ---------------------------------------------------------- */

void zimbra_member_find_install(const struct driver_context *context,
				struct zimbra_install *install)
{
	const struct filesystem_config *filesystem = zimbra_installed_filesystem(context);
	const char *directory = context->resource->zimbra.directory;
	const struct passwd *user = getpwnam(context->resource->zimbra.user);

	install->uid = user ? user->pw_uid : (uid_t)-1;
	/* Links in /proc show the real path. */
	if (!realpath(directory, install->path))
		snprintf(install->path, sizeof(install->path), "%s", directory);
	install->hidden = driver_hidden_by_mount(filesystem ? filesystem->directory : directory);
}

static bool is_below(const char *path, const char *directory)
{
	size_t length = strlen(directory);

	return strncmp(path, directory, length) == 0 &&
	       (path[length] == '/' || path[length] == '\0' ||
		strcmp(path + length, " (deleted)") == 0);
}

/* A file that was opened before the file system was mounted has the same path, but is on the hidden
   file system, and does not count. */
static bool link_is_below(const char *path, const struct zimbra_install *install)
{
	char target[PATH_MAX];
	ssize_t length = readlink(path, target, sizeof(target) - 1);
	struct stat facts;

	if (length < 0)
		return false;
	target[length] = '\0';
	return is_below(target, install->path) &&
	       !(install->hidden != 0 && stat(path, &facts) == 0 &&
		 facts.st_dev == install->hidden);
}

/* Whether the file is the master side of a pseudoterminal, as held by tmux or sshd. */
static bool is_terminal(const char *path, const struct zimbra_install *install)
{
	static const char name[] = "/ptmx";
	char target[32];
	ssize_t length = readlink(path, target, sizeof(target));

	(void)install;
	return length >= (ssize_t)sizeof(name) - 1 && length < (ssize_t)sizeof(target) &&
	       memcmp(target + length - (sizeof(name) - 1), name, sizeof(name) - 1) == 0;
}

static bool has_open(pid_t pid, const struct zimbra_install *install,
		     bool (*matches)(const char *path, const struct zimbra_install *install))
{
	unsigned left = OPEN_FILES;
	char path[64];
	int fd;

	proc_each_file(fd, pid) {
		if (left-- == 0)
			break;
		snprintf(path, sizeof(path), "/proc/%d/fd/%d", pid, fd);
		if (matches(path, install))
			return true;
	}
	return false;
}

static bool runs_program_below(pid_t pid, const struct zimbra_install *install)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/exe", pid);
	return link_is_below(path, install);
}

static bool works_below(pid_t pid, const struct zimbra_install *install)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/cwd", pid);
	return link_is_below(path, install) || runs_program_below(pid, install) ||
	       has_open(pid, install, link_is_below);
}

/* Root runs some of Zimbra's scripts. Their program is the host's perl, so they are known by name:
   the command line has the path, but reading it may hang with a process that hangs. */
static bool is_roots_script(const struct zimbra_process *process)
{
	return strcmp(process->facts.name, "zmstat-fd") == 0 ||
	       strcmp(process->facts.name, "amavis-mc") == 0;
}

/* ---- who started a process ------------------------------------------------------------------ */

static bool is_of_user(const struct zimbra_install *install, const struct zimbra_process *process)
{
	return process->uid == install->uid || process->effective_uid == install->uid;
}

/* Whether the process leads a session at a terminal, as a login shell does. */
static bool leads_terminal(const struct proc_facts *facts)
{
	return facts->session == facts->pid && facts->has_terminal;
}

/* Whether the process belongs to another user, or is part of a login of the Zimbra user: a login
   shell, tmux, or the user's systemd instance. */
static bool is_interactive(const struct zimbra_install *install,
			   const struct zimbra_process *process)
{
	const struct proc_facts *facts = &process->facts;

	/* Both Zimbra and people use sudo, so the parent of sudo decides. */
	if (strcmp(facts->name, "sudo") == 0 || is_roots_script(process) ||
	    runs_program_below(facts->pid, install))
		return false;
	return !is_of_user(install, process) || strcmp(facts->name, "systemd") == 0 ||
	       leads_terminal(facts) || has_open(facts->pid, install, is_terminal);
}

/* Whether this process adopts orphans. */
static bool adopts(const struct zimbra_install *install, const struct zimbra_process *process)
{
	return strcmp(process->facts.name, "systemd") == 0 && !is_of_user(install, process);
}

bool zimbra_member_is_control_script(const char *name)
{
	return strcmp(name, "zmcontrol") == 0 || fnmatch("zm*ctl", name, 0) == 0 ||
	       strcmp(name, "ldap") == 0;
}

/* Whether one of Zimbra's own scripts has started the process, and not a person or zcsmgr. */
static bool is_started_by_zimbra(const struct zimbra_install *install,
				 const struct zimbra_process *process)
{
	struct zimbra_process each = *process;
	bool controlled = false;

	for (unsigned i = 0; i < GENERATIONS; i++) {
		pid_t parent = each.facts.parent;

		if (each.facts.pid == getpid() || each.facts.pid == getppid())
			return false;
		controlled = controlled || zimbra_member_is_control_script(each.facts.name);
		if (!controlled && is_interactive(install, &each))
			return false;
		if (parent <= 1) /* 0: it has come into this container from outside */
			return parent == 1 || controlled;
		if (!zimbra_member_read(parent, &each) || adopts(install, &each))
			return true;
	}
	return true;
}

bool zimbra_member_is_server(const struct zimbra_install *install, pid_t pid,
			     struct zimbra_process *process)
{
	/* Too many processes of root have nothing to do with Zimbra. */
	if (install->uid == 0 || install->uid == (uid_t)-1 || !zimbra_member_read(pid, process) ||
	    process->facts.has_ended || process->facts.is_kernel)
		return false;
	return (is_of_user(install, process) || is_roots_script(process)
			? works_below(pid, install)
			: runs_program_below(pid, install)) &&
	       !zimbra_member_is_in_container(pid) && is_started_by_zimbra(install, process);
}
