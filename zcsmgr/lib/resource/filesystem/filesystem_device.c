/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_device.h"

#include <stdio.h>
#include <string.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "driver.h"

enum { PATH_SIZE = 2 * CONFIG_PATH_SIZE + 16 };

/* The device is stored as a symbolic link to "147:0", because a link is created and read
   atomically. */
static void get_path(const struct filesystem_config *config, const char *what, char path[PATH_SIZE])
{
	int begin = snprintf(path, PATH_SIZE, "%s/", driver_run_directory);

	snprintf(path + begin, (size_t)(PATH_SIZE - begin), "%s-of%s", what, config->directory);
	for (char *at = path + begin; *at; at++)
		if (*at == '/')
			*at = '!'; /* as the kernel does in sysfs */
}

dev_t filesystem_device_remembered(const struct filesystem_config *config)
{
	char path[PATH_SIZE], text[32] = "";
	unsigned major_number, minor_number;

	get_path(config, "device", path);
	if (readlink(path, text, sizeof(text) - 1) <= 0 ||
	    sscanf(text, "%u:%u", &major_number, &minor_number) != 2)
		return 0;
	return makedev(major_number, minor_number);
}

void filesystem_device_remember(const struct filesystem_config *config, dev_t device)
{
	char path[PATH_SIZE], text[32];

	if (filesystem_device_remembered(config) == device)
		return;
	get_path(config, "device", path);
	unlink(path);
	snprintf(text, sizeof(text), "%u:%u", major(device), minor(device));
	if (symlink(text, path) != 0)
		fprintf(stderr, "%s: %m\n", path);
}

/* The link has three lines: "0:53 4711", the root and the source. */
bool filesystem_identity_remembered(const struct filesystem_config *config,
				    struct filesystem_identity *identity)
{
	char path[PATH_SIZE], text[sizeof(*identity) + 64] = "", *rest = text, *root;
	unsigned major_number, minor_number;
	unsigned long long since;

	*identity = (struct filesystem_identity){0};
	get_path(config, "mount", path);
	if (readlink(path, text, sizeof(text) - 1) <= 0 ||
	    sscanf(strsep(&rest, "\n"), "%u:%u %llu", &major_number, &minor_number, &since) != 3)
		return false;
	root = strsep(&rest, "\n");
	if (!root || !rest)
		return false;
	identity->device = makedev(major_number, minor_number);
	identity->since = since;
	snprintf(identity->root, sizeof(identity->root), "%s", root);
	snprintf(identity->source, sizeof(identity->source), "%s", rest);
	return true;
}

void filesystem_identity_remember(const struct filesystem_config *config,
				  const struct filesystem_identity *identity)
{
	char path[PATH_SIZE], text[sizeof(*identity) + 64];

	get_path(config, "mount", path);
	unlink(path);
	snprintf(text, sizeof(text), "%u:%u %llu\n%s\n%s", major(identity->device),
		 minor(identity->device), identity->since, identity->root, identity->source);
	if (symlink(text, path) != 0)
		fprintf(stderr, "%s: %m\n", path);
}

void filesystem_device_forget(const struct filesystem_config *config)
{
	char path[PATH_SIZE];

	get_path(config, "device", path);
	unlink(path);
	get_path(config, "mount", path);
	unlink(path);
}
