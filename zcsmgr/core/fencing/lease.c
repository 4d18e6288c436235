/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The lease and its watchdog. The lease is the time for which a node may run services without new
 * proof that it belongs to the majority.
 *
 * A heartbeat is a state message. It proves the majority if it is delivered back to its sender in
 * the view in which it was sent, while quorum refers to the same ring. The lease then runs from the
 * time of sending; nothing else renews it. An active node whose lease expires self-fences. The
 * watchdog is never fed beyond the lease, so this happens even if the daemon hangs.
 *
 * The other nodes rely on that. After an active node has left their majority, they wait for its
 * lease and its watchdog timeout, as it last reported them, plus a margin. But an isolated node
 * does not notice at once that it has lost the majority. So a waiting node is certain that it had
 * the majority throughout only when a heartbeat sent at the end of the wait is delivered.
 *
 * While Corosync is stalled, the other nodes may form a ring without it, and a quorum device may
 * vote for them. Corosync does not notice that as soon as it resumes: it may find the old ring's
 * token in its socket, and deliver the delayed heartbeats as if nothing had happened. So after a
 * late heartbeat, none counts as proof until Corosync must have noticed. The same holds if this
 * daemon was stalled as well, and sent none. But a heartbeat that the other nodes acknowledge
 * proves that they had formed no other ring before it was sent.
 *
 * The lease also limits how long a disconnected replica is remembered as up to date (replica.c).
 * After a whole lease without the majority it no longer is, and a majority without this node may
 * write alone (fence_peer.c). If the peer is found off within the lease, the replica stays up to
 * date for as long as that proof lasts.
 *
 * If the whole machine is paused, its clock may pause with it, and the lease would last too long.
 * So the time that a clock jump reveals is taken off the lease. In case no clock reveals it, a
 * standby feeds its watchdog, too, and the majority also waits for that to fire. If only the daemon
 * exits, that memory is lost with it, so the watchdog is disarmed and the node is not reset. Before
 * any resource is started, the watchdog is made to outlive the daemon.
 *
 * In maintenance there may be no watchdog. The memory then ends as soon as the majority may have
 * been elsewhere: other nodes formed a ring without this one, or it is alone with a quorum device.
 *
 * An active node with the only usable replica needs no lease (last_replica.c), because no other
 * node could run the service. Its lease applies again once DRBD reconnects.
 *
 * Only a daemon that has received our states waits for our lease and our watchdog. So neither is
 * needed while all other nodes have exited cleanly or are proved off. A new daemon there knows
 * nothing of them until it joins us, and our lease applies again from then on. Proof that the other
 * nodes are off also stands in for the majority (view.c), but only for as long as that proof lasts.
 *
 * With two_node, both sides of a partition have quorum, so quorum proves nothing and there is no
 * lease. The watchdog then only guards against a hung daemon.
 */
#include "lease.h"

#include "disk.h"
#include "last_replica.h"
#include "maintenance.h"
#include "peer_state.h"
#include "phase.h"
#include "replica.h"
#include "reports.h"
#include "self_fence.h"
#include "silence.h"
#include "storing.h"
#include "update.h"
#include "view.h"

enum {
	WATCHDOG_WAIT_MS = 3000, /* how long a start waits for the watchdog */
	STORE_MS = 1000,	 /* for a write of the state file */
	FIRST_MS = 10000,	 /* to prove the majority after a reload has introduced leases */
};

/* Whether a resource of any service may be up on this node. */
static bool holds(const struct core *core)
{
	service_each(core, service) {
		/* A start that has not begun holds nothing, nor does a child that only probes the
		   VIP. */
		if (service->local.phase == PHASE_STARTING && !phase_is_at_work(service))
			continue;
		if (phase_claims(service->local.phase) || disk_may_be_held(service))
			return true;
	}
	return false;
}

