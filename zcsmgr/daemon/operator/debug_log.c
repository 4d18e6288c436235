/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "debug_log.h"

#include <inttypes.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <string.h>

#include "digest.h"
#include "explain.h"
#include "field.h"
#include "log.h"
#include "names.h"
#include "request.h"
#include "text.h"

/* ---- names ---------------------------------------------------------------------------------- */

/* Returned by value, so that one line can have several. */
struct name {
	char text[2 * CONFIG_NAME_SIZE + 2];
};

static struct name node_name(const struct context *context, uint32_t nodeid)
{
	const char *known = situation_node_name(&context->settings, nodeid);
	struct name name;

	if (known)
		snprintf(name.text, sizeof(name.text), "%s", known);
	else
		snprintf(name.text, sizeof(name.text), "node %" PRIu32, nodeid);
	return name;
}

/* A reload may have removed the service since the event was queued. */
static const char *service_name(const struct context *context, int service)
{
	if (service < 0 || (unsigned)service >= context->config->service_count)
		return "(removed)";
	return context->config->services[service].name;
}

/* "zimbra: filesystem" */
static struct name resource_name(const struct context *context, int service, int resource)
{
	const struct config *config = context->config;
	bool known = service >= 0 && (unsigned)service < config->service_count && resource >= 0 &&
		     (unsigned)resource < config->services[service].resource_count;
	struct name name;

	snprintf(name.text, sizeof(name.text), "%s: %s", service_name(context, service),
		 known ? config->services[service].resources[resource].name : "(removed)");
	return name;
}

/* ---- events --------------------------------------------------------------------------------- */

static void log_members(const struct context *context, const struct core_event *event)
{
	static const char *const causes[] = {
		[CORE_LEAVE] = "clean exit",
		[CORE_PROCDOWN] = "daemon down",
		[CORE_NODEDOWN] = "node down",
	};
	char list[QB_LOG_MAX_LEN] = "";

	for (unsigned i = 0; i < event->members.member_count; i++)
		text_join(list, sizeof(list), ", ", "%s",
			  node_name(context, event->members.members[i].nodeid).text);
	for (unsigned i = 0; i < event->members.joined_count; i++)
		text_append(list, sizeof(list), "; %s joined",
			    node_name(context, event->members.joined[i].nodeid).text);
	for (unsigned i = 0; i < event->members.left_count; i++)
		text_append(list, sizeof(list), "; %s left (%s)",
			    node_name(context, event->members.left[i].nodeid).text,
			    causes[event->members.left[i].reason]);
	log_debug("event: process group: %s", list);
}

static void log_ring(const struct context *context, const struct core_event *event)
{
	char list[QB_LOG_MAX_LEN] = "";

	for (unsigned i = 0; i < event->ring.nodeid_count; i++)
		text_join(list, sizeof(list), ", ", "%s",
			  node_name(context, event->ring.nodeids[i]).text);
	log_debug("event: ring %" PRIu32 ".%" PRIx64 ": %s", event->ring.ring.nodeid,
		  event->ring.ring.seq, list);
}

/* Without the percentage of a resync, which would repeat the line a hundred times. */
static void log_replica(struct debug_log *debug, const struct core_event *event, bool always)
{
	const struct storage *storage = &event->storage.storage;
	uint64_t *logged = &debug->replica[event->storage.service], digest;
	char line[256];

	snprintf(line, sizeof(line), "%s: replica ",
		 service_name(debug->context, event->storage.service));
	if (!storage->known || !storage->configured)
		text_append(line, sizeof(line), "%s", storage->known ? "down" : "unknown");
	else
		text_append(line, sizeof(line), "%s/%s, peer %s/%s, %s%s%s%s",
			    names_role(storage->role), names_disk(storage->disk),
			    names_role(storage->peer_role), names_disk(storage->peer_disk),
			    names_link(storage->link), storage->syncing ? ", resync" : "",
			    storage->suspended ? ", I/O suspended" : "",
			    storage->split_brain ? ", split brain" : "");
	digest = digest_add_text(DIGEST_OF_NOTHING, line);
	if (always || digest != *logged)
		log_debug("event: %s", line);
	*logged = digest;
}

static void log_fence_result(const struct context *context, const struct core_event *event)
{
	static const char *const probes[] = {
		[PROBE_UNKNOWN] = "",
		[PROBE_PEER] = "; the peer answers on the client network",
		[PROBE_GATEWAY_ONLY] = "; the gateway answers, the peer does not",
		[PROBE_NOBODY] = "; neither the gateway nor the peer answers",
	};

	log_debug("event: %s: fence call %" PRIu64 " ended: %s%s%s",
		  node_name(context, event->fence.nodeid).text, event->fence.id,
		  event->fence.ok ? "ok" : "failed", event->fence.off ? ", power is off" : "",
		  probes[event->fence.probe]);
}

