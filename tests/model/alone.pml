/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * continue_alone_after: can the standby promote its replica after the active node has written alone?
 *
 * Time passes in ticks. The standby sends heartbeats, and the active node acknowledges them. Both may
 * be delayed for any time, or lost. The standby counts its replica as current until AFTER ticks have
 * passed since it sent the last heartbeat that was acknowledged. The active node writes alone once it
 * has heard nothing for AFTER + MARGIN ticks. The active node may lose its power at any time, and the
 * standby may get the proof of that at any later time. The standby's clock may stop for any time; the
 * standby notices that once the clock has lost more than UNNOTICED ticks.
 *
 * FROM_THE_ACK: the standby counts from the arrival of the acknowledgement.
 * NO_CLOCK_CHECK: the standby does not notice that its clock has stopped.
 * NO_MARGIN: the active node does not allow for a pause that is too short to be noticed.
 * LATE_ACK_REVIVES: an acknowledgement makes an expired replica current again.
 *
 * Core: expiry_check, follow_present, expiry_clock_jumped, expiry_of_peer_ms
 */
#define AFTER 5
#define UNNOTICED 2
#ifdef NO_MARGIN
#define MARGIN 0
#else
#define MARGIN UNNOTICED
#endif

/* The standby */
byte left = AFTER; /* ticks until its replica expires */
byte lost;	   /* ticks that its clock has lost unnoticed */
bool expired;

/* One heartbeat at a time */
mtype = { none, sent, acknowledged };
mtype heartbeat = none;
byte worth; /* what `left` becomes when its acknowledgement arrives */

/* The active node */
byte silence;
bool off, wrote_alone;

inline tick_of_standby()
{
	left = (left > 0 -> left - 1 : 0);
	worth = (worth > 0 -> worth - 1 : 0)
}

inline pause_of_standby()
{
#ifndef NO_CLOCK_CHECK
	if
	:: lost == UNNOTICED -> lost = 0; left = 0; worth = 0
	:: lost < UNNOTICED -> lost++
	fi
#else
	skip
#endif
}

active proctype world()
{
	do
	:: atomic {
		if
		:: tick_of_standby()
		:: pause_of_standby()
		fi;
		expired = expired || left == 0;
		if
		:: silence <= AFTER + MARGIN -> silence++
		:: else
		fi;
		wrote_alone = wrote_alone || (!off && silence >= AFTER + MARGIN)
	}
	:: atomic { heartbeat == none -> heartbeat = sent; worth = AFTER }
	:: atomic { heartbeat == sent && !off -> heartbeat = acknowledged; silence = 0 }
	:: atomic {
		heartbeat == acknowledged -> heartbeat = none;
#ifdef FROM_THE_ACK
		left = AFTER;
#else
		left = worth;
#endif
#ifdef LATE_ACK_REVIVES
		expired = left == 0
#endif
	}
	:: heartbeat = none /* it is lost */
	:: off = true
	:: atomic { off && !expired -> assert(!wrote_alone) /* S2: the standby promotes */ }
	od
}