/* Whether the last daemon that has heard from us on that node is gone, with all that it knew. */
static bool has_forgotten_us(const struct core *core, int index)
{
	enum peer_state state = peer_state_of(core, index);

	return state == PEER_STATE_LEFT || state == PEER_STATE_OFF || state == PEER_STATE_CONFIRMED;
}

/* Other nodes may have noted our lease and our watchdog in their state files. */
static bool has_pledged(const struct core *core)
{
	service_each(core, service)
		if (phase_claims(service->local.phase) && service->durable->bound)
			return true;
	return false;
}

/* After a pause that has ended the lease, the lost node may have replaced us before it went off. */
static bool is_forgotten_by_all(const struct core *core)
{
	if (core->lease.doubt_ms != 0)
		return false;
	node_each(core, i)
		if (i != core->self && !has_forgotten_us(core, i))
			return false;
	return !has_pledged(core);
}

/* Whether no other node could take over our services by waiting for our lease. */
static bool goes_on_alone(const struct core *core)
{
	if (is_forgotten_by_all(core))
		return true;
	service_each(core, service) {
		if ((phase_claims(service->local.phase) && !last_replica_goes_on(service)) ||
		    disk_may_be_held(service))
			return false;
	}
	return true;
}

/* Whether the node may still rely on the length that this daemon or the previous one reported. */
static bool counts_on_old_length(const struct core *core, int index)
{
	const struct node *node = &core->nodes[index];

	return !node->daemon.seen ||
	       (node->daemon.incarnation != 0 &&
		!model_reached(node->daemon.acknowledged, core->index.lease_sequence));
}

/* A new configuration may lengthen the lease. But until a node that could take over has learned of
   that, it waits only for the old lease. */
static uint32_t length_ms(const struct core *core)
{
	uint32_t shortest_ms = core->lease.shortest_ms;

	if (shortest_ms == 0 || shortest_ms >= core->index.lease_ms)
		return core->index.lease_ms;
	node_each(core, i)
		if (i != core->self && model_may_serve(core, i) && counts_on_old_length(core, i))
			return shortest_ms;
	return core->index.lease_ms;
}

/* The length that the peers rely on also binds the next daemon, whatever its configuration. */
static void remember_length(struct core *core)
{
	uint32_t counted_ms = length_ms(core);

	core->lease.shortest_ms = counted_ms;
	if (!model_has_leases(core))
		counted_ms = 0;
	else if (core->self_fence.at_ms != 0)
		counted_ms = LEASE_GIVEN_UP_MS;
	if (counted_ms != core->durable.lease_ms && holds(core))
		storing_begin(core);
	core->durable.lease_ms = counted_ms;
}

/* A new configuration may also shorten the lease while the old, longer one is still running. */
uint32_t lease_report_ms(const struct core *core)
{
	uint32_t longest_ms = core->index.longest_lease_ms;
	bool runs = core->now_ms < core->index.lease_changed_ms + longest_ms;

	return runs && longest_ms > core->index.lease_ms ? longest_ms : core->index.lease_ms;
}

/* This node needed no lease until DRBD reconnected, or a new daemon joined. From then on the peers
   wait for a whole lease, as if ours had just been renewed. */
static bool is_granted(const struct core *core)
{
	return core->now_ms < core->lease.alone_ms + length_ms(core);
}

/*
 * An earlier daemon may have left services running. This daemon has not proved the majority yet, so
 * it does not feed the watchdog, and has time until that fires. In case no watchdog is armed, half
 * of its timeout is the limit. Until its state is known, the peers must not rely on it.
 */
void lease_begin(struct core *core)
{
	if (holds(core)) {
		core->watchdog.timeout_ms = core->config->watchdog_timeout_ms;
		core->lease.shortest_ms = core->durable.lease_ms;
		model_lease_is_new(core);
	}
	core->lease.proved = false;
	core->lease.until_ms = core->now_ms + core->config->watchdog_timeout_ms / 2;
}

