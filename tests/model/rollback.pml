/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rollbacks: two nodes with DRBD's generations, bitmap and connection, the stamps and floors of
 * zcsmgr, and an operator. docs/dev/rollback-rules.md describes the rules and the assumptions.
 *
 * In any order, and any number of times:
 *
 *   - A daemon stops or restarts. A node reboots. DRBD disconnects, connects and resyncs.
 *   - The daemons meet. Contact can end at any time, so it lasts for one step.
 *   - The service is started, by zcsmgr or by hand, is stopped, and writes.
 *   - A snapshot of node 0 is taken, restored or deleted. The operator discards either replica.
 *   -DDEATHS: a daemon dies or is stopped in maintenance, and stays away. The daemons are partitioned.
 *   -DMEMORY: a node is paused. A snapshot includes the memory.
 *   -DLOSSES: the operator accepts a loss.
 *   -DUNWRITABLE: one node cannot write its state file. That begins while the pair is whole,
 *                 and the operator repairs it before discarding a replica.
 *   -DSTATE_LOSS: a state file is removed, or a system disk is restored alone.
 *   -DABANDONED: both nodes go back to a time before the snapshot.
 *   -DSNAPSHOTS=2: each node has a snapshot, which is taken while the pair is whole.
 *   -DSNAPSHOTS=0: nobody goes back. Then no full resync may happen without a cause.
 *
 * Promises:
 *
 *   S2        No node serves without an acknowledged write that a usable replica has.
 *   S3        No resync overwrites such a write.
 *   equal     Replicas that DRBD shows as up to date are equal.
 *   advice    `why` never names a replica that alone has an acknowledged write.
 *   erasure   zcsmgr by itself erases no write that only one replica has, even after --accept-loss.
 *
 * No decision depends on the data, so one observed write stands for all. Stamps and generations are
 * renumbered after each step, so they need no bound. DRBD's history holds one generation. Clearance,
 * leases and messages are left to the other models. A node that is off, or whose daemon was stopped,
 * is a node that takes no step. Time passes in one step that is longer than every limit, and stamps
 * rise at every meeting: what happens sooner is under the assumption YOUNG_SNAPSHOT.
 *
 * Each of these variants lacks one rule, and breaks a promise:
 *
 * NO_STAMPS: a lower stamp accuses nobody, as with a version of zcsmgr that has no stamps.
 * NO_LOWEST_FLOOR: a node without a state file is trusted.
 * NO_HOLD: DRBD connects to a node that has gone back.
 * NO_DISCONNECT: two Secondaries stay connected when a daemon stops.
 * NO_HOLD_AT_EXIT: DRBD keeps listening on a node whose daemon was stopped.
 * NO_FLOOR: DRBD replicates without new stamps, and nobody notes that.
 * IDLE_IS_WATCHED: the time until the floor runs only while a node is Primary.
 * NO_STORED_TIMER: a new daemon does not know for how long DRBD has replicated without it.
 * ADVICE_WITHOUT_EVIDENCE: the accuser needs no evidence that it has not gone back itself.
 * OLD_CONNECTION_COUNTS: a connection that DRBD only remembers from a snapshot is such evidence.
 * GENERATION_SUFFICES: a later generation is such evidence even against a node without a stamp.
 * ADVICE_DESPITE_BITMAP: a replica that may have been written alone is named.
 * ACCUSER_DECIDES: a start does not need the verdict that the advice needs.
 * DISTRUSTED_ANSWERS: the answer of a distrusted peer ends the doubt after a clock jump.
 * RIGHT_SURVIVES: a replica stays the only usable one after it has met one that may be newer.
 * ERASE_AS_ADVISED: zcsmgr erases whichever replica `why` names.
 *
 * So does each variant that lacks an assumption; see "the assumptions" below. DISTRUST_GIVEN_UP adds a
 * rule that is not needed: it causes a full resync after every accepted loss. RELEASED has the rules of
 * version 0.5.0. They break a promise with a snapshot that is taken AFTER_CLEAN_STOPS, or WITH_FLOOR.
 *
 * "Core:" names the functions of zcsmgr/core that a step stands for.
 */
#ifndef SNAPSHOTS
#define SNAPSHOTS 1
#endif

#ifdef RELEASED
#define NO_DISCONNECT
#define NO_STORED_TIMER
#define IDLE_IS_WATCHED
#define ACCUSER_DECIDES
#define ADVICE_DESPITE_BITMAP
#define RIGHT_SURVIVES
#define DISTRUSTED_ANSWERS
#define GENERATION_SUFFICES
#define DISTRUST_GIVEN_UP
#endif

#define NONE 0

/* The daemon. A running one holds a disconnected DRBD, except in a step that connects it. */
#define RUNNING 0
#define DEAD 1	  /* or it was stopped and could not disconnect DRBD, which is not held */
#define LEFT 2	  /* NO_DISCONNECT: it was stopped, and DRBD is not held */

/* DRBD's role. A disconnected PRIMARY is frozen. */
#define SECONDARY 0
#define PRIMARY 1
#define WRITES_ALONE 2

