/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_check.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "drbd_validate.h"

enum { EXIT_UNKNOWN_RESOURCE = 10 }; /* of `drbdsetup show` */

void drbd_check_add_cause(struct drbd_check *check, enum finding finding, enum risk risk,
			  const char *cause, const char *format, ...)
{
	char text[DRBD_PROBLEM_SIZE];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	driver_report_cause(check->report, finding, risk, cause, "drbd %s: %s", check->name, text);
}

void drbd_check_add(struct drbd_check *check, enum finding finding, const char *format, ...)
{
	char text[DRBD_PROBLEM_SIZE];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	drbd_check_add_cause(check, finding, RISK_NONE, NULL, "%s", text);
}

bool drbd_check_read_kernel(struct drbd_check *check)
{
	int code =
		drbd_tool_call("drbdsetup", "show", check->name, DRBD_QUERY_MS, &check->in_force);

	check->is_up = code == 0 && strstr(check->in_force.output, "resource ");
	return code == 0 || code == EXIT_UNKNOWN_RESOURCE || drbd_tool_no_module(&check->in_force);
}
