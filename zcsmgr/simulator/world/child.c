/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Child processes: how long an operation takes, how it ends, and what it leaves behind. */
#include "internal.h"

#include <string.h>
#include <sys/param.h>

#include "config_spare.h"

enum {
	STEP_MS = 200,		      /* how long a start or stop takes, about */
	PROGRESS_MS = 30 * 60 * 1000, /* how long slow work progresses */
	PROBE_MS = 50,
	LDAP_PROBE_MS = 5000,
	DETECT_TIME_MS = 1000,
	PREFLIGHT_TIME_MS = 2,
};

static struct child *find_child(struct sim *sim, int node, uint64_t id)
{
	for (unsigned i = 0; i < SIM_CHILDREN; i++)
		if (sim->machines[node].children[i].used &&
		    sim->machines[node].children[i].operation.id == id)
			return &sim->machines[node].children[i];
	return NULL;
}

static enum sim_end take_order(struct sim *sim, int node, const struct core_operation *operation)
{
	const struct machine *machine = &sim->machines[node];
	uint32_t resource = 1U << operation->resource;

	if (operation->operation == OPERATION_STOP &&
	    machine->stop_obstacles[operation->service] & resource)
		return SIM_END_BUSY;
	if (operation->operation == OPERATION_START &&
	    machine->start_obstacles[operation->service] & resource)
		return SIM_END_FAILS;
	array_each(order, sim->fails, sim->fail_count) {
		if (order->times == 0 || order->node != node ||
		    order->service != operation->service ||
		    order->resource != operation->resource ||
		    order->operation != operation->operation)
			continue;
		order->times--;
		return order->end;
	}
	return SIM_END_WELL;
}

/* When the executor kills an operation that progresses, or that waits above a frozen disk. */
static uint64_t longest_ms(const struct sim *sim, const struct core_operation *operation)
{
	const struct service_config *service = &sim->config->services[operation->service];

	return (uint64_t)operation->timeout_ms +
	       config_spare_ms(&service->resources[operation->resource], operation->operation);
}

static uint64_t time_of(struct sim *sim, const struct child *child)
{
	const struct core_operation *operation = &child->operation;
	uint64_t time_ms = random_between(sim, STEP_MS / 4, STEP_MS * 2);

	if (child->end == SIM_END_HANGS || child->end == SIM_END_STICKS)
		return operation->timeout_ms;
	if (child->end == SIM_END_SLOW)
		return operation->timeout_ms * 9 / 10;
	if (child->end == SIM_END_PROGRESSES)
		return MIN(PROGRESS_MS, longest_ms(sim, operation));
	/* These make one short call that waits for no disk. */
	if (operation->operation == OPERATION_PROBE || operation->operation == OPERATION_HOLD ||
	    operation->operation == OPERATION_DISCONNECT ||
	    operation->operation == OPERATION_CONNECT)
		time_ms = random_between(sim, PROBE_MS / 2, PROBE_MS * 2);
	if (operation->operation == OPERATION_DETECT)
		time_ms = DETECT_TIME_MS;
	if (operation->operation == OPERATION_PREFLIGHT)
		time_ms = PREFLIGHT_TIME_MS;
	return time_ms < operation->timeout_ms ? time_ms : operation->timeout_ms;
}

static void wait_more(struct sim *sim, int node, const struct child *child, uint64_t delay_ms)
{
	queue_add(sim, delay_ms, EVENT_CHILD, node)->number = child->operation.id;
}

void child_run(struct sim *sim, int node, const struct core_operation *operation)
{
	struct machine *machine = &sim->machines[node];

	array_each(child, machine->children, SIM_CHILDREN) {
		if (child->used)
			continue;
		memset(child, 0, sizeof(*child));
		child->used = true;
		child->operation = *operation;
		child->started_ms = sim->now_ms;
		child->life = machine->life;
		child->end = take_order(sim, node, operation);
		if (machine->drbd_hung &&
		    resource_is_replicated(sim, operation->service, operation->resource))
			child->end = SIM_END_STICKS;
		if (operation->operation == OPERATION_START)
			machine->began[operation->service] = true;
		wait_more(sim, node, child, time_of(sim, child));
		if (operation->operation == OPERATION_START && operation->resource == 0)
			verify_start(sim, node, operation->service);
		return;
	}
}

void child_cancel(struct sim *sim, int node, uint64_t id)
{
	struct child *child = find_child(sim, node, id);

	if (!child || child->end == SIM_END_STICKS)
		return;
	child->cancelled = true;
	wait_more(sim, node, child, 20);
}

