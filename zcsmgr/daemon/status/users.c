/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "users.h"

#include <string.h>

#include "field.h"
#include "resource_complaints.h"
#include "situation.h"

/* A busy host may answer one check late although it serves all the time. A degraded period shorter
   than this does not restart the uptime. */
enum { MOMENT_MS = 30 * 1000 };

const char *users_state_name(enum users_state state)
{
	static const char *const names[] = {"unknown", "served", "in doubt", "not served"};

	return names[state];
}

/* node 0: any. */
static bool has_why(const struct core_service_status *service, enum reason_code code, uint32_t node)
{
	for (unsigned i = 0; i < service->why_count; i++)
		if (service->why[i].code == code && (node == 0 || service->why[i].node == node))
			return true;
	return false;
}

static bool lacks_carrier(const struct core_service_status *service)
{
	return has_why(service, REASON_WHY_CARRIER, service->holder);
}

/* Whether the active node cannot reach the gateway while a standby can. */
static bool lacks_gateway(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct core_service_status *service = &status->services[index];

	if (!has_why(service, REASON_WHY_GATEWAY, service->holder))
		return false;
	for (unsigned i = 0; i < status->node_count; i++) {
		uint32_t nodeid = status->nodes[i].nodeid;
		const char *name = situation_node_name(situation->settings, nodeid);

		if (name && config_has_node(&situation->config->services[index], name) &&
		    situation_seen(status, nodeid) != CORE_NONE &&
		    !has_why(service, REASON_WHY_GATEWAY, nodeid))
			return true;
	}
	return false;
}

/* No reachable node runs the service: whether an unreachable one might. */
static bool may_run_unseen(const struct core_service_status *service)
{
	for (unsigned i = 0; i < service->why_count; i++)
		switch (service->why[i].code) {
		case REASON_WHY_NO_COROSYNC:
		case REASON_WHY_RING:
		case REASON_WHY_STATE:
		case REASON_WHY_PROBING:
		case REASON_WHY_CLEARANCE:
		case REASON_WHY_HOLDER_ABSENT:
		case REASON_WHY_ANSWERED:
			return true;
		default:
			break;
		}
	return false;
}

/* Whether the service is degraded although it is up on the active node. DRBD's settings make no
   difference to its clients. */
static bool is_in_doubt(const struct situation *situation, unsigned index, int holder)
{
	const struct core_service_status *service = &situation->status->services[index];
	json_auto_t *complaints = complaints_of(situation, (unsigned)holder);
	bool doubt = false;

	json_each(line, complaints)
		doubt = doubt ||
			(field_is(line, "service", situation->config->services[index].name) &&
			 !field_is(line, "code", "WHY_DRBD_SETTING"));
	return doubt || lacks_carrier(service) || lacks_gateway(situation, index) ||
	       has_why(service, REASON_WHY_NEEDS, service->holder) ||
	       has_why(service, REASON_WHY_LDAP, service->holder);
}

enum users_state users_state_now(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct core_service_status *service = &status->services[index];
	int holder = situation_seen(status, service->holder);

	if (holder == CORE_NONE)
		return may_run_unseen(service) || !status->connected ? USERS_UNKNOWN
								     : USERS_NOT_SERVED;
	/* With until, only a part is up, as the operator wants it. */
	if (status->nodes[holder].quiet || service->phase == PHASE_UNKNOWN || service->until)
		return USERS_UNKNOWN;
	if (service->phase != PHASE_ACTIVE || service->partly_up ||
	    (service->storage_known[holder] && service->storage[holder].suspended))
		return USERS_NOT_SERVED;
	return is_in_doubt(situation, index, holder) ? USERS_IN_DOUBT : USERS_SERVED;
}

/* Other complaints, such as little free space, can last for weeks while the service is served. */
static bool is_failing(const struct situation *situation, unsigned index, int holder)
{
	json_auto_t *complaints = complaints_of(situation, (unsigned)holder);

	json_each(line, complaints) {
		if (field_is(line, "service", situation->config->services[index].name) &&
		    (field_is(line, "code", "WHY_NO_ANSWER") ||
		     field_is(line, "code", "WHY_RESOURCE_FAILED")))
			return true;
	}
	return false;
}