/* enum core_rollback */
#define STALE 1
#define RESYNC 2

/* The time until the floor is due, which a daemon leaves to its successor */
#define TICKING 1
#define EXPIRED 2

/* The observed write */
#define OWED 1	    /* it was acknowledged */
#define GIVEN_UP 2  /* the operator has accepted its loss */
#define DESTROYED 3 /* the operator has rolled it back, or chosen to discard it */

/* What has happened since a snapshot was taken */
#define YOUNG 1	  /* DRBD has replicated, and no time has passed */
#define AGED 2	  /* time has passed while DRBD was connected */
#define WATCHED 3 /* the daemons have met, and could store */

/* A node that was rolled back to a time when it had the only usable replica */
#define REVIVED 1
#define SERVED 2 /* and it has served that replica again */

/* Higher than every stamp and generation in use; see tidy(). */
#define NEW_FLOOR 14
#define NEW 15

typedef File {
	unsigned stamp : 4;
	unsigned peer_stamp : 4;
	unsigned floor : 4;
	unsigned rollback : 2;
	bool alone; /* this node has the only usable replica */
	bool warned /* for the assumptions: its daemon has seen time pass beside a dead one */
}

/* All that a snapshot holds. */
typedef Node {
	unsigned current : 4;
	unsigned bitmap : 4;
	unsigned history : 4;
	bool consistent, has_write;
	bool dirty; /* DRBD's bitmap has the write */
	unsigned role : 2;
	unsigned daemon : 2;
	unsigned timer : 2;
	bool unrecorded; /* for the assumptions: DRBD was connected, and no daemon here could store, */
	bool forgot;	 /* and the node has lost its memory since */
	File file
}

Node node[4]; /* the two nodes, then their snapshots */
bool connected;
bool continuous[2];
bool paired[2];	 /* the daemon remembers that its replica is current */
bool doubts[2];	 /* the clock of this Primary has jumped, and the peer has not answered */
byte unwritable = 2; /* the node that cannot store; 2: none */
File stored;	 /* the state file on its disk */

/* For the promises and the assumptions only */
byte the_write;
bool has_snapshot[2];
byte age[2];	     /* of that snapshot */
byte rolled_back[2]; /* AGED or WATCHED, as the snapshot was; until the pair is whole again */
byte revived[2];
bool old_system[2]; /* its system disk alone was restored */
bool given_up[2];   /* and it has not met its peer since */
bool has_cause;	    /* for a full resync */

hidden byte i, count, rank[16];
hidden int used;

#define PEER (1 - n)
#define SNAPSHOT (2 + n)
#define FILE(m) node[m].file
#define UP(m) (node[m].daemon == RUNNING)
#define KEEPS_WRITE(m) (node[m].has_write && node[m].consistent)
#define IDLE(m) (node[m].role == SECONDARY)

/* ---- verdicts, for daemons that are in contact ------------------------------------------------ */

/* Core: replica_as_new_as */
#define AS_NEW(a, b) \
	(node[a].current == node[b].current || \
	 (node[b].current != 0 && (node[a].bitmap == node[b].current || node[a].history == node[b].current)))
#define LATER(a, b) (AS_NEW(a, b) && !AS_NEW(b, a))
#define DIVERGED (node[0].consistent && node[1].consistent && !AS_NEW(0, 1) && !AS_NEW(1, 0))
#define SAME_BASE (node[0].bitmap != 0 && node[0].bitmap == node[1].bitmap)

/* Core: stamps_report, is_below, stamps_is_distrusted, stamps_are_behind, stamps_went_back */
#ifdef NO_LOWEST_FLOOR
#define FLOOR(m) FILE(m).floor
#else
#define FLOOR(m) (FILE(m).floor != 0 -> FILE(m).floor : (FILE(m).peer_stamp != 0))
#endif
#define BELOW(m) \
	(FILE(m).stamp < FLOOR(1 - (m)) && !continuous[m] && (FILE(m).stamp != 0 || FILE(m).rollback != RESYNC))
#define DISTRUSTED(m) (!connected && BELOW(m))
#define LOWER(m) (FILE(m).stamp < FILE(1 - (m)).peer_stamp)
#define WENT_BACK(m) (FILE(m).rollback == STALE)
#define BEHIND(m) (DISTRUSTED(m) -> LOWER(m) : WENT_BACK(m))
#define ANY_WENT_BACK (WENT_BACK(0) || WENT_BACK(1))

/* The peer of m has the better replica, and `why` advises discarding that of m.
   Core: replica_peer_is_better */
