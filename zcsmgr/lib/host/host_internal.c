/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "host_internal.h"

#include <stdio.h>
#include <string.h>

#include "program.h"
#include "text.h"

void host_add(struct host *host, const char *kind, const char *name, const char *value)
{
	char key[HOST_KEY_SIZE], text[HOST_VALUE_SIZE];

	if (json_object_size(host->facts) >= HOST_FACTS)
		return;
	snprintf(key, sizeof(key), "%s.%s", kind, name);
	text_clean(key, sizeof(key), key, strlen(key));
	text_clean(text, sizeof(text), value, strlen(value));
	json_object_set_new(host->facts, key, json_string(text));
}

const struct resource_config *host_find(const struct host *host, enum resource_type type)
{
	for (unsigned i = 0; i < host->config->service_count; i++)
		config_each_resource(resource, &host->config->services[i], type)
			if (config_has_node(&host->config->services[i], host->node))
				return resource;
	return NULL;
}

void host_run(const char *const *argv, char *output, size_t size)
{
	if (program_read(argv, HOST_COMMAND_MS, output, size) != 0)
		output[0] = '\0';
}
