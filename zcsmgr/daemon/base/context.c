/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "context.h"

#include <stdio.h>
#include <string.h>

#include "clocks.h"

void context_step(const struct context *context, const struct core_event *event,
		  const struct step_cause *cause)
{
	context->step(context->daemon, event, cause);
}

void context_set_cause(struct step_cause *cause, int service, int resource, const char *text)
{
	*cause = (struct step_cause){.service = service, .resource = resource};
	snprintf(cause->text, sizeof(cause->text), "%s", text);
}

int context_node_index(const struct context *context, uint32_t nodeid)
{
	for (unsigned i = 0; i < context->settings.node_count; i++)
		if (context->settings.nodes[i].nodeid == nodeid)
			return (int)i;
	return CORE_NONE;
}

int context_find_resource(const struct context *context, int service, const char *name)
{
	const struct service_config *services = context->config->services;

	for (unsigned i = 0; service >= 0 && i < services[service].resource_count; i++)
		if (strcmp(services[service].resources[i].name, name) == 0)
			return (int)i;
	return CORE_NONE;
}

bool context_may_send(const struct core_status *status)
{
	return status->connected && status->protocol >= PEER_PROTOCOL;
}

void context_send(const struct context *context, struct peer_message message)
{
	struct core_status status;

	core_status(context->core, monotonic_ms(), &status);
	if (context_may_send(&status))
		peer_message_send(context->cluster, &message);
}