#ifdef ADVICE_DESPITE_BITMAP
#define NO_OWN_WRITES(m) (node[m].bitmap == 0 || AS_NEW(1 - (m), m))
#else
#define NO_OWN_WRITES(m) (node[m].bitmap == 0)
#endif
#ifdef ADVICE_WITHOUT_EVIDENCE
#define HAS_EVIDENCE(m) true
#elif defined GENERATION_SUFFICES
#define HAS_EVIDENCE(m) (continuous[m] || LATER(m, 1 - (m)))
#else
#define HAS_EVIDENCE(m) (continuous[m] || (LATER(m, 1 - (m)) && FILE(1 - (m)).stamp != 0))
#endif
#define PEER_IS_BETTER(m) \
	(WENT_BACK(m) && node[1 - (m)].consistent && FILE(1 - (m)).rollback == NONE && \
	 (!node[m].consistent || (NO_OWN_WRITES(m) && !LATER(m, 1 - (m)) && HAS_EVIDENCE(1 - (m)))))

/* A node whose DRBD replicates has not gone back, even if the peer's daemon is away. A Primary that
   returns with its memory shows its old connection for a moment. Core: is_replicating */
#ifdef OLD_CONNECTION_COUNTS
#define SEES_CONNECTION(m) (connected || node[m].role == PRIMARY)
#else
#define SEES_CONNECTION(m) connected
#endif
#define IS_REPLICATING(m) (UP(m) && SEES_CONNECTION(m) && node[0].consistent && node[1].consistent)

/* Core: rollback_is_automatic, is_to_invalidate */
#ifdef ERASE_AS_ADVISED
#define IS_AUTOMATIC(m) PEER_IS_BETTER(m)
#else
#define IS_AUTOMATIC(m) \
	(PEER_IS_BETTER(m) && (!node[m].consistent || (continuous[1 - (m)] && !IDLE(1 - (m)))))
#endif

/* Whether the peer's replica may have writes that this one lacks. Core: compare */
#define IS_OLDER(m) (node[1 - (m)].consistent && (node[1 - (m)].role == WRITES_ALONE || !AS_NEW(m, 1 - (m))))
#ifdef ACCUSER_DECIDES
#define IS_CONTESTED(m) \
	(IS_OLDER(m) && !(BEHIND(1 - (m)) && (FILE(1 - (m)).stamp != 0 || FILE(m).floor != 0)))
#else
#define IS_CONTESTED(m) (WENT_BACK(1 - (m)) -> !PEER_IS_BETTER(1 - (m)) : IS_OLDER(m))
#endif
#define IS_AS_NEW(m) (node[1 - (m)].consistent && !BEHIND(1 - (m)) && !IS_OLDER(m))

/* After a clock jump. Core: jump_doubt_advance */
#ifdef DISTRUSTED_ANSWERS
#define IS_NO_ANSWER(m) BEHIND(m)
#else
#define IS_NO_ANSWER(m) WENT_BACK(m)
#endif

/* Core: last_replica_is_left */
#define HAS_RIGHT(m) (FILE(m).alone && node[m].bitmap != 0)
#define IS_USABLE(m) (node[m].consistent && !WENT_BACK(m))

/* Core: may_connect, is_replaced */
#define REPLACED(m) (!IDLE(m) && (!IDLE(1 - (m)) || LATER(1 - (m), m)))
#ifdef NO_HOLD
#define MAY_CONNECT true
#else
#define MAY_CONNECT (!ANY_WENT_BACK && !REPLACED(0) && !REPLACED(1))
#endif

/* ---- the assumptions -------------------------------------------------------------------------- */

/* They are the limits of docs/virtual-machines.md. DISK_GOES_BACK_ALONE adds the step that another one
   excludes. */

/* After a snapshot, DRBD stays connected for some time. A full resync begins that time anew. */
#ifdef YOUNG_SNAPSHOT
#define IS_TOO_YOUNG(m) false
#else
#define IS_TOO_YOUNG(m) (age[m] == YOUNG)
#endif

/* A peer whose daemon is dead, or cannot store, neither hangs nor loses its memory before that is
   repaired. That does not matter if the snapshot is from long after the daemon's death. */
#ifdef PEER_FORGETS
#define HAS_NO_RECORD(m) false
#else
#define HAS_NO_RECORD(m) (rolled_back[m] == AGED && !FILE(m).warned && node[1 - (m)].forgot)
#endif

/* The peer's system disk is not restored as well. */
#ifdef PEER_HAS_OLD_STATE
#define HAS_OLD_RECORD(m) false
#else
#define HAS_OLD_RECORD(m) (rolled_back[m] != NONE && old_system[1 - (m)])
#endif

/* One of the nodes has a state file. */
#ifdef BOTH_LOSE_STATE
#define HAS_STAMPS true
#else
#define HAS_STAMPS (FILE(0).peer_stamp != 0 || FILE(1).peer_stamp != 0)
#endif

#define MAY_MEET \
	(HAS_STAMPS && !HAS_NO_RECORD(0) && !HAS_NO_RECORD(1) && !HAS_OLD_RECORD(0) && !HAS_OLD_RECORD(1))

/* After a rollback, DRBD does not connect between two nodes whose daemons are dead. */
#ifdef CONNECTS_UNWATCHED
#define MAY_CONNECT_UNWATCHED true
#else
#define MAY_CONNECT_UNWATCHED \
	(node[0].daemon == LEFT || node[1].daemon == LEFT || (rolled_back[0] == NONE && rolled_back[1] == NONE))