static void log_command(const struct context *context, const struct core_command *command)
{
	char line[256];

	snprintf(line, sizeof(line), "%s", request_verb_name(command->verb));
	if (command->verb == CORE_VERB_MAINTENANCE)
		text_append(line, sizeof(line), " %s", command->on ? "on" : "off");
	if (command->service != CORE_NONE)
		text_append(line, sizeof(line), " %s", service_name(context, command->service));
	if (command->nodeid != 0)
		text_append(line, sizeof(line), " %s", node_name(context, command->nodeid).text);
	if (command->until != 0)
		text_append(line, sizeof(line), " up to resource %u", command->until);
	log_debug("event: command: %s%s%s", line, command->force ? " --force" : "",
		  command->accept_loss ? " --accept-loss" : "");
}

/* If a self-fence fails, the core keeps asking for it. */
static bool begins_self_fence(const struct debug_log *debug)
{
	return debug->update->reset && !debug->self_fencing->again.handle;
}

static bool has_effect(const struct debug_log *debug)
{
	const struct core_update *update = debug->update;

	return update->record_count > 0 || update->cancel_count > 0 ||
	       update->operation_count > 0 || update->fence_count > 0 || update->answer_count > 0 ||
	       update->stage || update->switched || update->left || begins_self_fence(debug);
}

static bool is_routine(const struct core_event *event)
{
	return event->type == CORE_TICK || event->type == CORE_MESSAGE ||
	       (event->type == CORE_WATCH && event->watch.verdict == VERDICT_OK) ||
	       (event->type == CORE_STORED && event->stored.ok);
}

void debug_log_event(struct debug_log *debug, const struct core_event *event)
{
	const struct step_cause *cause = debug->cause;

	if (!debug->on || (is_routine(event) && !has_effect(debug)))
		return;
	switch (event->type) {
	case CORE_TICK:
		log_debug("event: timer");
		break;
	case CORE_CONNECTED:
		log_debug("event: connected to Corosync");
		break;
	case CORE_DISCONNECTED:
		log_debug("event: disconnected from Corosync");
		break;
	case CORE_MEMBERS:
		log_members(debug->context, event);
		break;
	case CORE_RING:
		log_ring(debug->context, event);
		break;
	case CORE_QUORUM:
		log_debug("event: ring %" PRIu32 ".%" PRIx64 " is %s", event->quorum.ring.nodeid,
			  event->quorum.ring.seq,
			  event->quorum.quorate ? "quorate" : "not quorate");
		break;
	case CORE_MESSAGE:
		log_debug("event: message from %s",
			  node_name(debug->context, event->message.nodeid).text);
		break;
	case CORE_OPERATION:
		log_debug("event: %s operation %" PRIu64 " ended: %s",
			  resource_name(debug->context, cause->service, cause->resource).text,
			  event->operation.id, names_outcome(event->operation.outcome));
		break;
	case CORE_WATCH:
		log_debug("event: %s monitor: %s",
			  resource_name(debug->context, event->watch.service, event->watch.resource)
				  .text,
			  names_verdict(event->watch.verdict));
		break;
	case CORE_STORAGE:
		log_replica(debug, event, has_effect(debug));
		break;
	case CORE_CARRIER:
		log_debug("event: %s: the VIP's interface has %s carrier",
			  service_name(debug->context, event->carrier.service),
			  event->carrier.ok ? "a" : "no");
		break;
	case CORE_NEEDS:
		log_debug("event: %s: first needed unit that is not active: %u (0: none)",
			  service_name(debug->context, event->needs.service), event->needs.unmet);
		break;
	case CORE_LDAP:
		break; /* the core logs each change */
	case CORE_GATEWAY:
		log_debug("event: gateway %s",
			  event->gateway.reached ? "reachable" : "unreachable");
		break;
	case CORE_CLOCK_JUMP:
		log_debug("event: this node was paused");
		break;
	case CORE_FENCE:
		log_fence_result(debug->context, event);
		break;
	case CORE_STORED:
		log_debug("event: state file %s", event->stored.ok ? "written" : "not written");
		break;
	case CORE_COMMAND:
		log_command(debug->context, &event->command);
		break;
	case CORE_WATCHDOG:
		log_debug("event: watchdog %s", event->watchdog.timeout_ms ? "armed" : "not armed");
		break;
	case CORE_FENCE_PEER:
		log_debug("event: %s: DRBD fence-peer request %" PRIu64,
			  service_name(debug->context, event->fence_peer.service),
			  event->fence_peer.id);
		break;
	case CORE_STAGED:
		log_debug("event: new configuration %s", event->staged.ok ? "read" : "rejected");
		break;
	case CORE_SHUTDOWN:
		log_debug("event: request to move the services away and exit");
		break;
	case CORE_DETACH:
		log_debug("event: request to exit and leave the services running");
		break;
	}
}

