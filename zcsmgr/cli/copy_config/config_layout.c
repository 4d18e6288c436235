/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_layout.h"

#include <stdio.h>
#include <string.h>

#include "cleanup.h"
#include "cli.h"
#include "config_list.h"
#include "config_load.h"
#include "field.h"

static void set_text(json_t *object, const char *key, const char *text)
{
	json_object_set_new(object, key, json_string(text));
}

static json_t *describe_resource(const struct service_config *service,
				 const struct resource_config *resource)
{
	json_t *object = json_pack("{s:s, s:s}", "name", resource->name, "type",
				   config_resource_type_name(resource->type));

	if (resource->type == RESOURCE_DRBD) {
		json_t *names = json_array();

		config_each(name, resource->drbd.resources)
			json_array_append_new(names, json_string(name));
		json_object_set_new(object, "resources", names);
	} else if (resource->type == RESOURCE_FILESYSTEM) {
		set_text(object, "device", resource->filesystem.device);
		set_text(object, "directory", resource->filesystem.directory);
		set_text(object, "fstype", resource->filesystem.fstype);
		set_text(object, "options", resource->filesystem.options);
	} else if (resource->type == RESOURCE_ADDRESS) {
		json_t *ips = json_object();

		for (unsigned i = 0; i < service->node_count; i++)
			set_text(ips, service->nodes[i], resource->address.of_node[i].ip);
		set_text(object, "ip", resource->address.ip);
		json_object_set_new(object, "ips", ips);
		set_text(object, "interface", resource->address.interface);
	} else if (config_updates_dns(resource) && config_ocf_option(&resource->ocf, "keyfile")) {
		set_text(object, "keyfile", config_ocf_option(&resource->ocf, "keyfile"));
	} else if (resource->type == RESOURCE_ZIMBRA) {
		set_text(object, "directory", resource->zimbra.directory);
		set_text(object, "user", resource->zimbra.user);
	} else if (resource->type == RESOURCE_SYSTEMD) {
		set_text(object, "unit", resource->systemd.unit);
	}
	return object;
}

static json_t *describe_service(const struct service_config *service)
{
	json_t *nodes = json_array(), *stack = json_array();

	for (unsigned i = 0; i < service->node_count; i++)
		json_array_append_new(nodes, json_string(service->nodes[i]));
	for (unsigned i = 0; i < service->resource_count; i++)
		json_array_append_new(stack, describe_resource(service, &service->resources[i]));
	return json_pack("{s:s, s:o, s:o}", "name", service->name, "nodes", nodes, "stack", stack);
}

static json_t *describe_fencing(const struct fencing_config *fencing)
{
	json_t *options = json_object();

	for (unsigned i = 0; i < fencing->option_count; i++)
		set_text(options, fencing->options[i].name, fencing->options[i].value);
	return json_pack("{s:s, s:s, s:o, s:s, s:f}", "node", fencing->node, "agent",
			 fencing->agent, "options", options, "action",
			 fencing->reboot ? "reboot" : "off", "timeout",
			 fencing->timeout_ms / 1000.0);
}

static json_t *describe_config(const struct config *config, json_t *files)
{
	json_t *services = json_array(), *fencing = json_array(), *alerts = json_array();

	for (unsigned i = 0; i < config->service_count; i++)
		json_array_append_new(services, describe_service(&config->services[i]));
	for (unsigned i = 0; i < config->fencing_count; i++)
		json_array_append_new(fencing, describe_fencing(&config->fencing[i]));
	for (unsigned i = 0; i < config->alert_count; i++)
		json_array_append_new(alerts, json_string(config->alerts[i].command));
	return json_pack("{s:o, s:o, s:o, s:s, s:O}", "services", services, "fencing", fencing,
			 "alerts", alerts, "watchdog",
			 config->watchdog_set ? config->watchdog_device : "", "files", files);
}

int config_layout_print(const char *path, const char *node)
{
	struct config_error error;
	struct config_list list = {.paths = NULL};
	auto_free struct config *config = config_load(path, node, &error);
	bool valid = config && config_list_find(&list, &error);
	json_auto_t *layout = valid ? describe_config(config, list.paths) : NULL;

	if (layout)
		field_print(stdout, layout, false);
	else
		fprintf(stderr, "%s\n", valid ? "a name in zcsmgr.conf is not UTF-8" : error.text);
	json_decref(list.paths);
	json_decref(list.left_out);
	return layout ? CLI_DONE : CLI_FAILED;
}