#endif

/* A node that was given up does not run before it has met its peer. */
#ifdef GIVEN_UP_RUNS_ALONE
#define MAY_RUN_ALONE true
#else
#define MAY_RUN_ALONE (!given_up[n])
#endif

/* A node that goes back to the only usable replica may serve it again. That waives S2 alone. */
#ifdef OLD_REPLICA_COUNTS
#define OLD_REPLICA_HAS_SERVED false
#else
#define OLD_REPLICA_HAS_SERVED (revived[0] == SERVED || revived[1] == SERVED)
#endif

/* ---- copying and clearing --------------------------------------------------------------------- */

inline copy_file(to, from)
{
	to.stamp = from.stamp; to.peer_stamp = from.peer_stamp; to.floor = from.floor;
	to.rollback = from.rollback; to.alone = from.alone; to.warned = from.warned
}

inline clear_file(record)
{
	record.stamp = 0; record.peer_stamp = 0; record.floor = 0;
	record.rollback = NONE; record.alone = false; record.warned = false
}

inline copy_replica(to, from)
{
	to.current = from.current; to.bitmap = from.bitmap; to.history = from.history;
	to.consistent = from.consistent; to.has_write = from.has_write; to.dirty = from.dirty
}

inline clear_replica(image)
{
	image.current = 0; image.bitmap = 0; image.history = 0;
	image.consistent = false; image.has_write = false; image.dirty = false
}

inline copy_node(to, from)
{
	copy_replica(to, from); copy_file(to.file, from.file);
	to.role = from.role; to.daemon = from.daemon; to.timer = from.timer;
	to.unrecorded = from.unrecorded; to.forgot = from.forgot
}

/* ---- keeping the states few ------------------------------------------------------------------- */

#define STAMPS_OF(own, peers) (1 << own.stamp | 1 << peers.peer_stamp | 1 << peers.floor)

inline drop_passed_floor(record)
{
	record.floor = (record.floor > record.peer_stamp -> record.floor : 0);
	record.warned = record.warned && record.floor != 0
}

inline rank_stamps(own, peers)
{
	own.stamp = rank[own.stamp]; peers.peer_stamp = rank[peers.peer_stamp]; peers.floor = rank[peers.floor]
}

/* Only the order of a node's stamps, and of those that its peer has stored, matters. */
inline renumber_stamps(m)
{
	drop_passed_floor(FILE(1 - m));
	used = 1 | STAMPS_OF(FILE(m), FILE(1 - m)) | STAMPS_OF(FILE(2 + m), FILE(3 - m)) |
	       (unwritable == m -> 1 << stored.stamp : (1 << stored.peer_stamp | 1 << stored.floor));
	if
	:: (used & (used + 1)) != 0 ->
		count = 0;
		for (i : 1 .. NEW) {
			count = count + (used >> i & 1); rank[i] = count
		}
		rank_stamps(FILE(m), FILE(1 - m)); rank_stamps(FILE(2 + m), FILE(3 - m));
		if
		:: unwritable == m -> stored.stamp = rank[stored.stamp]
		:: else -> stored.peer_stamp = rank[stored.peer_stamp]; stored.floor = rank[stored.floor]
		fi
	:: else
	fi
}

inline renumber(generation)
{
	if
	:: (used >> generation & 1) == 0 -> used = used | 1 << generation; count++; rank[generation] = count
	:: else
	fi;
	generation = rank[generation]
}

/* Only the equality of generations matters. A history matters while it names a current one. */
inline renumber_generations()
{
	used = 1; count = 0;
	for (i : 0 .. 3) {
		renumber(node[i].current)
	}
	for (i : 0 .. 3) {
		node[i].history = (used >> node[i].history & 1 -> rank[node[i].history] : 0)
	}
	for (i : 0 .. 3) {
		renumber(node[i].bitmap)
	}
}

#define HAS_WRITE(m) (node[m].has_write && (node[2 + m].has_write || !has_snapshot[m]))
#define LACKS_WRITE(m) (!node[m].has_write && !node[2 + m].has_write)

/* After every step. A write that is everywhere or nowhere can break no promise any more. */
inline tidy()
{
	if
	:: unwritable == 2 -> clear_file(stored)
	:: else
	fi;
	for (i : 0 .. 1) {
		node[i].timer = (node[i].timer == EXPIRED && FILE(i).floor != 0 -> TICKING : node[i].timer);
		paired[i] = paired[i] || (UP(i) && !IDLE(i) && !doubts[i] && IS_USABLE(i));
		node[i].unrecorded = (node[i].daemon == DEAD || unwritable == i ->
			(node[i].unrecorded || connected) : (node[i].unrecorded && !UP(i)));
		if
		:: (!has_snapshot[1 - i] || age[1 - i] == WATCHED) && rolled_back[1 - i] == NONE ->
			node[i].unrecorded = false; node[i].forgot = false
		:: else
		fi
	}
	if
	:: (HAS_WRITE(0) && HAS_WRITE(1)) || (LACKS_WRITE(0) && LACKS_WRITE(1)) ->
		the_write = NONE;
		for (i : 0 .. 3) {
			node[i].has_write = false; node[i].dirty = false
		}
	:: else
	fi;
	renumber_stamps(0); renumber_stamps(1); renumber_generations();
	skip /* a d_step cannot end with a loop */
}