/* Whether an armed watchdog would have reset this node while the others formed a ring without it.
   Corosync reports such a ring late, so a watchdog that was armed a moment ago proves this only if
   the memory is even younger. */
static bool was_guarded(const struct core *core)
{
	uint64_t notice_ms = core->settings.token_ms + model_new_ring_ms(core);

	return core->watchdog.timeout_ms != 0 &&
	       (core->lease.proved_since_ms >= core->watchdog.armed_ms ||
		core->now_ms >= core->watchdog.armed_ms + notice_ms);
}

/* Whether the DRBD peer was off, and so cannot write alone however long we lack the majority. After
   a boot or a suspension it needs contact with us (view.c, jump_doubt.c), which ends the proof. */
static bool is_safe_from_peer(const struct core *core, const struct service *service)
{
	return replica_peer_was_off(core, service) && !service->durable->bound && was_guarded(core);
}

static void forget_equal(struct core *core)
{
	service_each(core, service)
		if (!last_replica_goes_on(service) && !is_safe_from_peer(core, service))
			replica_forget_equal(service);
}

/* What this node knows only from memory no longer counts, except for a service that writes alone
   here. */
static void lapse(struct core *core)
{
	bool concerned = false;

	core->lease.proved = core->lease.unvoted = false;
	service_each(core, service) {
		if (phase_claims(service->local.phase) && last_replica_goes_on(service))
			continue;
		silence_may_be_taken(service);
		concerned = true;
	}
	forget_equal(core);
	reports_forget_watchdogs(core);
	model_announce(core);
	if (concerned)
		update_record_node(core, REASON_LEASE_LAPSED, core->self);
}

/* The watchdog is not armed, so the peers do not wait for the end of the lease. The operator has
   just ended maintenance, and that must be stored before the node self-fences. */
static bool must_store_first(struct core *core)
{
	return core->watchdog.timeout_ms == 0 && core->store.running != 0 &&
	       !update_is_due(core, core->store.began_ms + STORE_MS);
}

/* A clock jump has ended the lease, but somebody may only have set the clock. So an active node has
   a moment to get a heartbeat acknowledged. That is safe, since its watchdog is not fed meanwhile.
 */
bool lease_is_in_doubt(const struct core *core)
{
	return core->now_ms < core->lease.doubt_ms;
}

/* A node that was off may have had the third vote for long when we learn that it is back. It does
   not wait for a lease that only its "off" has renewed, so that lease ends with the proof. */
static void check_unvoted(struct core *core)
{
	if (core->lease.unvoted && view_matched(core) && !view_rest_is_off(core))
		lapse(core);
}

void lease_check(struct core *core)
{
	check_unvoted(core);
	if (!model_has_leases(core))
		core->lease.until_ms = core->now_ms + FIRST_MS;
	else if (!core->lease.proved)
		forget_equal(core); /* the proof that the peer is off may have ended */
	if (holds(core) && goes_on_alone(core))
		core->lease.alone_ms = core->now_ms;
	if (core->now_ms < core->lease.until_ms)
		return;
	if ((core->lease.alone_ms == 0 || !is_granted(core)) && core->self_fence.at_ms == 0 &&
	    !lease_is_in_doubt(core) && !core->ending.detaching && holds(core) &&
	    !(core->watchdog.disarming &&
	      (core->watchdog.disarmed || core->watchdog.timeout_ms == 0)) &&
	    !must_store_first(core)) {
		if (core->cluster.quorate && core->lease.doubt_ms == 0)
			update_record_node(core, REASON_LEASE_UNRENEWED, core->self);
		self_fence_at_once(core, REASON_LEASE_ENDED, NULL, core->self);
		return;
	}
	if (core->lease.proved)
		lapse(core);
}

static void bring_forward(uint64_t *at_ms, uint64_t by_ms)
{
	*at_ms = *at_ms > by_ms ? *at_ms - by_ms : 0;
}

