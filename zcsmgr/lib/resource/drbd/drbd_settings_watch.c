/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_settings_watch.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "digest.h"
#include "drbd_near.h"
#include "drbd_options.h"
#include "drbd_settings.h"
#include "drbd_validate.h"
#include "proc.h"
#include "text.h"

enum {
	LOOK_MS = 1000,
	RETRY_MS = 3000,
	PROBLEMS = 6, /* in the status; `zcsmgr check` shows all */
};

/* ---- looking for changes --------------------------------------------------------------------- */

static uint64_t digest_add_file(uint64_t digest, const char *path)
{
	struct stat file;

	if (stat(path, &file) != 0)
		return digest_add_number(digest, 0);
	digest = digest_add_number(digest, file.st_ino);
	digest = digest_add_number(digest, (uint64_t)file.st_size);
	return digest_add(digest, &file.st_ctim, sizeof(file.st_ctim));
}

static uint64_t digest_files(const struct drbd_settings_inputs *inputs)
{
	uint64_t digest = DIGEST_OF_NOTHING;
	char helper[CONFIG_PATH_SIZE] = "";
	glob_t files = {0};

	glob("/etc/drbd{.d/*,.conf,-84.conf,-90.conf}", GLOB_BRACE, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		digest = digest_add_file(digest, files.gl_pathv[i]);
	globfree(&files);
	proc_kernel_line(helper, sizeof(helper), DRBD_USERMODE_HELPER);
	digest = digest_add_file(digest, helper);
	return digest_add_file(digest_add_file(digest, inputs->file), inputs->handler);
}

/* Options that have only left the kernel cannot change the verdict. They do so at a failover, which
   needs the processor. */
static bool has_changed(const struct drbd_settings_watch *watch, const char *resource,
			const struct drbd_settings_inputs *inputs)
{
	uint64_t kernel[DRBD_NETLINK_SECTIONS];

	if (digest_files(inputs) != inputs->files)
		return true;
	if (watch->family == 0 || !drbd_netlink_digests(watch->family, resource, kernel))
		return false;
	for (unsigned i = 0; i < DRBD_NETLINK_SECTIONS; i++)
		if (kernel[i] != 0 && kernel[i] != inputs->kernel[i])
			return true;
	return false;
}

static bool is_check_due(const struct drbd_settings_watch *watch,
			 const struct driver_context *context)
{
	const struct drbd_settings_inputs *inputs = watch->inputs;

	if (watch->retry_ms != 0 && monotonic_ms() >= watch->retry_ms)
		return true;
	config_each(name, context->resource->drbd.resources)
		if (has_changed(watch, name, inputs++))
			return true;
	return false;
}

/* ---- checking -------------------------------------------------------------------------------- */

struct problems {
	struct driver_report report;
	unsigned count;
	char lines[PROBLEMS][DRIVER_LINE];
};

static void keep_problem(struct driver_report *report, enum finding finding, const char *text)
{
	struct problems *problems = (struct problems *)report;

	if (finding != FINDING_OK && problems->count < PROBLEMS)
		snprintf(problems->lines[problems->count++], DRIVER_LINE, "%s", text);
}

/* Returns whether the dump names other files than the last one did. */
static bool take_files(struct drbd_settings_inputs *inputs, const char *dump)
{
	const char *file = text_after(dump, "# defined at ");
	struct drbd_settings_inputs before = *inputs;

	snprintf(inputs->file, sizeof(inputs->file), "%.*s", (int)strcspn(file, ":\n"), file);
	drbd_validate_handler_program(dump, inputs->handler, sizeof(inputs->handler));
	return strcmp(inputs->file, before.file) != 0 ||
	       strcmp(inputs->handler, before.handler) != 0;
}

/* The digests come before the tools, so that the next look sees a change in between. */
static struct drbd_settings_verdict check_resource(const struct drbd_settings_watch *watch,
						   struct drbd_check *check,
						   struct drbd_settings_inputs *inputs)
{
	const struct drbd_settings_verdict failed = {.has_failed = true};

	inputs->files = digest_files(inputs);
	if (watch->family == 0 || !drbd_netlink_digests(watch->family, check->name, inputs->kernel))
		memset(inputs->kernel, 0, sizeof(inputs->kernel));
	check->version = drbd_tool_version(DRBD_QUERY_MS, &check->result);
	if (check->version == 0 || drbd_tool_dump(check->name, DRBD_QUERY_MS, &check->result) < 0 ||
	    !drbd_check_read_kernel(check))
		return failed;
	if (check->result.code == 0 && take_files(inputs, check->result.output))
		inputs->files = digest_files(inputs);
	/* No proof rests on the connection to a tie-breaker or a third replica. */
	drbd_options_keep_connection(check->result.output, check->near_node);
	drbd_options_keep_connection(check->in_force.output, check->near_node);
	return drbd_settings_check(check);
}

static void set_unsafe(struct drbd_settings_watch *watch, const struct driver_context *context,
		       bool is_unsafe)
{
	char path[DRBD_PATH_SIZE];

	watch->is_unsafe = is_unsafe;
	config_each(name, context->resource->drbd.resources) {
		drbd_mark_path(name, DRBD_UNSAFE, path);
		if (is_unsafe)
			driver_mark(path);
		else
			drbd_unmark(name, DRBD_UNSAFE);
	}
}

static struct drbd_settings_verdict check_disk(struct drbd_settings_watch *watch,
					       const struct driver_context *context,
					       struct problems *problems)
{
	struct drbd_settings_verdict all = {.is_complete = true};
	struct drbd_settings_inputs *inputs = watch->inputs;

	config_each(name, context->resource->drbd.resources) {
		struct drbd_check check = {.name = name,
					   .near_node = drbd_near_node(context),
					   .report = &problems->report};
		struct drbd_settings_verdict one = check_resource(watch, &check, inputs++);

		all.is_unsafe = all.is_unsafe || one.is_unsafe;
		all.is_asynchronous = all.is_asynchronous || one.is_asynchronous;
		all.is_complete = all.is_complete && one.is_complete;
		all.has_failed = all.has_failed || one.has_failed;
	}
	return all;
}

static int report_problems(struct drbd_settings_watch *watch, struct driver_context *context,
			   const struct problems *problems)
{
	uint64_t digest = digest_add(DIGEST_OF_NOTHING, problems->lines, sizeof(problems->lines));
	int result;

	if (digest == watch->reported)
		return 0;
	watch->reported = digest;
	result = context->tell_line(context, "");
	for (unsigned i = 0; i < problems->count && result == 0; i++)
		result = context->tell_line(context, problems->lines[i]);
	return result;
}

static int check_and_report(struct drbd_settings_watch *watch, struct driver_context *context)
{
	struct problems problems = {.report.add = keep_problem};
	struct drbd_settings_verdict verdict;
	bool is_first = watch->look_ms == 0, is_blind;

	if (watch->family == 0)
		watch->family = drbd_netlink_family();
	verdict = check_disk(watch, context, &problems);
	if (verdict.is_unsafe || verdict.is_complete)
		set_unsafe(watch, context, verdict.is_unsafe);
	watch->is_asynchronous = watch->is_unsafe && verdict.is_asynchronous;
	/* Without netlink no look shows a bring-up, or the `drbdadm adjust` that ends a problem. */
	is_blind = watch->family == 0 && (is_first || problems.count > 0 || !verdict.is_complete);
	/* Options that have left the kernel during the check may return with the same digest. */
	is_blind = is_blind || (watch->is_unsafe && !verdict.is_unsafe);
	watch->retry_ms = verdict.has_failed || is_blind ? monotonic_ms() + RETRY_MS : 0;
	if (verdict.has_failed && !verdict.is_unsafe)
		return 0; /* the daemon keeps the last problems */
	return report_problems(watch, context, &problems);
}

int drbd_settings_watch_follow(struct drbd_settings_watch *watch, struct driver_context *context)
{
	bool is_first = watch->look_ms == 0;
	int result = 0;

	if (monotonic_ms() < watch->look_ms)
		return 0;
	if (is_first)
		watch->is_unsafe = drbd_is_marked(drbd_name(context), DRBD_UNSAFE);
	if (is_first || is_check_due(watch, context))
		result = check_and_report(watch, context);
	watch->look_ms = monotonic_ms() + LOOK_MS;
	return result;
}