/* ---- decisions and actions ------------------------------------------------------------------ */

/* The event log has these too, but it leaves out repeats, and the daemon's log has no codes. */
static void log_decisions(const struct debug_log *debug)
{
	const struct core_update *update = debug->update;
	struct situation situation;
	char text[QB_LOG_MAX_LEN];

	overview_situation(debug->overview, &situation);
	for (unsigned i = 0; i < update->record_count; i++) {
		situation_sentence(&situation, &update->records[i], text, sizeof(text));
		log_debug("decision: %s: %s", names_reason_code(update->records[i].code), text);
	}
}

static void log_operation(const struct context *context, const struct core_operation *operation)
{
	log_debug("action: %s %s (operation %" PRIu64 ", timeout %" PRIu32 " ms)",
		  resource_name(context, operation->service, operation->resource).text,
		  names_operation(operation->operation), operation->id, operation->timeout_ms);
}

static void log_fence_call(const struct context *context, const struct core_fence *fence)
{
	static const char *const actions[] = {
		[FENCE_ASK] = "power status",
		[FENCE_OFF] = "power off",
		[FENCE_ON] = "power on",
	};

	log_debug("action: %s: %s (fence call %" PRIu64 ")", node_name(context, fence->nodeid).text,
		  actions[fence->action], fence->id);
}

void debug_log_update(const struct debug_log *debug)
{
	const struct core_update *update = debug->update;

	if (!debug->on)
		return;
	log_decisions(debug);
	if (update->switched)
		log_debug("action: apply the new configuration");
	for (unsigned i = 0; i < update->cancel_count; i++)
		log_debug("action: cancel operation or fence call %" PRIu64, update->cancels[i]);
	for (unsigned i = 0; i < update->operation_count; i++)
		log_operation(debug->context, &update->operations[i]);
	for (unsigned i = 0; i < update->fence_count; i++)
		log_fence_call(debug->context, &update->fences[i]);
	if (update->stage)
		log_debug("action: read the configuration file");
	for (unsigned i = 0; i < update->answer_count; i++)
		log_debug("action: return %d to DRBD fence-peer request %" PRIu64,
			  (int)update->answers[i].answer, update->answers[i].id);
	if (begins_self_fence(debug))
		log_debug("action: self-fence");
	if (update->left)
		log_debug("action: exit");
}

/* ---- why ------------------------------------------------------------------------------------ */

/* Steady lines have no numbers, so the failure count is added: a countdown is not a change, but
   one more failure is. */
static uint64_t digest_why(const json_t *steady, const char *service, unsigned failures)
{
	uint64_t digest = digest_add_number(digest_add_text(DIGEST_OF_NOTHING, service), failures);
	json_auto_t *why = explain_why(steady, service);

	json_each(line, why) {
		digest = digest_add_text(digest, field_text(line, "code"));
		digest = digest_add_text(digest, field_text(line, "text"));
	}
	return digest;
}

static void log_why(const json_t *lines, const char *service)
{
	json_auto_t *why = explain_why(lines, service);
	const json_t *line;
	size_t i;

	json_array_foreach(why, i, line) {
		log_debug("why: %s %zu/%zu: %s: %s", service, i + 1, json_array_size(why),
			  field_text(line, "code"), field_text(line, "text"));
	}
}

static void log_changed_whys(struct debug_log *debug)
{
	json_auto_t *steady = NULL, *lines = NULL;
	struct situation situation;
	struct core_status status;

	overview_with_status(debug->overview, &situation, &status);
	situation.steady = true;
	steady = explain(&situation);
	situation.steady = false;
	for (unsigned i = 0; i < status.service_count; i++) {
		const char *service = debug->context->config->services[i].name;
		uint64_t digest = digest_why(steady, service, status.services[i].failures);

		if (digest == debug->why[i])
			continue;
		debug->why[i] = digest;
		if (!lines)
			lines = explain(&situation);
		log_why(lines, service);
	}
}

void debug_log_why(struct debug_log *debug)
{
	if (debug->on && debug->context->core)
		log_changed_whys(debug);
}

/* ---- the switch ----------------------------------------------------------------------------- */

void debug_log_switch(struct debug_log *debug, bool on)
{
	debug->on = on;
	memset(debug->why, 0, sizeof(debug->why));
	memset(debug->replica, 0, sizeof(debug->replica));
	qb_log(LOG_NOTICE, "debug log is %s; SIGUSR2 switches it %s", on ? "on" : "off",
	       on ? "off" : "on");
	debug_log_why(debug);
}
