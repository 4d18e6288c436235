/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "self_reset.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "thread.h"

/* PROC_PID_INIT_INO in Linux's include/linux/proc_ns.h: the namespace that the machine booted
   with. */
#define INITIAL_PID_NAMESPACE "pid:[4026531836]"

enum place { PLACE_UNKNOWN, PLACE_MACHINE, PLACE_CONTAINER };

static enum place find_place(void)
{
	char name[64] = "";

	if (readlink("/proc/self/ns/pid", name, sizeof(name) - 1) < 0)
		return PLACE_UNKNOWN;
	return strcmp(name, INITIAL_PID_NAMESPACE) == 0 ? PLACE_MACHINE : PLACE_CONTAINER;
}

/* ---- sync ----------------------------------------------------------------------------------- */

static void *run_sync(void *done)
{
	sync();
	eventfd_write((int)(intptr_t)done, 1);
	return NULL;
}

/* The descriptor stays open, because the thread may still use it afterwards. */
void self_reset_sync(uint32_t patience_ms)
{
	struct pollfd done = {.events = POLLIN};
	pthread_t thread;

	if (find_place() == PLACE_CONTAINER)
		return;
	done.fd = eventfd(0, EFD_CLOEXEC);
	if (thread_start(&thread, run_sync, (void *)(intptr_t)done.fd) != 0)
		return;
	pthread_detach(thread);
	poll(&done, 1, (int)patience_ms);
}

/* ---- reset ---------------------------------------------------------------------------------- */

/* Reboots at once: the kernel stops nothing and calls no driver. */
static void by_sysrq(char *text, size_t size)
{
	int fd, error;

	/* Not in doubt either: sysrq would reboot the host of a container. */
	if (find_place() != PLACE_MACHINE) {
		snprintf(text, size, "not in the initial pid namespace");
		return;
	}
	fd = open("/proc/sysrq-trigger", O_WRONLY | O_CLOEXEC);
	error = fd < 0 || write(fd, "b", 1) != 1 ? errno : 0;
	if (fd >= 0)
		close(fd);
	snprintf(text, size, "%s", error ? strerror(error) : "no effect");
}

void self_reset(char *text, size_t size)
{
	char sysrq[128];

	by_sysrq(sysrq, sizeof(sysrq));
	/* In another pid namespace, reboot() only kills that namespace's process 1. */
	reboot(RB_AUTOBOOT);
	snprintf(text, size, "sysrq: %s; reboot: %s", sysrq, strerror(errno));
}