static void notify_end(struct sim *sim, int node, const struct child *child, enum outcome outcome)
{
	struct notice notice = {.event.type = CORE_OPERATION};

	if (!daemon_runs(sim, node) || child->life != sim->machines[node].life)
		return;
	notice.event.operation.id = child->operation.id;
	notice.event.operation.outcome = outcome;
	daemon_notify(sim, node, &notice);
}

static void finish(struct sim *sim, int node, struct child *child, enum outcome outcome)
{
	struct child ended = *child;

	child->used = false;
	if (ended.operation.operation == OPERATION_DISCARD)
		volume_give_way_no_more(sim, node, ended.operation.service);
	notify_end(sim, node, &ended, outcome);
}

/* The driver tries again once a second until the deadline. */
static void try_again(struct sim *sim, int node, struct child *child)
{
	uint64_t end_ms = child->started_ms + child->operation.timeout_ms;

	if (sim->now_ms + 1000 <= end_ms)
		wait_more(sim, node, child, 1000);
	else
		finish(sim, node, child, OUTCOME_TIMEOUT);
}

static void promote(struct sim *sim, int node, struct child *child)
{
	int service = child->operation.service;
	bool waits = false;
	enum outcome outcome;

	/* The deadline has passed while the fence-peer handler refused the promotion. */
	if (child->was_refused && sim->now_ms > child->started_ms + child->operation.timeout_ms) {
		finish(sim, node, child, OUTCOME_TIMEOUT);
		return;
	}
	outcome = child->operation.generation != 0
			  ? volume_force(sim, node, service, child->operation.generation)
			  : volume_promote(sim, node, service, &waits);
	if (waits)
		return; /* child_promoted() goes on */
	if (outcome == OUTCOME_TIMEOUT) {
		try_again(sim, node, child);
		return;
	}
	if (outcome == OUTCOME_OK)
		sim->machines[node].starts[service][0]++;
	finish(sim, node, child, outcome);
}

void child_promoted(struct sim *sim, int node, int service, enum outcome outcome)
{
	array_each(child, sim->machines[node].children, SIM_CHILDREN) {
		if (!child->used || child->operation.service != service ||
		    child->operation.operation != OPERATION_START || child->operation.resource != 0)
			continue;
		child->was_refused = outcome != OUTCOME_OK;
		wait_more(sim, node, child, child->was_refused ? 1000 : 1);
	}
}

/* Zimbra's start waits until LDAP answers or its time is over, and is then repeated. */
static bool awaits_ldap(struct sim *sim, int node, struct child *child)
{
	const struct core_operation *operation = &child->operation;
	bool lacks_ldap = sim->machines[node].lacks_ldap[operation->service];

	if (resource_type_of(sim, operation->service, operation->resource) != RESOURCE_ZIMBRA ||
	    (!lacks_ldap && !child->has_waited))
		return false;
	child->has_waited = true;
	if (lacks_ldap &&
	    sim->now_ms + LDAP_PROBE_MS < child->started_ms + longest_ms(sim, operation))
		wait_more(sim, node, child, LDAP_PROBE_MS);
	else
		finish(sim, node, child, OUTCOME_POSTPONED);
	return true;
}

static void start(struct sim *sim, int node, struct child *child)
{
	int service = child->operation.service, resource = child->operation.resource;

	if (awaits_ldap(sim, node, child))
		return;
	if (resource_is_replicated(sim, service, resource)) {
		promote(sim, node, child);
		return;
	}
	/* An address that this node has already needs no search for other users. */
	if (resource_type_of(sim, service, resource) == RESOURCE_ADDRESS &&
	    !child->operation.peer_fenced && !sim_is_up(sim, node, service, resource) &&
	    resource_answers_elsewhere(sim, node, &child->operation)) {
		finish(sim, node, child, OUTCOME_FOREIGN);
		return;
	}
	if (!resource_has_its_base(sim, node, service, resource)) {
		finish(sim, node, child, OUTCOME_FAILED);
		return;
	}
	sim->machines[node].starts[service][resource]++;
	resource_set(sim, node, service, resource, RES_UP);
	finish(sim, node, child, OUTCOME_OK);
}

static void stop(struct sim *sim, int node, struct child *child)
{
	int service = child->operation.service, resource = child->operation.resource;
	enum outcome outcome = OUTCOME_OK;

	if (resource_is_used(sim, node, service, resource))
		outcome = OUTCOME_FAILED;
	else if (resource_is_replicated(sim, service, resource))
		outcome = volume_demote(sim, node, service);
	else
		resource_set(sim, node, service, resource, RES_DOWN);
	if (outcome == OUTCOME_TIMEOUT)
		try_again(sim, node, child);
	else
		finish(sim, node, child, outcome);
}

