/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What only checks and drivers look up; config.h and config_guard.h declare it. */
#include "config.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config_guard.h"

const struct address_config *config_site_vip(const struct service_config *service)
{
	config_each_resource(resource, service, RESOURCE_ADDRESS)
		if (resource->address.by_node)
			return &resource->address;
	return NULL;
}

const char *config_ocf_option(const struct ocf_config *ocf, const char *name)
{
	size_t length = strlen(name);

	config_each(option, ocf->options)
		if (strncmp(option, name, length) == 0 && option[length] == '=')
			return option + length + 1;
	return NULL;
}

bool config_has_type(const struct config *config, enum resource_type type)
{
	for (unsigned i = 0; i < config->service_count; i++)
		if (config_next_resource(&config->services[i], type, NULL))
			return true;
	return false;
}

bool config_is_on_storage(const struct service_config *service, const char *path)
{
	config_each_resource(resource, service, RESOURCE_FILESYSTEM)
		if (config_lies_in(path, resource->filesystem.directory))
			return true;
	return false;
}

bool config_guard_program(const char *name, char *place, size_t size)
{
	const char *folders = getenv("PATH");
	char all[PATH_MAX], path[PATH_MAX], *rest = all, *folder;

	if (strchr(name, '/'))
		return config_guard_path(name, place, size);
	snprintf(all, sizeof(all), "%s", folders ? folders : "");
	while ((folder = strsep(&rest, ":")) != NULL)
		if (snprintf(path, sizeof(path), "%s/%s", folder, name) < PATH_MAX &&
		    access(path, X_OK) == 0)
			return config_guard_path(path, place, size);
	return true;
}
