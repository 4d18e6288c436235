/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lock.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config.h"

static void get_path(const char *run_directory, char path[CONFIG_PATH_SIZE])
{
	snprintf(path, CONFIG_PATH_SIZE, "%s/zcsmgr.pid", run_directory);
}

/* Read from the file: F_GETLK reports no pid if the owner is in another pid namespace. */
static pid_t owner(int fd)
{
	char text[16] = "";

	return pread(fd, text, sizeof(text) - 1, 0) > 0 ? (pid_t)strtol(text, NULL, 10) : 0;
}

static int write_pid(int fd)
{
	char text[16];
	int size = snprintf(text, sizeof(text), "%d\n", (int)getpid());

	if (ftruncate(fd, 0) != 0 || pwrite(fd, text, (size_t)size, 0) != size)
		return -1;
	return 0;
}

/* A daemon that ends removes the file before it releases the lock. So the file that was locked
   just now may have been removed already. */
static bool is_still_there(int fd, const char *path)
{
	struct stat ours, named;

	return fstat(fd, &ours) == 0 && lstat(path, &named) == 0 && ours.st_ino == named.st_ino &&
	       ours.st_dev == named.st_dev;
}

/* 0, or -1 with errno. EWOULDBLOCK: another daemon has the lock. ESTALE: the file was removed
   meanwhile, try again. */
static int lock_file(int fd, const char *path)
{
	struct flock lock = {.l_type = F_WRLCK, .l_whence = SEEK_SET};

	if (fcntl(fd, F_SETLK, &lock) != 0) {
		errno = errno == EACCES || errno == EAGAIN ? EWOULDBLOCK : errno;
		return -1;
	}
	if (is_still_there(fd, path))
		return write_pid(fd);
	errno = ESTALE;
	return -1;
}

/*
 * The lock belongs to the process (fcntl), not to the open file (flock). Children would inherit a
 * lock of the open file, and one that cannot be killed would keep the next daemon from starting.
 * But the process loses its lock as soon as it closes any descriptor of the file, so nothing else
 * here may open it.
 */
int lock_take(const char *run_directory, pid_t *other)
{
	char path[CONFIG_PATH_SIZE];
	int fd, error;

	get_path(run_directory, path);
	do {
		fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
		if (fd < 0)
			return -1;
		if (lock_file(fd, path) == 0)
			return fd;
		error = errno;
		if (error == EWOULDBLOCK)
			*other = owner(fd);
		close(fd);
	} while (error == ESTALE);
	errno = error;
	return -1;
}

/* The file is removed while it is still locked, so no other daemon can have locked it. */
void lock_release(const char *run_directory, int fd)
{
	char path[CONFIG_PATH_SIZE];

	get_path(run_directory, path);
	unlink(path);
	close(fd);
}