void lease_clock_jumped(struct core *core, uint64_t lost_ms)
{
	bool ran = core->now_ms < core->lease.until_ms;

	if (!model_has_leases(core))
		return;
	reports_forget_watchdogs(core); /* a peer that has found us off continues without a lease */
	for (unsigned i = 0; i < LEASE_HEARTBEATS; i++)
		bring_forward(&core->lease.heartbeats[i].lease_ms, lost_ms);
	bring_forward(&core->lease.alone_ms, lost_ms);
	bring_forward(&core->lease.until_ms, lost_ms);
	if (ran && core->now_ms >= core->lease.until_ms)
		core->lease.doubt_ms =
			core->now_ms + core->config->state_interval_ms + CONFIG_PROMPT_MS;
	lease_check(core);
}

void lease_missed(struct core *core)
{
	if (model_has_leases(core) && core->lease.proved && !was_guarded(core))
		lapse(core);
}

void lease_sent(struct core *core, uint32_t sequence)
{
	core->lease.heartbeats[sequence % LEASE_HEARTBEATS] =
		(struct heartbeat){.sequence = sequence,
				   .sent_ms = core->now_ms,
				   .lease_ms = core->now_ms + length_ms(core)};
}

/* Corosync resumed at `since_ms`, after a possible stall. Whether it must have noticed what it had
   missed by the time the heartbeat was sent. */
static bool has_noticed(const struct core *core, uint64_t since_ms, uint64_t sent_ms)
{
	return since_ms == 0 ||
	       sent_ms >= since_ms + core->settings.token_ms + core->settings.device_ms;
}

void lease_connected(struct core *core)
{
	core->lease.adopted_ms = holds(core) ? core->now_ms : 0;
}

/* An earlier daemon that left services running may have exited while Corosync was stalled. So at
   first an unacknowledged heartbeat renews the lease only for as long as the peers wait for a late
   renewal anyway. */
static uint64_t end_of_lease(const struct core *core, const struct heartbeat *heartbeat)
{
	uint64_t first_ms = core->lease.adopted_ms + model_renewal_ms(core);

	if (has_noticed(core, core->lease.adopted_ms, heartbeat->sent_ms) ||
	    heartbeat->lease_ms < first_ms)
		return heartbeat->lease_ms;
	return first_ms;
}

/* Whether every node that could take over is in this view. Then none of them has a majority without
   us, even if Corosync has not counted the votes yet. */
static bool all_are_here(const struct core *core)
{
	node_each(core, i)
		if (model_may_serve(core, i) && (!view_heard(core, i)))
			return false;
	return core->cluster.ring_known;
}

/* Whether a delivered heartbeat proves that the peers had no majority of their own when it was
   sent. */
static bool is_proof(const struct core *core)
{
	return view_quorate(core) ||
	       (core->lease.proved && !view_matched(core) && all_are_here(core));
}

static void renew(struct core *core, uint64_t end_ms)
{
	if (end_ms <= core->now_ms || (core->lease.proved && end_ms <= core->lease.until_ms))
		return;
	core->lease.until_ms = end_ms;
	if (!core->lease.proved)
		core->lease.proved_since_ms = core->now_ms;
	core->lease.proved = true;
	core->lease.doubt_ms = 0;
}

void lease_delivered(struct core *core, uint32_t sequence)
{
	const struct heartbeat *heartbeat = model_heartbeat(core, sequence);

	if (!heartbeat)
		return;
	core->lease.echo_ms = heartbeat->sent_ms;
	if (core->now_ms > core->lease.echo_ms + CONFIG_PROMPT_MS)
		silence_stalled(core, core->now_ms - core->lease.echo_ms);
	if (!model_has_leases(core) || lease_is_in_doubt(core) || !is_proof(core) ||
	    !has_noticed(core, core->stall.ended_ms, core->lease.echo_ms))
		return;
	renew(core, end_of_lease(core, heartbeat));
	if (!core->lease.proved || !view_quorate(core))
		return;
	core->lease.proof_ms = core->lease.echo_ms;
	core->lease.unvoted =
		(core->lease.unvoted || !core->cluster.quorate) && !all_are_here(core);
}

