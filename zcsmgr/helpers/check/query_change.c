/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "query_change.h"

#include <string.h>

#include "check_subjects.h"
#include "cleanup.h"
#include "config_guard.h"
#include "config_load.h"
#include "host.h"

static void list_kept(json_t *kept, const struct service_config *old,
		      const struct service_config *edited)
{
	for (unsigned i = 0; i < old->resource_count && i < edited->resource_count; i++)
		if (config_same_resource(&old->resources[i], &edited->resources[i]))
			json_array_append_new(
				kept, json_sprintf("%s/%s", old->name, edited->resources[i].name));
}

static json_t *compare_stacks(const struct config *in_force, const struct config *edited)
{
	json_t *changed = json_array(), *need_stop = json_array(), *kept = json_array();
	char exposure[1024];

	array_each(old, in_force->services, in_force->service_count) {
		int index = config_find_service(edited, old->name);
		bool needs_stop = index < 0 || !config_stacks_fit(old, &edited->services[index]);

		if (index >= 0)
			list_kept(kept, old, &edited->services[index]);
		if (needs_stop)
			json_array_append_new(need_stop, json_string(old->name));
		if (needs_stop || old->resource_count != edited->services[index].resource_count)
			json_array_append_new(changed, json_string(old->name));
	}
	for (unsigned i = 0; i < edited->service_count; i++)
		if (config_find_service(in_force, edited->services[i].name) < 0)
			json_array_append_new(changed, json_string(edited->services[i].name));
	config_guard_file(edited, exposure, sizeof(exposure));
	return json_pack("{s:o, s:o, s:o, s:s}", "changed", changed, "need_stop", need_stop, "kept",
			 kept, "exposure", exposure);
}

json_t *query_change_stacks(const char *in_force_path, const char *edited_path)
{
	struct config_error error;
	auto_free struct config *in_force = config_load(in_force_path, NULL, &error);
	auto_free struct config *edited = in_force ? config_load(edited_path, NULL, &error) : NULL;
	json_t *answer = edited ? compare_stacks(in_force, edited) : NULL;

	if (!edited)
		fprintf(stderr, "%s\n", error.text);
	return answer;
}

static void validate(struct check *check, const struct service_config *service, int index)
{
	check_service_resource(check, service, index);
	if (service->resources[index].type == RESOURCE_ZIMBRA)
		json_array_append_new(check->findings,
				      host_server_name_check(service, check->node));
}

/* path: "SERVICE/RESOURCE". Does nothing if this node has no such resource. */
static void check_named_resource(struct check *check, char *path,
				 void (*run)(struct check *, const struct service_config *, int))
{
	int index = config_find_service(check->config, strsep(&path, "/"));
	const struct service_config *service = index < 0 ? NULL : &check->config->services[index];

	if (!service || !path || !config_has_node(service, check->node))
		return;
	for (unsigned i = 0; i < service->resource_count; i++)
		if (strcmp(service->resources[i].name, path) == 0)
			run(check, service, (int)i);
}

/* Assumes that the fence agents answer: only those that change are asked. */
static void check_settings(struct check *check)
{
	array_each(service, check->config->services, check->config->service_count)
		if (config_has_node(service, check->node))
			check_needs(check, service);
	check_address(check);
	check_watchdog(check);
	check_mode(check, true);
	check_power_loss(check);
	check_stalls(check);
	check_gateway(check);
}

static void assume_setting(struct check *check, const char *part)
{
	struct cluster_info *info = &check->corosync;

	check->uses_syslog |= strcmp(part, "logging.to_syslog=yes") == 0;
	if (sscanf(part, "totem.token=%u", &info->token_ms) == 1)
		info->consensus_ms = info->token_ms * 6 / 5; /* Corosync's default */
	sscanf(part, "quorum.device.timeout=%u", &info->qdevice_ms);
	sscanf(part, "quorum.device.sync_timeout=%u", &info->qdevice_sync_ms);
}

static void check_part(struct check *check, char *part)
{
	static const char fencing[] = "fencing ", monitor[] = "monitor ", restart[] = "restart ";

	if (strcmp(part, "all") == 0)
		check_all(check);
	else if (strcmp(part, "alerts") == 0)
		check_alerts(check);
	else if (strcmp(part, "settings") == 0)
		check_settings(check);
	else if (strncmp(part, fencing, strlen(fencing)) == 0)
		check_node_agents(check, part + strlen(fencing));
	else if (strncmp(part, monitor, strlen(monitor)) == 0)
		check_named_resource(check, part + strlen(monitor), check_service_health);
	else if (strncmp(part, restart, strlen(restart)) == 0)
		check_named_resource(check, part + strlen(restart), check_service_restart);
	else if (strchr(part, '='))
		assume_setting(check, part);
	else
		check_named_resource(check, part, validate);
}

json_t *query_change_parts(const char *config_path, const char *node, char **parts)
{
	struct config_error error;
	struct check *check = check_open(config_path, node, true, stdout, &error);
	json_t *answer = NULL;

	check->all_nodes_run = true;
	check->before_change = true;
	for (; check->config && *parts; parts++)
		check_part(check, *parts);
	if (check->config)
		answer = json_pack("{s:O}", "findings", check->findings);
	else
		fprintf(stderr, "%s\n", error.text);
	check_close(check);
	return answer;
}

json_t *query_change_quorum_client(const char *config_path)
{
	struct config_error error;
	struct check *check = check_open(config_path, NULL, true, stdout, &error);
	json_t *answer = json_pack("{s:b}", "is_current", check_premises_client_is_current(check));

	check_close(check);
	return answer;
}
