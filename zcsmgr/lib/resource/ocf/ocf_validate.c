/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for an OCF resource: the agent, its options and timeouts, and validate-all. */
#include <stdio.h>
#include <string.h>

#include "config_guard.h"
#include "harmless.h"
#include "ocf_agent.h"
#include "ocf_dnsupdate.h"
#include "ocf_metadata.h"
#include "program.h"
#include "text.h"

enum {
	XML_SIZE = 256 * 1024, /* the longest of the package resource-agents has 13 kB */
	VALIDATE_MS = 10 * 1000,
};

/* ---- options -------------------------------------------------------------------------------- */

/* Options that the agents' shared shell functions read. */
static bool is_common(const char *name)
{
	return strcmp(name, "trace_ra") == 0 || strcmp(name, "trace_dir") == 0;
}

static const struct ocf_parameter *find(const struct ocf_metadata *metadata, const char *name)
{
	for (unsigned i = 0; i < metadata->parameter_count; i++)
		if (strcmp(metadata->parameters[i].name, name) == 0)
			return &metadata->parameters[i];
	return NULL;
}

static bool refuse_name(const struct ocf_config *ocf, const struct ocf_metadata *metadata,
			const char *name, struct driver_report *report)
{
	const char *names[OCF_PARAMETERS + 1] = {NULL}, *nearest;
	char all[300] = "";

	for (unsigned i = 0; i < metadata->parameter_count; i++) {
		names[i] = metadata->parameters[i].name;
		text_join(all, sizeof(all), ", ", "%s", names[i]);
	}
	nearest = text_nearest(name, names);
	if (nearest)
		driver_report(report, FINDING_ERROR, "%s has no option '%s'; did you mean '%s'?",
			      ocf->agent, name, nearest);
	else
		driver_report(report, FINDING_ERROR, "%s has no option '%s'; valid options: %s",
			      ocf->agent, name, all[0] ? all : "none");
	return false;
}

static bool is_boolean(const char *value)
{
	return harmless_listed("true false yes no on off 1 0", value, strlen(value));
}

static bool has_type(const struct ocf_parameter *parameter, const char *value,
		     struct driver_report *report)
{
	const char *digits = value + (value[0] == '-');
	const char *wanted = NULL;

	if (strcmp(parameter->type, "integer") == 0 &&
	    (!*digits || digits[strspn(digits, "0123456789")]))
		wanted = "an integer";
	if (strcmp(parameter->type, "boolean") == 0 && !is_boolean(value))
		wanted = "true or false";
	if (wanted && harmless_never(parameter->name))
		value = "...";
	if (wanted)
		driver_report(report, FINDING_ERROR, "option '%s' is '%s', but must be %s",
			      parameter->name, value, wanted);
	return !wanted;
}

/* Returns whether all options are valid. */
static bool check_options(const struct ocf_config *ocf, const struct ocf_metadata *metadata,
			  struct driver_report *report)
{
	char name[CONFIG_NAME_SIZE];
	bool good = true;

	config_each(option, ocf->options) {
		size_t length = strcspn(option, "=");
		const struct ocf_parameter *parameter;

		snprintf(name, sizeof(name), "%.*s", (int)length, option);
		parameter = find(metadata, name);
		if (parameter)
			good = has_type(parameter, option + length + 1, report) && good;
		else if (!is_common(name))
			good = refuse_name(ocf, metadata, name, report);
	}
	for (unsigned i = 0; i < metadata->parameter_count; i++) {
		const char *needed = metadata->parameters[i].name;

		if (!metadata->parameters[i].required || config_ocf_option(ocf, needed))
			continue;
		driver_report(report, FINDING_ERROR, "%s requires option '%s'; add it to 'options'",
			      ocf->agent, needed);
		good = false;
	}
	return good;
}

/* ---- timeouts ------------------------------------------------------------------------------- */

static void check_timeout(const char *name, uint32_t is_ms, uint32_t advised_ms,
			  struct driver_report *report)
{
	if (is_ms < advised_ms)
		driver_report(report, FINDING_OK, "%s is %g s; the agent recommends at least %g s",
			      name, is_ms / 1000.0, advised_ms / 1000.0);
}

static void check_timeouts(const struct resource_config *resource,
			   const struct ocf_metadata *metadata, struct driver_report *report)
{
	check_timeout("start_timeout", resource->start_timeout_ms, metadata->start_ms, report);
	check_timeout("stop_timeout", resource->stop_timeout_ms, metadata->stop_ms, report);
	if (resource->monitor_interval_ms)
		check_timeout("monitor_timeout", resource->monitor_timeout_ms, metadata->monitor_ms,
			      report);
}

/* ---- promotion ------------------------------------------------------------------------------ */

