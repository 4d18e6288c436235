/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Failover without the third vote: one of two nodes counts itself quorate, and renews its lease,
 * because a fence device has reported its peer off, or because the peer's daemon has said goodbye.
 * Can the peer do harm when it returns behind a partition, and gets the vote?
 *
 * At any time, and any number of times:
 *
 *   - A node loses its power, or boots. It does not matter who powers it on, so the survivor may.
 *   - A guest is suspended, which its hypervisor reports as "off", and resumes with its memory.
 *   - The quorum device gives its vote to either node, or to none.
 *   - The daemons meet or lose each other, and a daemon stalls or restarts.
 *   - A daemon says goodbye and starts again, or both do. Its node has not rebooted, so DRBD stays up,
 *     and the node may fence its peer.
 *   - DRBD connects or disconnects. It also connects where the daemons cannot meet, as it does
 *     beside a version that does not hold it.
 *   - The service is started or stopped, and its node begins to write alone.
 *
 * Promises: S1, the service is not started while it runs on the peer, unless that is a guest which
 * was suspended with it (`replaced-guest` in docs/dev/exceptions.md); S2 and S3, only a replica with every
 * acknowledged write is promoted or written to. holder.pml covers views and messages, and
 * replica_lease.pml the lengths of the waits. Here a whole lease passes in one step. A node learns
 * at once that it has lost the vote, and a guest notices every suspension that is reported as "off".
 *
 * With -DWITNESS the third vote is a node, which has a memory. The model grants it more than the core
 * does: a node that has its vote always knows the peer's lease. The witness also stores the note of a
 * pledge, and its fencing is one more loss of power. Without DRBD this breaks S1, so the core demands DRBD.
 *
 * With -DWITNESS -DMIXED another service has no DRBD, so an "off" gives no quorum. It only keeps the
 * survivor's replica current until the witness is back. DRBD does not freeze that other service, so a
 * guest that resumes with the vote before it is replaced counts as running again.
 *
 * -DDRBD=1, or 0 for a service without DRBD, and at most one of these variants:
 *
 * LEASE_OUTLIVES_PROOF: a lease that an "off" has renewed runs on after that proof has ended.
 * OFF_IS_CURRENT: the peer's "off" makes the local replica current.
 * PROOF_SURVIVES: the "off" still counts after the daemons have met.
 * SECONDARY_IS_OFF: the "off" still counts after DRBD has connected, unless the peer is Primary.
 * NO_DOUBT: a resumed guest writes alone before its peer has answered.
 * BOOT_KNOWS_LEASE: a node that has booted counts on the lease of a peer that it has not met.
 * JUMP_KNOWS_LEASE: a resumed guest counts on the lease that its peer had reported before.
 * EQUAL_OUTLIVES_PROOF: a replica that only an "off" has kept current stays so after that proof has ended.
 * OFF_SURVIVES_VOTE: with -DMIXED, an "off" still clears a start after the vote has returned.
 * OFF_DESPITE_PLEDGE: an "off" gives quorum to a node that a pledge binds.
 * GOODBYE_DESPITE_PLEDGE: so does a goodbye.
 * GOODBYE_IS_CURRENT: the peer's goodbye makes the local replica current.
 * GOODBYE_SURVIVES: the goodbye still counts after the daemons have met again.
 * GOODBYE_SURVIVES_CONNECT: it still counts after DRBD has connected again.
 * GOODBYE_SURVIVES_PRIMARY: it still counts after DRBD has shown the peer as Primary.
 * STORED_SURVIVES_DRBD: after either, the next daemon still finds the goodbye in the state file.
 * STORED_SURVIVES_JUMP: so it does on a guest that has resumed.
 * GOODBYES_CROSS: a daemon that has said goodbye itself stores the goodbye of its peer.
 * RESTART_KNOWS_LEASE: a daemon that starts after its goodbye counts on the peer's lease.
 * RESTART_HAS_MET: that daemon remembers the replicas as equal, although the peer has not heard it.
 *
 * "Core:" names the functions of zcsmgr/core that a step stands for.
 */
#ifndef DRBD
#define DRBD 1
#endif
#define NOBODY 2