/* After a clock jump the peers may have replaced us, and have released the service again since. */
static bool may_regain(const struct core *core)
{
	service_each(core, service)
		if (phase_claims(service->local.phase) &&
		    service->durable->epoch != service->stack.epoch)
			return false;
	return lease_is_in_doubt(core);
}

void lease_acknowledged(struct core *core)
{
	uint32_t sequence = core->state.sequence;
	const struct heartbeat *heartbeat;

	/* If a node is missing, the majority may rest on a quorum device, which acknowledges
	   nothing. */
	if (!model_has_leases(core) || !(core->lease.proved || may_regain(core)) ||
	    view_size(core) < 2 ||
	    !(all_are_here(core) || (core->settings.device_ms == 0 && view_quorate(core))))
		return;
	node_each(core, i)
		if (i != core->self && view_counts(core, i) &&
		    !model_reached(core->nodes[i].daemon.acknowledged, sequence))
			sequence = core->nodes[i].daemon.acknowledged;
	heartbeat = model_heartbeat(core, sequence);
	if (heartbeat)
		renew(core, heartbeat->lease_ms);
}

/* After a time without the majority, an old lease may still run but expire before the next
   heartbeat is delivered. So a heartbeat is sent at once, and half of a lease must be left. */
bool lease_allows_start(struct core *core)
{
	if (!model_has_leases(core) ||
	    (core->lease.proved && core->now_ms + length_ms(core) / 2 <= core->lease.until_ms))
		return true;
	if (core->outbox.state_sent_ms < core->cluster.quorate_ms)
		model_announce(core);
	return false;
}

void lease_watchdog(struct core *core, uint32_t timeout_ms, uint32_t guard)
{
	core->watchdog.guard_obeyed = guard;
	if (!core->watchdog.known)
		model_announce(core);
	core->watchdog.known = true;
	if (timeout_ms == core->watchdog.timeout_ms)
		return;
	if (core->watchdog.timeout_ms == 0)
		core->watchdog.armed_ms = core->now_ms;
	core->watchdog.timeout_ms = timeout_ms;
	model_announce(core);
	update_record(core, timeout_ms ? REASON_WATCHDOG_ARMED : REASON_WATCHDOG_DISARMED, NULL,
		      CORE_NONE, core->self, timeout_ms);
}

bool lease_is_guarded(struct core *core)
{
	if (!model_has_leases(core))
		return true;
	if (core->watchdog.guard != 0 && core->watchdog.guard_obeyed == core->watchdog.guard) {
		core->watchdog.guard_since_ms = 0;
		return core->nodes[core->self].daemon.state.watchdog_ms ==
		       lease_report_watchdog_ms(core);
	}
	if (core->watchdog.guard_since_ms == 0)
		core->watchdog.guard_since_ms = core->now_ms;
	update_wake(core, core->watchdog.guard_since_ms + WATCHDOG_WAIT_MS);
	/* The watchdog's driver hangs, so the peers must not rely on it. */
	if (core->now_ms >= core->watchdog.guard_since_ms + WATCHDOG_WAIT_MS)
		lease_watchdog(core, 0, core->watchdog.guard);
	return false;
}

/* ---- disarming: only after every node that may take over knows ------------------------------- */

static bool wants_disarmed(const struct core *core)
{
	bool maintained = false;

	if (core->ending.detaching)
		return true;
	service_each(core, service) {
		if (!phase_claims(service->local.phase))
			continue;
		if (!maintenance_is_on(service))
			return false;
		maintained = true;
	}
	return maintained;
}