/* ---- nodes and daemons ------------------------------------------------------------------------ */

inline lose_memory(image)
{
	image.role = SECONDARY; image.daemon = RUNNING; image.timer = NONE;
	image.forgot = image.forgot || image.unrecorded; image.unrecorded = false
}

inline end_daemon(how)
{
	node[n].daemon = how; continuous[n] = false; paired[n] = false;
	if
	:: unwritable == n ->
		copy_file(FILE(n), stored); node[n].timer = NONE;
		node[n].forgot = node[n].forgot || node[n].unrecorded
	:: else
	fi
}

inline reboot()
{
	end_daemon(RUNNING); lose_memory(node[n]); connected = false; doubts[n] = false
}

/* Also a stop that cannot disconnect DRBD. Core: floor_due_ms */
inline die()
{
#ifndef NO_STORED_TIMER
	node[n].timer = TICKING;
#endif
	end_daemon(DEAD)
}

/* Version 0.5.0 marks only a stop that leaves DRBD replicating. */
inline stop_with_mark()
{
	node[n].timer = EXPIRED; die()
}

/* Core: is_to_disconnect, hand_over */
inline stop_daemon()
{
#ifdef NO_DISCONNECT
	end_daemon((connected -> LEFT : RUNNING)); connected = connected && IDLE(PEER)
#elif defined NO_HOLD_AT_EXIT
	end_daemon((connected -> LEFT : RUNNING)); connected = false
#else
	end_daemon(RUNNING); connected = false
#endif
}

inline set_floor(m)
{
#ifndef NO_FLOOR
	FILE(m).floor = (FILE(m).floor != 0 -> FILE(m).floor : NEW_FLOOR);
#endif
	FILE(m).warned = FILE(m).warned || (node[1 - (m)].daemon == DEAD && unwritable == 2)
}

inline fail_to_store()
{
	unwritable = n; copy_file(stored, FILE(n))
}

/* An emptied replica has got its first stamp meanwhile. */
inline store_again()
{
	unwritable = 2;
	if
	:: FILE(n).stamp == 0 && !WENT_BACK(n) && FILE(n).peer_stamp != 0 -> FILE(n).stamp = NEW
	:: else
	fi
}

inline start_daemon()
{
	if
	:: node[n].timer == EXPIRED -> set_floor(n)
	:: else
	fi;
	node[n].daemon = RUNNING; node[n].timer = NONE
}

/* Core: jump_doubt_begin */
inline pause()
{
	continuous[n] = false; paired[n] = false; doubts[n] = node[n].role == PRIMARY
}

/* Core: may_rise, raise_stamp */
#define MAY_RISE(m) (!ANY_WENT_BACK && unwritable != (m) && !BELOW(m))

inline raise_stamps()
{
	for (i : 0 .. 1) {
		if
		:: MAY_RISE(i) ->
			FILE(i).stamp = NEW; FILE(1 - i).peer_stamp = NEW;
			FILE(1 - i).warned = false; FILE(3 - i).warned = false;
			age[i] = (has_snapshot[i] && unwritable != 1 - i -> WATCHED : age[i])
		:: else
		fi
	}
	if
	:: connected && MAY_RISE(0) && MAY_RISE(1) ->
		for (i : 0 .. 1) {
			node[i].forgot = false; old_system[i] = false; rolled_back[i] = NONE
		}
		has_cause = false
	:: else
	fi
}

/* Core: stamps_heard, stamps_advance, jump_doubt_advance, replica_current, is_contested */
inline meet()
{
	for (i : 0 .. 1) {
		if
#ifndef NO_STAMPS
		:: FILE(i).stamp != 0 && LOWER(i) -> FILE(i).rollback = STALE
#endif
		:: DISTRUSTED(i) -> FILE(i).rollback = STALE
		:: else
		fi
	}
	for (i : 0 .. 1) {
		FILE(1 - i).peer_stamp = (LOWER(i) -> FILE(1 - i).peer_stamp : FILE(i).stamp);
		continuous[i] = continuous[i] || (connected && !ANY_WENT_BACK);
		if
		:: FILE(i).rollback == RESYNC && connected && node[i].consistent -> FILE(i).rollback = NONE
		:: else
		fi
	}
	for (i : 0 .. 1) {
		doubts[i] = doubts[i] && (IS_NO_ANSWER(1 - i) || !IDLE(1 - i) || !AS_NEW(i, 1 - i));
		paired[i] = IS_USABLE(i) && (paired[i] || (!doubts[i] &&
			(connected -> !ANY_WENT_BACK : (!IS_CONTESTED(i) && (IS_AS_NEW(i) || HAS_RIGHT(i))))));
#ifndef RIGHT_SURVIVES
		FILE(i).alone = FILE(i).alone && !(IDLE(i) && IS_CONTESTED(i));
#endif
		given_up[i] = given_up[i] && (unwritable == i || connected);
		revived[i] = (revived[i] == SERVED || !IDLE(i) || unwritable == i -> revived[i] : NONE);
		assert(!PEER_IS_BETTER(i) || the_write != OWED || !KEEPS_WRITE(i) || node[1 - i].has_write) /* advice */
	}
#if SNAPSHOTS == 0
	assert(has_cause || !ANY_WENT_BACK); /* no needless resync */
#endif
	raise_stamps()
}

