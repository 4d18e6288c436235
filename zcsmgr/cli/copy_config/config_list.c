/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_list.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cleanup.h"
#include "config_guard.h"
#include "config_load.h"
#include "drbd_tool.h"
#include "program.h"
#include "text.h"

#define DRBD_COMMON "/etc/drbd.d/global_common.conf"

enum { DRBDADM_MS = 10 * 1000 };

void config_list_leave_out(json_t *left_out, const char *path, const char *fix)
{
	json_array_append_new(left_out, json_pack("{s:s, s:s, s:s}", "path", path, "state",
						  "missing here", "text", fix));
}

/* Whether DRBD, or the resource, is not set up yet. The texts are the same in 8.4 and 9. */
static bool is_undefined(const struct drbd_result *result)
{
	return result->code == PROGRAM_NOT_FOUND ||
	       strstr(result->output, "no resources defined") ||
	       strstr(result->output, "not defined in your config");
}

/* Finds the file of a resource, as in "# defined at /etc/drbd.d/optzimbra.res:1". False with an
   error if drbdadm cannot read its files. */
static bool add_resource(struct config_list *list, const char *resource,
			 struct config_error *refused)
{
	static const char defined[] = "# defined at ";
	static struct drbd_result result;
	int code = drbd_tool_dump(resource, DRBDADM_MS, &result);
	const char *at = code == 0 ? strstr(result.output, defined) : NULL;
	char path[CONFIG_PATH_SIZE], text[512];

	if (!at) {
		snprintf(path, sizeof(path), "DRBD resource %s", resource);
		drbd_tool_explain(&result, resource, text, sizeof(text));
		if (code == 0 || is_undefined(&result)) {
			config_list_leave_out(list->left_out, path, text);
			return true;
		}
		snprintf(refused->text, sizeof(refused->text),
			 "drbdadm cannot read its configuration (%s). Run `drbdadm dump %s` and "
			 "fix the error",
			 text, resource);
		return false;
	}
	text_append(list->adjust, sizeof(list->adjust), " %s", resource);
	at += strlen(defined);
	snprintf(path, sizeof(path), "%s%.*s", *at == '/' ? "" : "/etc/", (int)strcspn(at, ":\n"),
		 at);
	for (size_t i = 0; i < json_array_size(list->paths); i++)
		if (strcmp(json_string_value(json_array_get(list->paths, i)), path) == 0)
			return true; /* it has several resources */
	json_array_append_new(list->paths, json_string(path));
	return true;
}

static bool add_resources(struct config_list *list, const struct config *config,
			  struct config_error *refused)
{
	for (unsigned i = 0; i < config->service_count; i++) {
		const struct resource_config *first = &config->services[i].resources[0];

		if (first->type != RESOURCE_DRBD)
			continue;
		config_each(name, first->drbd.resources)
			if (!add_resource(list, name, refused))
				return false;
	}
	if (json_array_size(list->paths) > CONFIG_LIST_DRBD && access(DRBD_COMMON, F_OK) == 0)
		json_array_append_new(list->paths, json_string(DRBD_COMMON));
	return true;
}

/* Returns the reason why an alert command is not copied, or NULL. */
static const char *refusal_of(const struct config *config, const char *command)
{
	char text[CONFIG_PATH_SIZE];
	struct stat found;

	/* Elsewhere it may belong to a package, or be on the service's disk. */
	if (!config_lies_in(command, "/etc") && !config_lies_in(command, "/usr/local"))
		return "it is not in /etc or /usr/local; install it on every node";
	if (stat(command, &found) != 0 || !S_ISREG(found.st_mode) || !(found.st_mode & S_IXUSR))
		return "it is not an executable file on this node; see `zcsmgr check`";
	if (found.st_size > CONFIG_FILE_SIZE)
		return "it is larger than 256 KiB; install it on every node";
	/* The copy belongs to root, so the peer's daemon would trust it. */
	if (!config_guard_path(command, text, sizeof(text)) ||
	    config_guard_file(config, text, sizeof(text)) == CONFIG_WRITABLE)
		return "non-root users can change it or zcsmgr.conf; see `zcsmgr check`";
	return NULL;
}

/* Fence agents are not copied: a script of the same name may power off another node on each. */
static void add_commands(struct config_list *list, const struct config *config)
{
	list->commands = json_array_size(list->paths);
	for (unsigned i = 0; i < config->alert_count; i++) {
		const char *command = config->alerts[i].command, *why = refusal_of(config, command);

		if (why)
			json_array_append_new(list->left_out,
					      json_pack("{s:s, s:s, s:s}", "path", command, "state",
							"not copied", "text", why));
		else
			json_array_append_new(list->paths, json_string(command));
	}
}

bool config_list_find(struct config_list *list, struct config_error *refused)
{
	struct config_error error;
	auto_free struct config *config = NULL;
	bool known;

	*list = (struct config_list){.paths = json_pack("[s, s, s]", CONFIG_LIST_COROSYNC,
							CONFIG_LIST_AUTHKEY, CONFIG_LIST_ZCSMGR),
				     .commands = CONFIG_LIST_DRBD,
				     .left_out = json_array(),
				     .adjust = "drbdadm adjust"};
	if (access(CONFIG_LIST_ZCSMGR, F_OK) != 0)
		return true;
	config = config_load(CONFIG_LIST_ZCSMGR, NULL, &error);
	if (!config) {
		snprintf(refused->text, sizeof(refused->text), "zcsmgr.conf has an error: %.990s",
			 error.text);
		return false;
	}
	known = add_resources(list, config, refused);
	add_commands(list, config);
	return known;
}