/* The world */
mtype = { on, off, suspended };
mtype power[2] = on;
byte vote = NOBODY;
bool ring, connected;	 /* the daemons are in contact; DRBD is */
bool complete[2] = true; /* its replica has every acknowledged write */
bool serves[2];
bool saved[2];	  /* this guest was suspended with the service, and has not met its peer since */
bool replaced[2]; /* and the peer has started the service */

/* What each node knows */
bool met[2];	     /* the peer, since its own daemon started */
bool knows_lease[2]; /* the peer has reported its lease and its watchdog */
bool found_off[2];   /* the peer */
bool was_off[2];     /* the same, but it stays true when the vote returns */
bool left[2];	     /* the peer has said goodbye */
bool as_new[2];	     /* and the replica that it reported then was not newer */
bool stored[2];	     /* the goodbye is in the state file, for the next daemon */
bool lease[2];
bool unvoted[2]; /* an "off" or a goodbye has renewed its lease since the daemons last met */
bool waited[2]; /* it has had the vote for a whole lease of the peer */
bool paired[2]; /* it remembers the replicas as equal */
bool doubts[2]; /* its clock has jumped, and the peer has not answered */
bool alone[2];	/* it has the only usable replica; this survives a reboot */

/* A pledge; it survives a reboot */
bool bound[2]; /* this node must not write alone */
bool noted[2]; /* this node and the witness both have the note */
bool newer[2]; /* the witness has an epoch that this node lacks: its peer has used the notes */

#define PEER (1 - n)
#define BOTH_ON (power[0] == on && power[1] == on)

/* Core: view_off_gives_quorum */
#ifdef OFF_DESPITE_PLEDGE
#define OFF_COUNTS(n) was_off[n]
#else
#define OFF_COUNTS(n) (was_off[n] && !bound[n])
#endif
#ifdef GOODBYE_DESPITE_PLEDGE
#define GOODBYE_COUNTS(n) left[n]
#else
#define GOODBYE_COUNTS(n) (left[n] && !bound[n])
#endif
/* Core: view_rest_is_off */
#ifdef MIXED
#define OFF_GIVES_QUORUM(n) false
#else
#define OFF_GIVES_QUORUM(n) (OFF_COUNTS(n) || GOODBYE_COUNTS(n))
#endif

#ifdef WITNESS
#define KNOWS_LEASE(n) true
#else
#define KNOWS_LEASE(n) knows_lease[n]
#endif

/* Core: view_quorate */
#define MAJORITY(n) (ring || vote == n)
#define QUORATE(n) (MAJORITY(n) || OFF_GIVES_QUORUM(n))

/* Core: replica_current, compare, pledge_is_kept */
#define KNOWN_CURRENT(n) \
	(!DRBD || connected || paired[n] || alone[n] || (ring && complete[n]) || as_new[n] || \
	 (noted[n] && vote == n && !ring))
#ifdef OFF_IS_CURRENT
#define CURRENT(n) (KNOWN_CURRENT(n) || found_off[n])
#elif defined(GOODBYE_IS_CURRENT)
#define CURRENT(n) (KNOWN_CURRENT(n) || left[n])
#else
#define CURRENT(n) KNOWN_CURRENT(n)
#endif

/* Released, left, fenced, expired or witnessed. Core: proof_against, last_active_names_us */
#define CLEARED(n) \
	((ring && !serves[1 - n]) || left[n] || found_off[n] || (waited[n] && KNOWS_LEASE(n)) || \
	 (alone[n] && MAJORITY(n)))

inline end_daemon(m)
{
	ring = false; knows_lease[m] = false; found_off[m] = false; was_off[m] = false; lease[m] = false;
	unvoted[m] = false; waited[m] = false; paired[m] = false; met[m] = false;
	left[m] = false; as_new[m] = false
}

/* Core: replica_recall */
inline restart_daemon()
{
	end_daemon(n); left[n] = stored[n]
}

/* The daemon exits, and a new one starts out of contact. Core: hand_over */
inline say_goodbye()
{
	end_daemon(n);
	left[PEER] = true; stored[PEER] = true; as_new[PEER] = DRBD && complete[PEER];
#ifdef RESTART_KNOWS_LEASE
	knows_lease[n] = true
#endif
#ifdef RESTART_HAS_MET
	met[n] = true
#endif
}