#ifdef IDLE_IS_WATCHED
#define MAY_REPLICATE (connected && !(IDLE(0) && IDLE(1)))
#else
#define MAY_REPLICATE connected
#endif

/* Longer than every time limit. Core: distrust_advance */
inline pass_time(in_contact)
{
	for (i : 0 .. 1) {
		if
		:: UP(i) && MAY_REPLICATE && !(in_contact && MAY_RISE(1 - i)) -> set_floor(i)
		:: node[i].timer == TICKING -> node[i].timer = EXPIRED
		:: else
		fi;
		age[i] = (has_snapshot[i] && connected && age[i] != WATCHED -> AGED : age[i])
	}
#if SNAPSHOTS == 0
	has_cause = has_cause || node[0].daemon == DEAD || node[1].daemon == DEAD || (connected && UP(0) && UP(1));
#endif
	skip
}

/* ---- DRBD ------------------------------------------------------------------------------------- */

inline note_replicated()
{
	age[0] = (has_snapshot[0] && age[0] == NONE -> YOUNG : age[0]);
	age[1] = (has_snapshot[1] && age[1] == NONE -> YOUNG : age[1])
}

inline serve()
{
	revived[n] = (revived[n] == NONE -> NONE : SERVED);
	assert(node[n].has_write || the_write != OWED || OLD_REPLICA_HAS_SERVED) /* S2 */
}

inline promote()
{
	node[n].role = PRIMARY; serve()
}

inline demote()
{
	node[n].role = SECONDARY; doubts[n] = false
}

inline write()
{
	the_write = OWED; node[n].has_write = true;
	if
	:: connected -> node[PEER].has_write = true; note_replicated()
	:: else -> node[n].dirty = true; serve()
	fi
}

/* The other models prove that the peer's memory has ended by then. Core: write_alone */
inline write_alone()
{
	if
	:: node[n].bitmap == 0 -> node[n].bitmap = node[n].current; node[n].current = NEW
	:: else
	fi;
	paired[PEER] = paired[PEER] && revived[n] != NONE;
	node[n].role = WRITES_ALONE; FILE(n).alone = true; doubts[n] = false;
	serve()
}

#define MAY_BE_SOURCE \
	(!connected && node[n].consistent && IDLE(PEER) && (AS_NEW(n, PEER) || node[PEER].current == 0) && \
	 (node[0].current != node[1].current || node[n].bitmap != 0 || node[PEER].bitmap == 0))

/* The handshake. Equal generations need no resync, and related ones only that of the bitmaps. */
inline connect(source, target)
{
	connected = true; note_replicated();
	for (i : 0 .. 1) {
		FILE(i).alone = FILE(i).alone && !UP(i); FILE(2 + i).warned = false; revived[i] = NONE; given_up[i] = false;
		node[i].role = (IDLE(i) -> SECONDARY : PRIMARY)
	}
	if
	:: target.consistent && target.current == source.current && source.bitmap == 0 ->
		assert(target.has_write == source.has_write) /* equal replicas */
	:: else ->
		target.consistent = false;
		target.dirty = target.dirty || target.current == 0 ||
			       !(target.current == source.current || target.current == source.bitmap || SAME_BASE)
	fi
}

inline end_resync(source, target)
{
	if
	:: (source.dirty || target.dirty) && source.has_write != target.has_write ->
		assert(source.has_write || the_write != OWED); /* S3 */
		target.has_write = source.has_write
	:: else
	fi;
	assert(target.has_write == source.has_write); /* equal replicas */
	source.history = (source.bitmap != 0 -> source.bitmap : source.history);
	source.bitmap = 0; source.dirty = false;
	copy_replica(target, source); note_replicated()
}

/* Core: stamps_invalidated */
inline invalidate()
{
	connected = false; continuous[n] = false; paired[n] = false; revived[n] = NONE; given_up[n] = false;
	clear_replica(node[n]); clear_file(FILE(n)); FILE(n).rollback = RESYNC;
	age[PEER] = (age[PEER] == AGED -> NONE : age[PEER])
}

inline erase_unasked()
{
	assert(!KEEPS_WRITE(n) || node[PEER].has_write || the_write == DESTROYED); /* erasure */
	invalidate(); tidy(); meet()
}

/* ---- the operator ----------------------------------------------------------------------------- */

/* Core: stamps_accepted */
inline keep(m)
{
	FILE(m).rollback = (WENT_BACK(m) -> NONE : FILE(m).rollback)
}

