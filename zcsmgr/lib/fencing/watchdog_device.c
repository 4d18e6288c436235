/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "watchdog_device.h"

#include <linux/watchdog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "proc.h"

enum { NAME_SIZE = 64 };

/* Writes the kernel's name of the device, such as "watchdog1". /dev/watchdog is another number for
   watchdog0. */
static void find_name(const struct stat *status, char name[NAME_SIZE])
{
	char path[64], target[256] = "";

	if (!S_ISCHR(status->st_mode)) {
		snprintf(name, NAME_SIZE, "%llu:%llu", (unsigned long long)status->st_dev,
			 (unsigned long long)status->st_ino);
		return;
	}
	snprintf(path, sizeof(path), "/sys/dev/char/%u:%u", major(status->st_rdev),
		 minor(status->st_rdev));
	if (readlink(path, target, sizeof(target) - 1) <= 0 || !strchr(target, '/'))
		snprintf(target, sizeof(target), "%s", path);
	snprintf(name, NAME_SIZE, "%.60s", strrchr(target, '/') + 1);
	if (strcmp(name, "watchdog") == 0)
		strcat(name, "0");
}

/* Reads a sysfs attribute of the watchdog; "" if it is missing. */
static void read_attribute(const char *device, const char *attribute, char *value, size_t size)
{
	char name[NAME_SIZE];
	struct stat status;

	value[0] = '\0';
	if (stat(device, &status) != 0)
		return;
	find_name(&status, name);
	proc_kernel_line(value, size, "/sys/class/watchdog/%s/%s", name, attribute);
}

/* ---- who uses it ----------------------------------------------------------------------------- */

static bool is_device(pid_t pid, int fd, const char *name)
{
	char path[64], target[5], found[NAME_SIZE];
	struct stat status;

	snprintf(path, sizeof(path), "/proc/%d/fd/%d", pid, fd);
	/* Call stat() only below /dev: it could block on a hung disk. */
	if (readlink(path, target, 5) != 5 || memcmp(target, "/dev/", 5) != 0 ||
	    stat(path, &status) != 0)
		return false;
	find_name(&status, found);
	return strcmp(found, name) == 0;
}

static bool has_open(pid_t pid, const char *name)
{
	int fd;

	proc_each_file(fd, pid)
		if (is_device(pid, fd, name))
			return true;
	return false;
}

void watchdog_device_holder(const char *device, char *text, size_t size)
{
	char name[NAME_SIZE], program[32];
	struct stat status;
	pid_t pid;

	text[0] = '\0';
	if (stat(device, &status) != 0)
		return;
	find_name(&status, name);
	proc_each(pid)
		if (has_open(pid, name)) {
			proc_line(pid, "comm", program, sizeof(program));
			snprintf(text, size, "%s (pid %d)", program, pid);
			return;
		}
}

/* ---- what it can do -------------------------------------------------------------------------- */

bool watchdog_device_never_stops(const char *device)
{
	char value[4];

	read_attribute(device, "nowayout", value, sizeof(value));
	return value[0] == '1';
}

bool watchdog_device_is_softdog(const char *device)
{
	char value[32];

	read_attribute(device, "identity", value, sizeof(value));
	return strcmp(value, "Software Watchdog") == 0;
}

uint32_t watchdog_device_options(const char *device)
{
	char value[32];

	/* This attribute exists since Linux 6.3. */
	read_attribute(device, "options", value, sizeof(value));
	if (value[0])
		return (uint32_t)strtoul(value, NULL, 0);
	/* The watchdog of Intel's Management Engine only raises an alarm, and is often found first.
	 */
	read_attribute(device, "identity", value, sizeof(value));
	return strcmp(value, "iamt_wdt") == 0 ? WDIOF_ALARMONLY : WDIOF_MAGICCLOSE;
}

bool watchdog_device_resets(const char *device, uint32_t options, char *problem, size_t size)
{
	const char *why = NULL;

	if (options & WDIOF_ALARMONLY)
		why = "only raises an alarm";
	else if (!(options & WDIOF_MAGICCLOSE) && !watchdog_device_never_stops(device))
		why = "is disarmed when the process that feeds it dies";
	if (why)
		snprintf(
			problem, size,
			"%s %s, so this node cannot self-fence. Set watchdog.device in zcsmgr.conf "
			"to another device (see /sys/class/watchdog), or load the softdog module",
			device, why);
	return !why;
}