static enum outcome probe(struct sim *sim, int node, int service, int resource)
{
	if (resource_is_replicated(sim, service, resource))
		return sim_is_up(sim, node, service, resource) ? OUTCOME_UP : OUTCOME_DOWN;
	switch (sim->machines[node].up[service][resource]) {
	case RES_DOWN:
		return OUTCOME_DOWN;
	case RES_UP:
		if (sim->machines[node].sick[service][resource] == VERDICT_FAILED)
			return OUTCOME_PARTIAL;
		return OUTCOME_UP;
	case RES_HALF:
		break;
	}
	return OUTCOME_PARTIAL;
}

/* What the drivers find in the resource and in those above it. */
static enum outcome preflight(struct sim *sim, int node, int service, int lowest)
{
	const struct service_config *config = &sim->config->services[service];
	const struct machine *machine = &sim->machines[node];
	const struct side *side = side_of(sim, node, service);

	for (int i = lowest; i < (int)config->resource_count; i++) {
		bool is_up = sim_is_up(sim, node, service, i),
		     is_required = !config->resources[i].optional;

		if ((is_up && machine->stop_obstacles[service] & 1U << i) ||
		    (is_required && machine->start_obstacles[service] & 1U << i) ||
		    (is_required && config->resources[i].type == RESOURCE_ADDRESS &&
		     sim->foreign[service]) ||
		    (is_up && resource_is_replicated(sim, service, i) &&
		     (side->suspended || sim->repl_slow)))
			return OUTCOME_BUSY;
	}
	return OUTCOME_OK;
}

static void connect_copies(struct sim *sim, int node, struct child *child)
{
	int service = child->operation.service;
	enum outcome outcome =
		child->operation.operation == OPERATION_RECONNECT
			? volume_reconnect(sim, node, service)
			: volume_give_way(sim, node, service, child->operation.generation);

	if (outcome == OUTCOME_TIMEOUT)
		try_again(sim, node, child);
	else
		finish(sim, node, child, outcome);
}

static void end_well(struct sim *sim, int node, struct child *child)
{
	int service = child->operation.service, resource = child->operation.resource;

	switch (child->operation.operation) {
	case OPERATION_START:
		start(sim, node, child);
		break;
	case OPERATION_STOP:
		stop(sim, node, child);
		break;
	case OPERATION_PROBE:
		finish(sim, node, child, probe(sim, node, service, resource));
		break;
	case OPERATION_DETECT:
		finish(sim, node, child,
		       resource_answers_elsewhere(sim, node, &child->operation) ? OUTCOME_FOREIGN
										: OUTCOME_OK);
		break;
	case OPERATION_OUTDATE:
		finish(sim, node, child, volume_outdate(sim, node, service));
		break;
	case OPERATION_RESUME:
		finish(sim, node, child, volume_resume(sim, node, service));
		break;
	case OPERATION_DISCARD:
	case OPERATION_RECONNECT:
		connect_copies(sim, node, child);
		break;
	case OPERATION_HOLD:
	case OPERATION_CONNECT:
		finish(sim, node, child,
		       volume_hold(sim, node, service,
				   child->operation.operation == OPERATION_HOLD));
		break;
	case OPERATION_DISCONNECT:
		finish(sim, node, child, volume_disconnect(sim, node, service));
		break;
	case OPERATION_INVALIDATE:
		finish(sim, node, child,
		       volume_invalidate(sim, node, service, child->operation.generation));
		break;
	case OPERATION_PREFLIGHT:
		finish(sim, node, child, preflight(sim, node, service, resource));
		break;
	}
}

/* A child that was killed, or has failed, may leave its work half done. */
static void leave_half(struct sim *sim, int node, const struct core_operation *operation)
{
	int service = operation->service, resource = operation->resource;
	unsigned luck = (unsigned)(random_next(sim) % 3);
	bool leftover = sim->machines[node].leftover[service][resource];

	if (operation->operation == OPERATION_DISCARD)
		volume_give_way_no_more(sim, node, service);
	if ((operation->operation != OPERATION_START && operation->operation != OPERATION_STOP) ||
	    resource_is_replicated(sim, service, resource) ||
	    (operation->operation == OPERATION_START &&
	     !resource_has_its_base(sim, node, service, resource)) ||
	    (operation->operation == OPERATION_STOP &&
	     (luck == 0 || resource_is_used(sim, node, service, resource) ||
	      sim->machines[node].up[service][resource] == RES_DOWN)))
		return;
	if (operation->operation == OPERATION_START && luck == 0)
		return;
	resource_set(sim, node, service, resource,
		     luck == 1				       ? RES_HALF
		     : operation->operation == OPERATION_START ? RES_UP
							       : RES_DOWN);
	sim->machines[node].leftover[service][resource] =
		leftover && luck == 1 && operation->operation == OPERATION_STOP;
}