static bool everybody_knows(const struct core *core)
{
	if (core->watchdog.disarm_sequence == 0 || has_pledged(core))
		return false;
	node_each(core, i) {
		const struct node *node = &core->nodes[i];

		if (i == core->self || !model_may_serve(core, i) || has_forgotten_us(core, i))
			continue;
		if (!view_counts(core, i) || !node->daemon.heard ||
		    !model_reached(node->daemon.acknowledged, core->watchdog.disarm_sequence))
			return false;
	}
	return true;
}

uint32_t lease_report_watchdog_ms(const struct core *core)
{
	/* The watchdog that an earlier daemon left may be disarmed. */
	return core->watchdog.disarming || !core->watchdog.known ? 0 : core->watchdog.timeout_ms;
}

bool lease_may_disarm(const struct core *core)
{
	return core->watchdog.timeout_ms == 0 || !model_has_leases(core) || !holds(core) ||
	       (core->watchdog.disarming && everybody_knows(core));
}

void lease_end(struct core *core)
{
	if (!core->config->watchdog_set)
		return;
	core->update->watchdog.order = CORE_WATCHDOG_LEAVE;
	if (lease_may_disarm(core))
		core->update->watchdog.order = CORE_WATCHDOG_DISARM;
	else
		update_record_node(core, REASON_WATCHDOG_KEPT, core->self);
}

/* Whether a resource is up on this node, or will be once the watchdog outlives this daemon. */
static bool must_outlive(const struct core *core)
{
	service_each(core, service)
		if (service->local.phase == PHASE_STARTING && service->start.ready)
			return true;
	return holds(core);
}

static void feed(struct core *core, uint64_t until_ms)
{
	if (!must_outlive(core))
		core->watchdog.guard_since_ms = core->watchdog.guard = 0;
	else if (core->watchdog.guard == 0)
		core->watchdog.guard = ++core->watchdog.guard_count;
	core->update->watchdog.guard = core->watchdog.guard;
	core->update->watchdog.order = CORE_WATCHDOG_FEED;
	core->update->watchdog.until_ms = until_ms;
}

void lease_advance(struct core *core)
{
	bool disarm = wants_disarmed(core);

	core->update->watchdog.order = CORE_WATCHDOG_LEAVE;
	/* An urgent self-fence is not reported, and no write may delay it. */
	if (!core->self_fence.urgent)
		remember_length(core);
	if (!core->config->watchdog_set || core->self_fence.logged)
		return;
	if (core->self_fence.notice_ms != 0) {
		feed(core, core->self_fence.notice_ms);
		return;
	}
	if (disarm != core->watchdog.disarming) {
		core->watchdog.disarming = disarm;
		core->watchdog.disarmed = false;
		core->watchdog.disarm_sequence = 0; /* set when a state has reported it */
		model_announce(core);
	}
	if (disarm && (core->watchdog.disarmed || lease_may_disarm(core))) {
		core->watchdog.disarmed = true; /* stays so, even if a node leaves */
		core->watchdog.guard_since_ms = core->watchdog.guard = 0;
		core->update->watchdog.order = CORE_WATCHDOG_DISARM;
		return;
	}
	if (!model_has_leases(core) || !holds(core) || goes_on_alone(core)) {
		feed(core, core->now_ms + core->index.lease_ms);
		return;
	}
	if (core->now_ms < core->lease.until_ms)
		update_wake(core, core->lease.until_ms);
	if (core->lease.alone_ms != 0 && is_granted(core)) {
		update_wake(core, core->lease.alone_ms + length_ms(core));
		feed(core, core->lease.alone_ms + length_ms(core));
	} else if (core->lease.proved || !update_is_due(core, core->lease.doubt_ms)) {
		feed(core, core->lease.until_ms);
	}
}

void lease_watchdog_reported(struct core *core)
{
	if (core->watchdog.disarming && core->watchdog.disarm_sequence == 0)
		core->watchdog.disarm_sequence = core->state.sequence;
}