inline accept_loss()
{
	the_write = (the_write == OWED && !node[n].has_write -> GIVEN_UP : the_write);
	given_up[PEER] = FILE(PEER).alone || (unwritable == PEER && stored.alone);
	given_up[n] = false; revived[n] = NONE; keep(n);
#ifdef DISTRUST_GIVEN_UP
	FILE(n).stamp = NEW; FILE(n).peer_stamp = NEW_FLOOR - 1; FILE(n).floor = NEW_FLOOR;
#endif
	write_alone()
}

/* Either replica, whatever `why` advises. Core: begin_to_discard */
inline discard()
{
	the_write = (node[n].has_write && !node[PEER].has_write -> DESTROYED : the_write);
	if
	:: !ANY_WENT_BACK && SAME_BASE -> connect(node[PEER], node[n])
	:: else -> invalidate(); keep(PEER); revived[PEER] = NONE; tidy(); meet()
	fi
}

inline take_snapshot(with_memory)
{
	copy_node(node[SNAPSHOT], node[n]); has_snapshot[n] = true; age[n] = NONE;
	if
	:: with_memory
	:: else ->
		lose_memory(node[SNAPSHOT]);
		if
		:: unwritable == n -> copy_file(FILE(SNAPSHOT), stored)
		:: else
		fi
	fi
}

inline delete_snapshot()
{
	has_snapshot[n] = false; age[n] = NONE;
	clear_replica(node[SNAPSHOT]); clear_file(FILE(SNAPSHOT)); lose_memory(node[SNAPSHOT]);
	node[SNAPSHOT].daemon = RUNNING; node[SNAPSHOT].forgot = false
}

inline roll_back()
{
	reboot(); copy_node(node[n], node[SNAPSHOT]); pause();
	unwritable = (unwritable == n -> 2 : unwritable); old_system[n] = false;
	revived[n] = (revived[n] == SERVED || node[n].role == WRITES_ALONE -> SERVED : FILE(n).alone);
	rolled_back[n] = (age[n] == WATCHED -> WATCHED : AGED);
	rolled_back[PEER] = (rolled_back[PEER] == NONE -> NONE : AGED);
	age[0] = NONE; age[1] = NONE;
	the_write = (the_write != NONE && !KEEPS_WRITE(0) && !KEEPS_WRITE(1) -> DESTROYED : the_write)
}

/* Both nodes go back to a time before the snapshot, which is then of an abandoned history. */
inline roll_back_both(generation)
{
	count = generation;
	for (i : 0 .. 1) {
		clear_replica(node[i]); node[i].current = count; node[i].consistent = true;
		clear_file(FILE(i)); FILE(i).stamp = 1; FILE(i).peer_stamp = 1;
		lose_memory(node[i]); node[i].forgot = false; continuous[i] = false; paired[i] = false; doubts[i] = false
	}
	FILE(SNAPSHOT).stamp++; FILE(SNAPSHOT).peer_stamp++;
	FILE(SNAPSHOT).floor = (FILE(SNAPSHOT).floor == 0 -> 0 : FILE(SNAPSHOT).floor + 1);
	connected = false; age[n] = WATCHED; the_write = DESTROYED
}

inline restore_replica()
{
	reboot(); copy_replica(node[n], node[SNAPSHOT])
}

inline lose_state()
{
	reboot(); clear_file(FILE(n)); unwritable = (unwritable == n -> 2 : unwritable);
	given_up[n] = false;
#if SNAPSHOTS == 0
	has_cause = true
#endif
}

inline restore_system()
{
	reboot(); copy_file(FILE(n), FILE(SNAPSHOT)); unwritable = (unwritable == n -> 2 : unwritable);
	old_system[n] = true; revived[n] = (revived[n] == NONE -> FILE(n).alone : revived[n])
}

/* ---- the steps -------------------------------------------------------------------------------- */

#define IS_WHOLE (connected && continuous[0] && continuous[1] && node[0].consistent && node[1].consistent)

#if SNAPSHOTS == 0
#define MAY_TAKE false
#elif SNAPSHOTS == 2
#define MAY_TAKE (!has_snapshot[n] && IS_WHOLE && !IS_TOO_YOUNG(PEER))
#elif defined AFTER_CLEAN_STOPS
#define MAY_TAKE (n == 0 && !has_snapshot[0] && connected && node[0].daemon == LEFT && node[1].daemon == LEFT)
#elif defined WITH_FLOOR
#define MAY_TAKE (n == 0 && !has_snapshot[0] && connected && FILE(0).floor != 0 && node[1].daemon == DEAD)
#else
#define MAY_TAKE (n == 0 && !has_snapshot[0])
#endif

#define CAN_WRITE (node[n].role == WRITES_ALONE || (node[n].role == PRIMARY && connected))
/* A peer that still runs the service is a paused guest, or has returned with a snapshot. */
#define IS_CLEARED (IDLE(PEER) || doubts[PEER] || revived[PEER] != NONE)
#define IS_CURRENT (IS_USABLE(n) && (paired[n] || (HAS_RIGHT(n) && MAY_RUN_ALONE)))
#define NEEDS_CHOICE (ANY_WENT_BACK || DIVERGED)
#define PEER_IS_OFF (UP(PEER) && IDLE(PEER) && !continuous[PEER] && !paired[PEER] && !connected)