/* No node in contact has the service. In maintenance mode, the core does not look for it. */
static enum users_evidence evidence_unheld(const struct core_status *status,
					   const struct core_service_status *service)
{
	if (!status->connected || (service->maintenance && service->holder == 0))
		return EVIDENCE_NONE;
	if (has_why(service, REASON_WHY_CLEARANCE, 0) || service->maintenance)
		return EVIDENCE_LOST;
	return may_run_unseen(service) || !status->settled ? EVIDENCE_NONE : EVIDENCE_DOWN;
}

enum users_evidence users_evidence_now(const struct situation *situation, unsigned index)
{
	const struct core_status *status = situation->status;
	const struct core_service_status *service = &status->services[index];
	enum users_state state = users_state_now(situation, index);
	int holder = situation_seen(status, service->holder);

	if (holder == CORE_NONE)
		return evidence_unheld(status, service);
	if (status->nodes[holder].silent && !status->nodes[holder].self)
		return EVIDENCE_LOST;
	if (state == USERS_UNKNOWN)
		return service->until ? EVIDENCE_DOWN : EVIDENCE_NONE;
	if (state == USERS_NOT_SERVED)
		return service->phase == PHASE_ACTIVE && !service->partly_up ? EVIDENCE_FROZEN
									     : EVIDENCE_DOWN;
	if (lacks_carrier(service))
		return EVIDENCE_DOWN;
	if (lacks_gateway(situation, index))
		return EVIDENCE_NO_GATEWAY;
	/* A new daemon adopts a service before DRBD's monitor reports whether I/O is suspended. */
	if (situation->config->services[index].resources[0].type == RESOURCE_DRBD &&
	    !service->storage_known[holder])
		return EVIDENCE_NONE;
	return state == USERS_IN_DOUBT && is_failing(situation, index, holder) ? EVIDENCE_FAILING
									       : EVIDENCE_SERVED;
}

static void change_state(struct users *users, enum users_state state, struct users_since now)
{
	bool short_doubt = users->state == USERS_IN_DOUBT && state == USERS_SERVED &&
			   users->served_since.ms != 0 && now.ms < users->since.ms + MOMENT_MS;

	users->since = short_doubt ? users->served_since : now;
	if (state != USERS_IN_DOUBT)
		users->served_since =
			state == USERS_SERVED ? users->since : (struct users_since){0};
	users->state = state;
}

static void follow(struct users *users, enum users_state state,
		   const struct core_service_status *service, uint64_t now_ms)
{
	const struct users_since since = {.ms = now_ms, .at_least = !users->followed};

	if (!users->followed || users->state != state)
		change_state(users, state, since);
	if (!users->followed || users->holder != service->holder || users->phase != service->phase)
		users->phase_since =
			(struct users_since){.ms = now_ms,
					     .at_least = service->phase == PHASE_ACTIVE &&
							 users->phase != PHASE_STARTING};
	users->followed = true;
	users->holder = service->holder;
	users->phase = service->phase;
}

void users_follow(struct users users[CONFIG_SERVICES], const struct situation *situation)
{
	for (unsigned i = 0; i < situation->status->service_count; i++)
		follow(&users[i], users_state_now(situation, i), &situation->status->services[i],
		       situation->now_ms);
}

void users_remap(struct users users[CONFIG_SERVICES], const struct config *from,
		 const struct config *to)
{
	struct users old[CONFIG_SERVICES];

	memcpy(old, users, sizeof(old));
	for (unsigned i = 0; i < CONFIG_SERVICES; i++) {
		int before = i < to->service_count ? config_find_service(from, to->services[i].name)
						   : CORE_NONE;

		users[i] = before >= 0 ? old[before] : (struct users){0};
	}
}
