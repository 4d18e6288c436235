/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rejects implausible counters. Epochs and the sequence numbers of intents rise by one at a time,
 * and the highest value wins. They reach a few thousand in the life of a cluster, or some millions
 * after an accepted loss. One message from a faulty member could push them to the end of their
 * range, and no later acquire or command would take effect. So a message whose counters leap is
 * rejected as a whole. If an older version has stored such values, they are dropped here and
 * learned again from the other nodes.
 */
#include "counter_check.h"

#include "update.h"

/* At one increment a second, a counter needs more than a century for this distance. */
static const uint64_t farthest = 1ULL << 32;
static const uint64_t end = 1ULL << 62; /* no cluster gets near it */

static bool leaps(uint64_t ours, uint64_t theirs)
{
	return theirs > ours && theirs - ours > farthest;
}

static bool service_leaps(const struct core *core, const struct message_service *report)
{
	service_each(core, service) {
		const struct core_durable_service *ours = service->durable;

		if (service->name_digest == report->name)
			return leaps(ours->epoch, report->epoch) ||
			       leaps(ours->epoch, report->state.last_epoch) ||
			       leaps(ours->target.sequence, report->target.sequence) ||
			       leaps(ours->stopped.sequence, report->stopped.sequence) ||
			       leaps(ours->maintenance.sequence, report->maintenance.sequence);
	}
	return false;
}

static bool node_leaps(const struct core *core, uint32_t nodeid, uint64_t standby)
{
	for (unsigned i = 0; i < CORE_NODES; i++)
		if (core->durable.nodes[i].nodeid == nodeid)
			return leaps(core->durable.nodes[i].standby.sequence, standby);
	return leaps(0, standby);
}

bool counter_check_rejects(const struct core *core, const struct message *message)
{
	for (unsigned i = 0; i < message->service_count; i++)
		if (service_leaps(core, &message->services[i]))
			return true;
	for (unsigned i = 0; i < message->standby_count; i++)
		if (node_leaps(core, message->standby[i].nodeid,
			       message->standby[i].intent.sequence))
			return true;
	return message->type == MESSAGE_ACQUIRE &&
	       leaps(message->services[0].epoch, message->epoch);
}

/* Keeps the value, which the operator has set. A node that knows a later value has a higher
   sequence number. */
static bool forget_sequence(struct core_intent *intent)
{
	if (intent->sequence < end)
		return false;
	intent->sequence = 1;
	return true;
}

static bool forget_epoch(uint64_t *epoch, uint64_t instead)
{
	if (*epoch < end)
		return false;
	*epoch = instead;
	return true;
}

void counter_check_forget(struct core *core)
{
	bool any = false;

	array_each(service, core->durable.services, core->durable.service_count) {
		any |= forget_epoch(&service->epoch, 0);
		any |= forget_epoch(&service->held_epoch, 1); /* the claim itself is real */
		any |= forget_sequence(&service->target);
		any |= forget_sequence(&service->stopped);
		any |= forget_sequence(&service->maintenance);
	}
	for (unsigned i = 0; i < CORE_NODES; i++)
		any |= forget_sequence(&core->durable.nodes[i].standby);
	if (any)
		update_record_node(core, REASON_STORE_LEAPS, core->self);
}
