/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A stand-in for a machine's watchdog: watchdog_lab FILE, inside the node's namespaces but not in
 * its cgroup, since a node that is frozen does not stop its watchdog.
 *
 * As the kernel's: opening it arms it, one program can have it open, every write feeds it, and only
 * one that is closed after a 'V' has stopped. Then the node's init is killed, as by reboot(2).
 */
#define FUSE_USE_VERSION 35
#include <errno.h>
#include <fcntl.h>
#include <fuse_lowlevel.h>
#include <linux/watchdog.h>
#include <poll.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/reboot.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static bool is_open, is_armed, is_released;
static int timeout_s = 60;
static uint64_t fed_ms;

static uint64_t now_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static void on_getattr(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *info)
{
	struct stat attributes = {.st_ino = inode, .st_mode = S_IFREG | 0600, .st_nlink = 1};

	(void)info;
	fuse_reply_attr(request, &attributes, 0);
}

static void on_open(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *info)
{
	(void)inode;
	if (is_open) {
		fuse_reply_err(request, EBUSY);
		return;
	}
	is_open = is_armed = true;
	is_released = false;
	fed_ms = now_ms();
	info->direct_io = 1;
	fuse_reply_open(request, info);
}

static void on_write(fuse_req_t request, fuse_ino_t inode, const char *bytes, size_t size, off_t at,
		     struct fuse_file_info *info)
{
	(void)inode;
	(void)at;
	(void)info;
	fed_ms = now_ms();
	is_released = memchr(bytes, 'V', size) != NULL;
	fuse_reply_write(request, size);
}

static void on_ioctl(fuse_req_t request, fuse_ino_t inode, unsigned command, void *argument,
		     struct fuse_file_info *info, unsigned flags, const void *in, size_t in_size,
		     size_t out_size)
{
	static const struct watchdog_info about = {.options = WDIOF_SETTIMEOUT | WDIOF_MAGICCLOSE,
						   .identity = "watchdog_lab"};

	(void)inode;
	(void)argument;
	(void)info;
	(void)flags;
	(void)out_size;
	if (command == WDIOC_GETSUPPORT) {
		fuse_reply_ioctl(request, 0, &about, sizeof(about));
	} else if (command == WDIOC_SETTIMEOUT && in_size == sizeof(timeout_s)) {
		memcpy(&timeout_s, in, sizeof(timeout_s));
		fed_ms = now_ms();
		fuse_reply_ioctl(request, 0, &timeout_s, sizeof(timeout_s));
	} else {
		fuse_reply_err(request, ENOTTY);
	}
}

static void on_release(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *info)
{
	(void)inode;
	(void)info;
	is_open = false;
	is_armed = !is_released;
	fuse_reply_err(request, 0);
}

static const struct fuse_lowlevel_ops operations = {
	.getattr = on_getattr,
	.open = on_open,
	.write = on_write,
	.ioctl = on_ioctl,
	.release = on_release,
};

static int serve(struct fuse_session *session)
{
	struct pollfd ready = {.fd = fuse_session_fd(session), .events = POLLIN};
	struct fuse_buf buffer = {.mem = NULL};

	while (!fuse_session_exited(session)) {
		if (poll(&ready, 1, 50) > 0 && fuse_session_receive_buf(session, &buffer) > 0)
			fuse_session_process_buf(session, &buffer);
		if (is_armed && now_ms() >= fed_ms + (uint64_t)timeout_s * 1000) {
			fprintf(stderr, "watchdog_lab: fires\n");
			reboot(RB_AUTOBOOT);
		}
	}
	return 1;
}

int main(int argc, char **argv)
{
	char *arguments[] = {argv[0], NULL};
	struct fuse_args options = FUSE_ARGS_INIT(1, arguments);
	struct fuse_session *session;
	int fd;

	if (argc != 2) {
		fprintf(stderr, "usage: watchdog_lab FILE\n");
		return 2;
	}
	fd = open(argv[1], O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd >= 0)
		close(fd);
	session = fuse_session_new(&options, &operations, sizeof(operations), NULL);
	if (!session || fuse_session_mount(session, argv[1]) != 0)
		return 1;
	return serve(session);
}
