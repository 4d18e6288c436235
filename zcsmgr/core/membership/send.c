/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds and sends all messages except the state message (state.c). */
#include "send.h"

#include "update.h"
#include "view.h"

#include <string.h>

void send_begin(const struct core *core, struct message *message, enum message_type type)
{
	memset(message, 0, offsetof(struct message, services[1]));
	message->type = type;
	message->version = (uint8_t)view_protocol(core);
	message->speaks = (uint8_t)core->settings.protocol;
	message->incarnation = core->cluster.incarnation;
	message->view = core->cluster.view;
}

bool send_finish(struct core *core, struct message *message)
{
	uint8_t *bytes = update_message(core);

	if (!bytes)
		return false;
	update_message_done(core, message_encode(message, bytes));
	return true;
}

/* Begins a message that has an id. `service` is NULL if the message names none. */
static void begin_request(struct core *core, struct message *message, enum message_type type,
			  const struct service *service, uint64_t id)
{
	send_begin(core, message, type);
	message->id = id;
	if (!service)
		return;
	message->service_count = 1;
	message->services[0].name = service->name_digest;
}

bool send_acquire(struct core *core, struct service *service, uint64_t epoch,
		  const uint8_t *cleared)
{
	struct message message;

	begin_request(core, &message, MESSAGE_ACQUIRE, service, model_next_id(core));
	message.services[0].phase = PHASE_STARTING;
	message.services[0].epoch = epoch;
	message.epoch = epoch;
	node_each(core, i) {
		if (cleared[i] == CLEARANCE_NONE)
			continue;
		message.cleared[message.cleared_count].nodeid = core->nodes[i].nodeid;
		message.cleared[message.cleared_count++].clearance = cleared[i];
	}
	return send_finish(core, &message);
}

bool send_evidence(struct core *core, int index, bool confirmed, bool loss, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_EVIDENCE, NULL, id);
	message.nodeid = core->nodes[index].nodeid;
	message.against = core->nodes[index].daemon.incarnation;
	message.confirmed = confirmed;
	message.loss_accepted = loss;
	return send_finish(core, &message);
}

bool send_cleanup(struct core *core, struct service *service, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_CLEANUP, service, id);
	message.all = !service;
	return send_finish(core, &message);
}

bool send_stage(struct core *core, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_STAGE, NULL, id);
	return send_finish(core, &message);
}

bool send_commit(struct core *core, uint64_t digest, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_COMMIT, NULL, id);
	message.digest = digest;
	return send_finish(core, &message);
}

bool send_discard(struct core *core, struct service *service, int node,
		  const struct core_generations *seen, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_DISCARD, service, id);
	message.nodeid = core->nodes[node].nodeid;
	message.seen = *seen;
	return send_finish(core, &message);
}

bool send_restart(struct core *core, struct service *service, int resource, uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_RESTART, service, id);
	message.digest = model_digest(core->config);
	message.resource = resource;
	return send_finish(core, &message);
}

bool send_preflight(struct core *core, struct service *service, int resource, bool flush,
		    uint64_t id)
{
	struct message message;

	begin_request(core, &message, MESSAGE_PREFLIGHT, service, id);
	message.resource = resource;
	message.flush = flush;
	return send_finish(core, &message);
}
