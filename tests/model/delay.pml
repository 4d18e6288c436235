/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two nodes lose each other, and each may power the other off. Are both off in the end?
 *
 * Time passes in ticks. Each node notices the loss up to TOKEN ticks late. A BMC acts 1 to CUT ticks
 * after it has a request, even if the sender is off by then. The two nodes have any two different
 * ranks. Rule 1 or 2 may let one node fence at once; the other node then fences nobody until it is no
 * longer cut off. Either node may be cut off for any time, or both, as behind one switch that reboots.
 * An agent may take any time on its first attempt, and PROMPT ticks on a later one.
 * An outage of the fence device that ends before a node's turn may leave that turn as it is.
 *
 * Not in the model, since both nodes can end up off: each is cut off by a fault of its own.
 *
 * NO_DEADLINE: a slow agent is not stopped in time.
 * NO_LONGER_WAIT: a node that was cut off counts from the end of that, but waits no longer.
 * SAME_RANK: the nodes derive their ranks from different facts.
 *
 * Core: fence_race_start_ms, fence_race_deadline_ms, fence_race_advance, is_before_turn
 */
#define TOKEN 1
#define PROMPT 1
#define CUT 2
#define DELAY (TOKEN + PROMPT + CUT + 1)
#define RANKS 4
#define END (3 * RANKS * DELAY)

byte now;
byte rank[2];
bool wins[2];	 /* by quorum, or by the gateway */
byte notices[2]; /* when the node notices the loss */
byte back[2];	 /* the node is cut off until then; 0: it is not */
byte acts[2];	 /* when the BMC of its peer acts; 0: that has no request */
bool off[2];

#ifdef NO_LONGER_WAIT
#define LONGER 0
#else
#define LONGER DELAY
#endif

#define start(n) \
	(back[n] == 0 -> notices[n] + (wins[n] -> 0 : rank[n] * DELAY) \
		      : back[n] + (wins[n] -> LONGER : RANKS * LONGER + rank[n] * DELAY))

inline choose_trouble()
{
	select (any : 1 .. 2 * DELAY);
	if
	:: skip
	:: back[0] = any
	:: back[0] = any; wins[1] = true
	:: wins[1] = true; back[0] = any; wins[0] = true /* the quorum or the gateway changes sides */
	:: back[0] = any; select (takes : 0 .. TOKEN); back[1] = any + takes
	fi
}

inline send_request(n)
{
	select (any : 1 .. CUT);
	if
	:: select (takes : 0 .. PROMPT); acts[n] = now + takes + any
	:: back[0] == 0 && back[1] == 0 -> /* the agent is slower */
#ifdef NO_DEADLINE
		select (takes : PROMPT .. 2 * DELAY); acts[n] = now + takes + any
#else
		back[n] = now + PROMPT
#endif
	fi;
	any = 0; takes = 0
}

active proctype world()
{
	byte n, any, takes;

	for (n : 0 .. 1) {
		select (any : 0 .. TOKEN);
		notices[n] = any + 1;
		select (any : 0 .. RANKS - 1);
		rank[n] = any
	}
#ifndef SAME_RANK
	rank[0] != rank[1];
#endif
	choose_trouble();
	for (n : 0 .. 1) {
		if
		:: !wins[0] && !wins[1] && back[n] < notices[n] + rank[n] * DELAY -> back[n] = 0
		:: skip
		fi
	}
	any = 0; takes = 0;
	for (now : 1 .. END) { atomic {
		off[1] = off[1] || acts[0] == now;
		off[0] = off[0] || acts[1] == now;
		assert(!off[0] || !off[1]);
		for (n : 0 .. 1) {
			if
			:: !off[n] && acts[n] == 0 && now == start(n) -> send_request(n)
			:: else
			fi
		}
	} }
}