/* Each daemon receives the goodbye of the other, and the ring splits before they have exited.
   Core: replica_remember */
inline cross_goodbyes()
{
	end_daemon(0); end_daemon(1);
#ifdef GOODBYES_CROSS
	stored[0] = true; stored[1] = true
#endif
}

/* Core: forget_equal, is_safe_from_peer */
inline forget_equal(m)
{
	paired[m] = paired[m] && (lease[m] || OFF_COUNTS(m))
}

/* Core: lapse */
inline lapse(m)
{
	lease[m] = false; unvoted[m] = false; forget_equal(m)
}

/* Core: check_unvoted */
inline end_off(m)
{
	found_off[m] = false; was_off[m] = false;
#ifndef EQUAL_OUTLIVES_PROOF
	forget_equal(m);
#endif
#ifndef LEASE_OUTLIVES_PROOF
	if
	:: unvoted[m] -> lapse(m)
	:: else
	fi
#endif
}

/* The peer may be back. Core: peer_state_forget */
inline end_proof(m)
{
	left[m] = false; as_new[m] = false; end_off(m)
}

/* Core: void_proof_against_peer, forget_stored_goodbyes */
inline drbd_finds_peer(m)
{
#ifndef STORED_SURVIVES_DRBD
	stored[m] = false;
#endif
	end_proof(m)
}

inline stop(m)
{
	serves[m] = false; saved[m] = false; replaced[m] = false
}

inline power_off(m)
{
	end_daemon(m); stop(m);
	power[m] = off; connected = false; stored[m] = false; doubts[m] = false
}

inline boot()
{
	power[n] = on;
#ifdef BOOT_KNOWS_LEASE
	knows_lease[n] = true
#endif
}

inline suspend()
{
	power[n] = suspended; saved[n] = serves[n]; ring = false; connected = false
}

/* Core: jump_doubt_begin, lease_clock_jumped */
inline resume()
{
	power[n] = on; paired[n] = false; waited[n] = false; end_proof(n);
#ifndef STORED_SURVIVES_JUMP
	stored[n] = false;
#endif
#ifndef JUMP_KNOWS_LEASE
	knows_lease[n] = false;
#endif
#ifndef NO_DOUBT
	doubts[n] = true
#endif
}

/* Core: appeared, jump_doubt_advance, replica_peer_state */
inline hear_peer(m)
{
	paired[m] = paired[m] && complete[m]; unvoted[m] = false; newer[m] = false;
	met[m] = true; knows_lease[m] = true; waited[m] = false; doubts[m] = false; saved[m] = false;
	stored[m] = false;
#ifndef GOODBYE_SURVIVES
	left[m] = false; as_new[m] = false;
#endif
#ifndef PROOF_SURVIVES
	found_off[m] = false; was_off[m] = false;
#endif
	forget_equal(m)
}

/* A node that starts by the notes is still bound, so the witness has acknowledged its epoch.
   Core: has_forgotten, claim_learn, peer_state_quorum_returned */
inline get_vote()
{
#ifdef MIXED
	saved[n] = saved[n] && (power[n] != on || replaced[n]);
#ifndef OFF_SURVIVES_VOTE
	found_off[n] = found_off[n] && vote == n;
#endif
#endif
#ifdef WITNESS
	stored[n] = stored[n] && vote == n; /* it is valid in one ring only */
#endif
	vote = n; waited[PEER] = false;
	if
	:: newer[n] -> newer[n] = false; end_proof(n)
	:: else
	fi
}

/* This node has the vote for a whole lease. A peer that relies on an "off" does not notice.
   Core: lease_check, goes_on_alone, lease_has_expired, lease_has_lapsed */
inline wait_for_lease()
{
	waited[n] = true;
	if
	:: OFF_GIVES_QUORUM(PEER) && power[PEER] == on -> lease[PEER] = true; unvoted[PEER] = true
	:: else ->
		lapse(PEER);
		if
		:: power[PEER] == on && serves[PEER] && !alone[PEER] -> power_off(PEER)
		:: else
		fi
	fi
}

