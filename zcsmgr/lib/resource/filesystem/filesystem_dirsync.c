/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_dirsync.h"

#include <stdio.h>
#include <unistd.h>

/* The file system that has this folder of Zimbra, or NULL. Nothing needs to be mounted yet. */
static const struct resource_config *filesystem_of(const struct service_config *service,
						   const struct zimbra_config *zimbra,
						   const char *folder)
{
	char target[CONFIG_PATH_SIZE] = "", path[2 * CONFIG_PATH_SIZE], linked[sizeof(path)];
	const struct resource_config *found = NULL;

	if (readlink(zimbra->directory, target, sizeof(target) - 1) < 0)
		snprintf(target, sizeof(target), "%s", zimbra->directory);
	snprintf(path, sizeof(path), "%s/%s", zimbra->directory, folder);
	snprintf(linked, sizeof(linked), "%s/%s", target, folder);
	config_each_resource(resource, service, RESOURCE_FILESYSTEM)
		if (config_lies_in(path, resource->filesystem.directory) ||
		    config_lies_in(linked, resource->filesystem.directory))
			found = resource; /* a later one is mounted below those before it */
	return found;
}

/* The volumes are known only while MariaDB runs, and a remount cannot add the option. So any disk
   may have a volume, unless it has another purpose, which the option would only slow down. */
bool filesystem_needs_dirsync(const struct service_config *service,
			      const struct resource_config *resource)
{
	static const char *const others[] = {"data/postfix/spool", "db/data", "index", "log"};
	const struct resource_config *zimbra = config_next_resource(service, RESOURCE_ZIMBRA, NULL);

	if (!zimbra || config_filesystem_source(&resource->filesystem) != FILESYSTEM_DISK ||
	    resource == filesystem_of(service, &zimbra->zimbra, "redolog"))
		return false;
	if (resource == filesystem_of(service, &zimbra->zimbra, "store"))
		return true;
	for (unsigned i = 0; i < sizeof(others) / sizeof(others[0]); i++)
		if (resource == filesystem_of(service, &zimbra->zimbra, others[i]))
			return false;
	return true;
}
