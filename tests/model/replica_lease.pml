/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The replica lease: can the standby count its replica as current after the active node has written
 * alone? alone.pml covers the acknowledgements and the standby's clock.
 *
 * Time passes in ticks from the loss. The quorum device may give its vote to either node or to none, and
 * may change that at any time. A node may believe in a vote that it has lost for up to STALE ticks. The
 * active node always learns that it had lost the vote before it gets it again. Only the short wait is
 * modelled, and the long lease of the standby never ends.
 *
 * NO_LATE_RENEWALS: the active node does not allow for a stale vote of the standby.
 * LATE_VOTE: the active node relies on the replica lease however late it got the vote.
 * OUTVOTED_EARLY: the standby returns to the long lease with its first vote.
 * VOTE_REVIVES: a vote makes an expired replica current again.
 *
 * Core: follow_peer, is_outvoted, lease_is_short, lapses_ms
 */
#define LEASE 4
#define STALE 2
#define END (4 * (LEASE + STALE))
#define NEVER 255

#ifdef NO_LATE_RENEWALS
#define WAIT (LEASE + 1)
#else
#define WAIT (STALE + LEASE + 1)
#endif
#ifdef LATE_VOTE
#define SOON END
#else
#define SOON LEASE
#endif
#ifdef OUTVOTED_EARLY
#define OUTVOTED 0
#else
#define OUTVOTED (LEASE + STALE)
#endif

mtype = { nobody, primary, standby };
mtype vote = nobody;
byte now;
byte standby_believes = STALE, primary_believes; /* in its vote, before this time */
byte expires = LEASE + STALE;
byte since = NEVER; /* when the active node got the vote */
bool wrote_alone;

inline tick_of_primary(had)
{
	if
	:: vote == primary -> since = (had -> since : now); primary_believes = now + STALE + 1
	:: else
	fi;
	if
	:: now < primary_believes && since <= SOON && now >= since + WAIT -> wrote_alone = true
	:: skip /* its heartbeat is late */
	fi
}

inline tick_of_standby()
{
	if
	:: vote == standby -> standby_believes = now + STALE + 1
	:: else
	fi;
	if
#ifdef VOTE_REVIVES
	:: now < standby_believes && expires != NEVER ->
#else
	:: now < standby_believes && now < expires && expires != NEVER ->
#endif
		expires = (now >= OUTVOTED -> NEVER : (now + LEASE > expires -> now + LEASE : expires))
	:: skip
	fi
}

active proctype world()
{
	bool had;

	for (now : 0 .. END) { atomic {
		had = vote == primary;
		if
		:: vote = nobody
		:: vote = primary
		:: vote = standby
		fi;
		tick_of_primary(had);
		tick_of_standby();
		assert(!wrote_alone || now >= expires) /* S2 */
	} }
}
