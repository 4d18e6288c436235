/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "query_change.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "check_subjects.h"
#include "config_guard.h"
#include "config_load.h"
#include "host.h"

static json_t *compare_stacks(const struct config *in_force, const struct config *edited)
{
	json_t *changed = json_array(), *need_stop = json_array();
	char exposure[1024];

	array_each(old, in_force->services, in_force->service_count) {
		int index = config_find_service(edited, old->name);
		bool needs_stop = index < 0 || !config_stacks_fit(old, &edited->services[index]);

		if (needs_stop)
			json_array_append_new(need_stop, json_string(old->name));
		if (needs_stop || old->resource_count != edited->services[index].resource_count)
			json_array_append_new(changed, json_string(old->name));
	}
	for (unsigned i = 0; i < edited->service_count; i++)
		if (config_find_service(in_force, edited->services[i].name) < 0)
			json_array_append_new(changed, json_string(edited->services[i].name));
	config_guard_file(edited, exposure, sizeof(exposure));
	return json_pack("{s:o, s:o, s:s}", "changed", changed, "need_stop", need_stop, "exposure",
			 exposure);
}

json_t *query_change_stacks(const char *in_force_path, const char *edited_path)
{
	struct config_error error;
	struct config *in_force = config_load(in_force_path, NULL, &error);
	struct config *edited = in_force ? config_load(edited_path, NULL, &error) : NULL;
	json_t *answer = edited ? compare_stacks(in_force, edited) : NULL;

	if (!edited)
		fprintf(stderr, "%s\n", error.text);
	free(in_force);
	free(edited);
	return answer;
}

static void check_named_resource(struct check *check, char *part)
{
	int index = config_find_service(check->config, strsep(&part, "/"));
	const struct service_config *service = index < 0 ? NULL : &check->config->services[index];

	if (!service || !part || !config_has_node(service, check->node))
		return;
	for (unsigned i = 0; i < service->resource_count; i++) {
		if (strcmp(service->resources[i].name, part) != 0)
			continue;
		check_service_resource(check, service, (int)i);
		if (service->resources[i].type == RESOURCE_ZIMBRA)
			json_array_append_new(check->findings,
					      host_server_name_check(service, check->node));
	}
}

json_t *query_change_parts(struct config *edited, const char *node, char **parts)
{
	static const char fencing[] = "fencing ";
	struct check check = {.config = edited,
			      .out = stdout,
			      .json = true,
			      .all_nodes_run = true,
			      .before_change = true,
			      .findings = json_array()};

	snprintf(check.node, sizeof(check.node), "%s", node);
	for (; *parts; parts++) {
		if (strcmp(*parts, "alerts") == 0)
			check_alerts(&check);
		else if (strcmp(*parts, "watchdog") == 0)
			check_watchdog(&check);
		else if (strncmp(*parts, fencing, strlen(fencing)) == 0)
			check_node_agents(&check, *parts + strlen(fencing));
		else
			check_named_resource(&check, *parts);
	}
	return json_pack("{s:o}", "findings", check.findings);
}

json_t *query_change_quorum_client(void)
{
	/* Shared memory, because a child process asks Corosync. */
	struct check *check = mmap(NULL, sizeof(*check), PROT_READ | PROT_WRITE,
				   MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	json_t *answer;

	if (check == MAP_FAILED) {
		perror("mmap");
		return NULL;
	}
	*check = (struct check){.out = stdout, .json = true, .findings = json_array()};
	check_corosync_query(check);
	answer = json_pack("{s:b}", "is_current", check_premises_client_is_current(check));
	json_decref(check->findings);
	munmap(check, sizeof(*check));
	return answer;
}
