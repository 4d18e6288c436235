/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "zimbra_client_port.h"

#include <stdio.h>
#include <unistd.h>

enum { MARK_SIZE = CONFIG_PATH_SIZE + CONFIG_NAME_SIZE + 32 };

static void mark_path(const struct driver_context *context, enum zimbra_check check,
		      char path[MARK_SIZE])
{
	snprintf(path, MARK_SIZE, "%s/%s.%s-clients", driver_run_directory, context->service->name,
		 config_zimbra_check_name(check));
}

bool zimbra_client_port_was_served(const struct driver_context *context, enum zimbra_check check)
{
	char path[MARK_SIZE];

	mark_path(context, check, path);
	return access(path, F_OK) == 0;
}

void zimbra_client_port_remember(const struct driver_context *context, enum zimbra_check check)
{
	char path[MARK_SIZE];

	mark_path(context, check, path);
	driver_mark(path);
}

void zimbra_client_port_forget(const struct driver_context *context, enum zimbra_check check)
{
	char path[MARK_SIZE];

	mark_path(context, check, path);
	unlink(path);
}

void zimbra_client_port_forget_all(const struct driver_context *context)
{
	for (unsigned i = 0; i < ZIMBRA_CHECKS; i++)
		zimbra_client_port_forget(context, (enum zimbra_check)i);
}
