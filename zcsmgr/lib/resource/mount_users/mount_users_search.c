/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "mount_users_search.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/kcmp.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "proc.h"

/* Whether a line of /proc/PID/maps maps a file of the device. */
static bool maps(const char *line, void *device)
{
	unsigned major_number, minor_number;

	return sscanf(line, "%*x-%*x %*4s %*x %x:%x", &major_number, &minor_number) == 2 &&
	       makedev(major_number, minor_number) == *(dev_t *)device;
}

/* Uses cached attributes only, because a dead server would never answer. */
static bool stat_cached(int folder, const char *path, struct statx *file)
{
	return statx(folder, path, AT_STATX_DONT_SYNC | AT_NO_AUTOMOUNT, mount_users_place_mask,
		     file) == 0;
}

static bool leads_to(int folder, const char *path, const struct mount_users_place *place)
{
	struct statx file;

	if (place->mount_count > 0)
		return mount_users_place_has_mount(
			place, mount_users_place_mount_at(AT_FDCWD, folder, path));
	return stat_cached(folder, path, &file) && mount_users_place_has(place, &file);
}

struct mappings {
	const struct mount_users_place *place;
	int process;
	unsigned long inode; /* of the previous mapping: a library has several */
};

/* Whether a line of /proc/PID/maps maps a file through one of the mounts. */
static bool maps_through_mount(const char *line, void *data)
{
	struct mappings *mappings = data;
	unsigned major_number, minor_number;
	unsigned long begin, end, inode;
	char name[64];

	if (sscanf(line, "%lx-%lx %*4s %*x %x:%x %lu", &begin, &end, &major_number, &minor_number,
		   &inode) != 5 ||
	    makedev(major_number, minor_number) != mappings->place->mapped ||
	    inode == mappings->inode)
		return false;
	mappings->inode = inode;
	snprintf(name, sizeof(name), "map_files/%lx-%lx", begin, end);
	return leads_to(mappings->process, name, mappings->place);
}

static bool is_link_to(int folder, const char *name, const char *path)
{
	char target[64];
	ssize_t length = readlinkat(folder, name, target, sizeof(target));

	return length == (ssize_t)strlen(path) && memcmp(target, path, (size_t)length) == 0;
}

static unsigned scan_namespace(struct mount_users_search *search, int folder, const char *path)
{
	static const unsigned ways[] = {
		[MOUNT_USERS_NAMESPACE_FREE] = 0,
		[MOUNT_USERS_NAMESPACE_FREED] = MOUNT_USERS_FREED,
		[MOUNT_USERS_NAMESPACE_HOLDS] = MOUNT_USERS_MOUNT,
	};

	return search->unmounted ? ways[mount_users_namespace(&search->namespaces, folder, path)]
				 : 0;
}

static unsigned scan_file(struct mount_users_search *search, int files, int fd, pid_t pid)
{
	struct statx file;
	char name[16];

	snprintf(name, sizeof(name), "%d", fd);
	if (search->path)
		return is_link_to(files, name, search->path) ? MOUNT_USERS_FILE : 0;
	if (search->at.mount_count > 0 && leads_to(files, name, &search->at))
		return MOUNT_USERS_FILE;
	if (!stat_cached(files, name, &file))
		return 0;
	if (mount_users_place_has(&search->at, &file))
		return MOUNT_USERS_FILE;
	if (S_ISSOCK(file.stx_mode))
		return mount_users_socket_is_bound(&search->sockets, file.stx_ino)
			       ? MOUNT_USERS_SOCKET
		       : mount_users_socket_carries(&search->sockets, file.stx_ino, pid, fd)
			       ? MOUNT_USERS_WAITING
			       : 0;
	if (makedev(file.stx_dev_major, file.stx_dev_minor) == search->namespaces.place)
		return scan_namespace(search, files, name);
	return 0;
}

/* Opens a directory that a process or a thread has in /proc. */
static DIR *open_directory(int folder, const char *name)
{
	int fd = openat(folder, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *directory = fd >= 0 ? fdopendir(fd) : NULL;

	if (!directory && fd >= 0)
		close(fd);
	return directory;
}

static unsigned scan_files(struct mount_users_search *search, int thread, pid_t pid)
{
	DIR *files = open_directory(thread, "fd");
	unsigned found = 0;
	int fd;

	proc_each_in(fd, files)
		found |= scan_file(search, dirfd(files), fd, pid);
	return found;
}

/* Checks what each thread may have separately, though threads usually share it. */
static unsigned scan_directories(struct mount_users_search *search, int thread)
{
	unsigned found = scan_namespace(search, thread, "ns/mnt");

	if (leads_to(thread, "cwd", &search->at))
		found |= MOUNT_USERS_DIRECTORY;
	if (leads_to(thread, "root", &search->at))
		found |= MOUNT_USERS_ROOT;
	return found;
}

static unsigned scan_shared(struct mount_users_search *search, int thread, pid_t pid)
{
	unsigned found = scan_files(search, thread, pid);

	if (leads_to(thread, "exe", &search->at))
		found |= MOUNT_USERS_PROGRAM;
	if (search->at.device != 0 && proc_has_line_at(thread, "maps", maps, &search->at.device))
		found |= MOUNT_USERS_MEMORY;
	return found;
}

/* Whether two threads share a descriptor table, so that a server with a thousand threads is scanned
   once. If kcmp() is denied, reading the descriptors would be denied too. */
static bool shares_files(pid_t one, pid_t other)
{
	long order = one != 0 ? syscall(SYS_kcmp, one, other, KCMP_FILES, 0, 0) : 1;

	return order == 0 || (order < 0 && errno == EPERM);
}

static int open_thread(int folder, pid_t id)
{
	char name[24];

	snprintf(name, sizeof(name), "task/%d", id);
	return openat(folder, name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

/* If the main thread has exited and others are still running, /proc/PID shows nothing. Only the
   directories of the threads do. */
unsigned mount_users_search(struct mount_users_search *search, int folder, pid_t pid)
{
	unsigned found = 0;
	pid_t id, known = 0;

	proc_each_in(id, open_directory(folder, "task")) {
		int thread = open_thread(folder, id);

		if (thread < 0)
			continue;
		found |= scan_directories(search, thread);
		if (!shares_files(known, id)) {
			found |= scan_shared(search, thread, pid);
			known = id;
		}
		close(thread);
	}
	if (search->at.mapped != 0 &&
	    proc_has_line_at(folder, "maps", maps_through_mount,
			     &(struct mappings){.place = &search->at, .process = folder}))
		found |= MOUNT_USERS_MEMORY;
	return found;
}