proctype steps(byte n)
{
	do
	:: atomic {
		if
		:: d_step { reboot() }
		:: d_step { UP(n) && IDLE(n) && (!connected || IDLE(PEER)) -> stop_daemon() }
		:: d_step { UP(n) && !connected -> end_daemon(RUNNING) }
		:: d_step { !UP(n) -> start_daemon() }
		:: d_step { n == 0 && connected -> connected = false }
		:: d_step { connected && !node[n].consistent -> end_resync(node[PEER], node[n]) }
		:: d_step { !continuous[n] && IS_REPLICATING(n) -> continuous[n] = true }

		/* The service. While DRBD is connected, it may also be started by hand. */
		:: d_step { connected && IDLE(0) && IDLE(1) && node[n].consistent -> promote() }
		:: d_step { !connected && UP(n) && IDLE(n) && unwritable != n && IS_CURRENT && IS_CLEARED -> write_alone() }
		:: d_step { !connected && UP(n) && node[n].role == PRIMARY && IS_USABLE(n) && !doubts[n] -> write_alone() }
		:: d_step { node[n].role == WRITES_ALONE -> serve() }
		:: d_step { CAN_WRITE && the_write == NONE -> write() }
		:: d_step { CAN_WRITE -> demote() }

		:: d_step { MAY_TAKE -> take_snapshot(false) }
		:: d_step { has_snapshot[n] -> delete_snapshot() }
		:: d_step { has_snapshot[n] && !IS_TOO_YOUNG(n) -> roll_back() }
#ifdef DEATHS
		:: d_step { n == 0 -> pass_time(false) }
		:: d_step { UP(n) && connected -> die() }
		:: d_step { !UP(0) && !UP(1) && MAY_CONNECT_UNWATCHED && MAY_BE_SOURCE -> connect(node[n], node[PEER]) }
#endif
#ifdef RELEASED
		:: d_step { UP(n) && connected && !(IDLE(0) && IDLE(1)) -> stop_with_mark() }
#endif
#ifdef MEMORY
		:: d_step { pause() }
		:: d_step { connected && doubts[n] -> doubts[n] = false }
		:: d_step { MAY_TAKE -> take_snapshot(true) }
#endif
#ifdef LOSSES
		:: d_step {
			UP(n) && PEER_IS_OFF && node[n].consistent && unwritable != n && !CAN_WRITE -> accept_loss()
		}
#endif
#ifdef UNWRITABLE
		:: d_step { unwritable == 2 && IS_WHOLE -> fail_to_store() }
		:: d_step { unwritable == n -> store_again() }
#endif
#ifdef STATE_LOSS
		:: d_step { lose_state() }
		:: d_step { has_snapshot[n] -> restore_system() }
#endif
#ifdef DISK_GOES_BACK_ALONE
		:: d_step { has_snapshot[n] && !IS_TOO_YOUNG(n) -> restore_replica() }
#endif
#ifdef ABANDONED
		/* They return to the snapshot's generation, to one that it remembers, or to an older one. */
		:: has_snapshot[n] && IS_WHOLE && unwritable == 2 &&
		   FILE(SNAPSHOT).stamp != 0 && FILE(SNAPSHOT).peer_stamp != 0 ->
			if
			:: d_step {
				node[SNAPSHOT].consistent && node[SNAPSHOT].bitmap == 0 ->
				roll_back_both(node[SNAPSHOT].current)
			}
			:: d_step { node[SNAPSHOT].bitmap != 0 -> roll_back_both(node[SNAPSHOT].bitmap) }
			:: d_step { node[SNAPSHOT].history = NEW; roll_back_both(NEW) }
			:: d_step { roll_back_both(NEW) }
			fi
#endif

		/* The daemons meet, and may do one thing that needs their contact. */
		:: d_step { UP(0) && UP(1) && MAY_MEET -> meet() };
			if
			:: skip
			:: d_step { unwritable == n -> tidy(); pass_time(true) }
			:: d_step { connected && IDLE(n) -> stop_daemon() }
			:: d_step { MAY_CONNECT && MAY_BE_SOURCE -> connect(node[n], node[PEER]) }
			:: d_step { IDLE(n) && IS_AUTOMATIC(n) -> erase_unasked() }
			:: d_step { IDLE(n) && NEEDS_CHOICE && node[PEER].consistent && unwritable == 2 -> discard() }
			fi
		fi;
		d_step { tidy() }
	}
	od
}

init
{
	atomic {
		d_step {
			for (i : 0 .. 1) {
				node[i].current = 1; node[i].consistent = true;
				FILE(i).stamp = 1; FILE(i).peer_stamp = 1
			}
			connected = true
		}
		run steps(0); run steps(1)
	}
}