/* DRBD shows the peer as Primary. Core: replica_storage, last_joined_ms */
inline see_primary(m)
{
	if
	:: connected && serves[1 - m] -> waited[m] = false;
#ifdef GOODBYE_SURVIVES_PRIMARY
		end_off(m)
#else
		drbd_finds_peer(m)
#endif
	:: else
	fi
}

/* With its resync. Core: last_replica_end, replica_peer_was_off */
inline connect()
{
	connected = true; complete[0] = true; complete[1] = true; alone[0] = false; alone[1] = false;
#ifdef GOODBYE_SURVIVES_CONNECT
	end_off(0); end_off(1);
#elif !defined(SECONDARY_IS_OFF)
	drbd_finds_peer(0); drbd_finds_peer(1);
#endif
	see_primary(0); see_primary(1)
}

/* Core: acquire_consider, lease_allows_start */
inline start()
{
	assert(!serves[PEER] || saved[PEER]); /* S1 */
	assert(complete[n]);		      /* S2 */
	serves[n] = true; replaced[PEER] = serves[PEER];
	newer[PEER] = newer[PEER] || (noted[n] && vote == n && !ring);
	see_primary(PEER)
}

/* A peer that is in contact outdates its replica first. Core: answer_about */
inline write_alone()
{
	assert(complete[n]); /* S3 */
	alone[n] = true; complete[PEER] = false; paired[PEER] = paired[PEER] && !ring
}

active [2] proctype node()
{
	byte n = _pid;

	do
	:: d_step { power[n] != off -> power_off(n) }
	:: d_step { power[n] == off -> boot() }
	:: d_step { power[n] == on -> suspend() }
	:: d_step { power[n] == suspended -> resume() }
	:: d_step { power[n] == on -> restart_daemon() }
	:: d_step { ring && !serves[n] -> say_goodbye() }
	:: d_step { ring && !serves[0] && !serves[1] -> cross_goodbyes() }
	:: d_step { end_proof(n) } /* its daemon stalls */

	:: d_step { get_vote() }
	:: d_step { vote == n -> vote = NOBODY; waited[n] = false }
	/* A replaced guest self-fences instead. */
	:: d_step { BOTH_ON && !replaced[0] && !replaced[1] -> ring = true; hear_peer(0); hear_peer(1) }
	:: ring = false
	:: d_step { DRBD && BOTH_ON && !replaced[0] && !replaced[1] -> connect() }
	:: d_step { connected -> doubts[n] = false }
	:: connected = false

	/* Also a true `confirm-down`, or `fence`. Core: may_query, note_off */
	:: d_step { power[n] == on && power[PEER] != on -> found_off[n] = true; was_off[n] = true }
	/* Core: lease_delivered */
	:: d_step { power[n] == on && QUORATE(n) -> lease[n] = true; unvoted[n] = unvoted[n] || !MAJORITY(n) }
	:: d_step { power[n] == on && vote == n && !ring && !(connected && serves[PEER]) -> wait_for_lease() }
	/* Core: pair */
	:: d_step {
		DRBD && power[n] == on && lease[n] && !doubts[n] &&
		(serves[n] || (connected && met[n])) -> paired[n] = true
	}

#ifdef WITNESS
	/* Core: consider, follow */
	:: d_step {
		ring && connected && serves[n] ->
		bound[0] = true; bound[1] = true; noted[0] = true; noted[1] = true
	}
	/* The peer or the witness removes its note. Core: nobody_relies_on_it */
	:: d_step { power[n] == on && MAJORITY(n) -> noted[PEER] = false }
	:: d_step { power[n] == on && !noted[PEER] -> bound[n] = false }
#endif

	/* DRBD refuses a second Primary. */
	:: d_step {
		power[n] == on && !serves[n] && QUORATE(n) && lease[n] && CURRENT(n) && CLEARED(n) &&
		!(connected && serves[PEER]) -> start()
	}
	:: d_step { power[n] == on -> stop(n) }
	:: d_step {
		DRBD && power[n] == on && serves[n] && !connected && (!doubts[n] || alone[n]) &&
		!bound[n] && (ring || left[n] || found_off[n] || waited[n] || alone[n]) -> write_alone()
	}
	od
}