/*
 * zcsmgr runs one instance and never promotes it. Some promotable agents work that way too: they
 * replicate only if configured to, and then reject the configuration themselves. Others provide no
 * service until they are promoted.
 */
static bool can_serve(const char *agent, struct driver_report *report)
{
	static const char *const both_ways[] = {"db2", "mysql", "pgsql", "redis", "SAPInstance"};
	static const char *const never[] = {"conntrackd",	 "galera",     "mariadb",
					    "mpathpersist",	 "sg_persist", "Stateful",
					    "rabbitmq-server-ha"};
	const char *name = strchr(agent, ':') + 1;

	for (size_t i = 0; i < sizeof(both_ways) / sizeof(both_ways[0]); i++)
		if (strcmp(name, both_ways[i]) == 0)
			return true;
	if (strcmp(name, "drbd") == 0) {
		driver_report(report, FINDING_ERROR,
			      "%s needs promotion, and zcsmgr does not promote OCF resources; use "
			      "type = \"drbd\" instead",
			      agent);
		return false;
	}
	for (size_t i = 0; i < sizeof(never) / sizeof(never[0]); i++)
		if (strcmp(name, never[i]) == 0) {
			driver_report(report, FINDING_ERROR,
				      "%s works only as a promotable clone and cannot be used: "
				      "zcsmgr runs one instance and never promotes it",
				      agent);
			return false;
		}
	driver_report(report, FINDING_WARNING,
		      "%s is promotable, but zcsmgr never promotes it; use it only if it works "
		      "unpromoted",
		      agent);
	return true;
}

/* ---- the agent's own check ------------------------------------------------------------------ */

/* The first mount point of the stack where nothing is mounted; NULL: there is none. */
static const char *find_unmounted(const struct service_config *service)
{
	config_each_resource(resource, service, RESOURCE_FILESYSTEM) {
		const char *directory = resource->filesystem.directory;

		if (driver_hidden_by_mount(directory) == 0)
			return directory;
	}
	return NULL;
}

static void run_validate_all(struct driver_context *context, struct driver_report *report)
{
	const struct ocf_call call = {.action = "validate-all", .timeout_ms = VALIDATE_MS};
	/* A standby without the key or nsupdate would be noticed only after a failover. */
	const char *unmounted =
		config_updates_dns(context->resource) ? NULL : find_unmounted(context->service);
	char words[OCF_MESSAGE_SIZE];
	int code = ocf_agent_run(context, &call, words);

	if (code == OCF_SUCCESS)
		driver_report(report, FINDING_OK, "%s accepts its options",
			      context->resource->ocf.agent);
	else if (code != OCF_UNKNOWN_ACTION && unmounted)
		driver_report(report, FINDING_OK,
			      "%s; the agent may need %s, which is not mounted here: run `zcsmgr "
			      "check` on the active node",
			      words, unmounted);
	else if (code != OCF_UNKNOWN_ACTION)
		driver_report(report, FINDING_ERROR, "%s", words);
}

/* ---- the whole resource --------------------------------------------------------------------- */

static void check_guard(const char *path, struct driver_report *report)
{
	char place[CONFIG_PATH_SIZE];

	if (!config_guard_path(path, place, sizeof(place)))
		driver_report(report, FINDING_ERROR,
			      "%s is writable by non-root users, and the agent runs as root; run "
			      "`chown root:root %s && chmod go-w %s`",
			      place, text_shell_word(place), text_shell_word(place));
}

void ocf_validate(struct driver_context *context, struct driver_report *report)
{
	static char xml[XML_SIZE];
	static struct ocf_metadata metadata;
	const struct ocf_config *ocf = &context->resource->ocf;
	char path[OCF_PATH_SIZE], why[400];
	int code;

	if (!ocf_agent_find(ocf, path, why, sizeof(why))) {
		driver_report(report, FINDING_ERROR, "%s", why);
		return;
	}
	check_guard(path, report);
	code = ocf_agent_metadata(context, xml, sizeof(xml));
	if (code == PROGRAM_TIMEOUT) {
		driver_report(report, FINDING_ERROR, "`%s meta-data` timed out", path);
		return;
	}
	if (!ocf_metadata_read(&metadata, xml, ocf->depth, why, sizeof(why))) {
		driver_report(report, FINDING_WARNING,
			      "cannot read the metadata of %s (%s), so the options are not checked",
			      path, why);
		return;
	}
	if (metadata.promotes && !can_serve(ocf->agent, report))
		return;
	check_timeouts(context->resource, &metadata, report);
	if (config_updates_dns(context->resource))
		ocf_dnsupdate_validate(context, report);
	/* The agent would only complain of the same options. */
	if (check_options(ocf, &metadata, report) && metadata.validates)
		run_validate_all(context, report);
}