/* A start looks for other users only of an address that this node does not have yet. */
static bool has_no_rival(const struct sim *sim, int node, const struct core_operation *operation)
{
	return operation->operation == OPERATION_START &&
	       (resource_type_of(sim, operation->service, operation->resource) !=
			RESOURCE_ADDRESS ||
		sim_is_up(sim, node, operation->service, operation->resource));
}

static void end_lying(struct sim *sim, int node, struct child *child)
{
	const struct core_operation operation = child->operation;

	if (operation.operation == OPERATION_PROBE) {
		finish(sim, node, child, OUTCOME_DOWN);
		return;
	}
	/* Otherwise only a start can lie: after a stop the drivers check the result. */
	if (operation.operation != OPERATION_START ||
	    resource_is_replicated(sim, operation.service, operation.resource)) {
		finish(sim, node, child, OUTCOME_FAILED);
		return;
	}
	finish(sim, node, child, OUTCOME_OK);
	resource_broke(sim, node, operation.service, operation.resource);
}

void child_ended(struct sim *sim, int node, uint64_t id)
{
	struct machine *machine = &sim->machines[node];
	struct child *child = find_child(sim, node, id);

	if (!child || child->stuck)
		return;
	if (machine_is_stalled(machine)) {
		wait_more(sim, node, child, 200);
		return;
	}
	if (child->cancelled) {
		leave_half(sim, node, &child->operation);
		finish(sim, node, child, OUTCOME_FAILED);
		return;
	}
	if (resource_is_frozen(sim, node, child->operation.service, child->operation.resource) &&
	    child->operation.operation != OPERATION_PROBE) {
		if (sim->now_ms < child->started_ms + longest_ms(sim, &child->operation))
			wait_more(sim, node, child, 500);
		else
			finish(sim, node, child, OUTCOME_TIMEOUT);
		return;
	}
	switch (child->end) {
	case SIM_END_WELL:
	case SIM_END_SLOW:
	case SIM_END_PROGRESSES:
		end_well(sim, node, child);
		break;
	case SIM_END_FAILS:
		finish(sim, node, child, OUTCOME_FAILED);
		break;
	case SIM_END_HALF:
		leave_half(sim, node, &child->operation);
		finish(sim, node, child, OUTCOME_FAILED);
		break;
	case SIM_END_HANGS:
		leave_half(sim, node, &child->operation);
		finish(sim, node, child, OUTCOME_TIMEOUT);
		break;
	case SIM_END_STICKS:
		child->stuck = true;
		notify_end(sim, node, child, OUTCOME_STUCK);
		break;
	case SIM_END_LIES:
		end_lying(sim, node, child);
		break;
	case SIM_END_BUSY:
		finish(sim, node, child,
		       child->operation.operation == OPERATION_STOP ? OUTCOME_BUSY
								    : OUTCOME_FAILED);
		break;
	case SIM_END_FOREIGN:
		if (has_no_rival(sim, node, &child->operation))
			end_well(sim, node, child);
		else
			finish(sim, node, child,
			       child->operation.operation == OPERATION_PROBE ? OUTCOME_FAILED
									     : OUTCOME_FOREIGN);
		break;
	}
}

void child_unstick(struct sim *sim, int node)
{
	array_each(child, sim->machines[node].children, SIM_CHILDREN) {
		if (child->end == SIM_END_STICKS)
			child->end = SIM_END_HANGS; /* it can be killed after all */
		if (!child->used || !child->stuck)
			continue;
		leave_half(sim, node, &child->operation);
		finish(sim, node, child, OUTCOME_TIMEOUT);
	}
}

bool child_reap(struct sim *sim, int node)
{
	array_each(child, sim->machines[node].children, SIM_CHILDREN) {
		if (!child->used)
			continue;
		if (child->stuck)
			return false;
		leave_half(sim, node, &child->operation);
		child->used = false;
	}
	return true;
}
