/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What all drivers share: the run directory, the text of a result, and the findings of `check`.
   Not in driver.c, which tests replace with their own drivers. */
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "driver.h"
#include "text.h"

enum { FINDING_SIZE = 1024 };

const char *driver_run_directory = "/run/zcsmgr";

void driver_say(struct driver_context *context, const char *format, ...)
{
	text_format_arguments(context->text, sizeof(context->text), format);
}

enum outcome driver_fail(struct driver_context *context, const char *format, ...)
{
	text_format_arguments(context->text, sizeof(context->text), format);
	return OUTCOME_FAILED;
}

void driver_say_more(struct driver_context *context, const char *format, ...)
{
	char more[sizeof(context->text)];

	text_format_arguments(more, sizeof(more), format);
	text_join(context->text, sizeof(context->text), "; ", "%s", more);
}

__attribute__((format(printf, 5, 0))) static void add_finding(struct driver_report *report,
							      enum finding finding, enum risk risk,
							      const char *cause, const char *format,
							      va_list arguments)
{
	char text[FINDING_SIZE];

	vsnprintf(text, sizeof(text), format, arguments);
	report->risk = risk;
	report->cause = cause;
	report->add(report, finding, text);
	report->risk = RISK_NONE;
	report->cause = NULL;
}

void driver_report(struct driver_report *report, enum finding finding, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	add_finding(report, finding, RISK_NONE, NULL, format, arguments);
	va_end(arguments);
}

void driver_report_risk(struct driver_report *report, enum finding finding, enum risk risk,
			const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	add_finding(report, finding, risk, NULL, format, arguments);
	va_end(arguments);
}

void driver_report_cause(struct driver_report *report, enum finding finding, enum risk risk,
			 const char *cause, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	add_finding(report, finding, risk, cause, format, arguments);
	va_end(arguments);
}

void driver_progress(struct driver_context *context)
{
	uint64_t wanted_ms = monotonic_ms() + context->timeout_ms / 4 * 3;
	uint32_t more_ms;

	if (wanted_ms <= context->deadline_ms || context->spare_ms == 0)
		return;
	more_ms = (uint32_t)MIN(wanted_ms - context->deadline_ms, context->spare_ms);
	if (context->extend(context, more_ms) != 0)
		return;
	context->deadline_ms += more_ms;
	context->spare_ms -= more_ms;
}

void driver_mark(const char *path)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0)
		fprintf(stderr, "%s: %m\n", path);
	else
		close(fd);
}

void driver_append_partial_start(struct driver_context *context)
{
	const char *service = context->service->name;

	text_append(context->text, sizeof(context->text), "`zcsmgr stop %s`", service);
	if (context->resource != context->service->resources)
		text_append(context->text, sizeof(context->text),
			    ", `zcsmgr start %s --until %s --on %s`", service,
			    context->resource[-1].name, context->node);
}

dev_t driver_hidden_by_mount(const char *directory)
{
	char above[CONFIG_PATH_SIZE + 8];
	struct stat inside, outside;

	snprintf(above, sizeof(above), "%s/..", directory);
	return stat(directory, &inside) == 0 && stat(above, &outside) == 0 &&
			       inside.st_dev != outside.st_dev
		       ? outside.st_dev
		       : 0;
}
