/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the round trip between the replicas demands of the timers, and what it costs. `zcsmgr check`
   judges by these rules, and `zcsmgr setup` asks for them. */
#ifndef ZCSMGR_ROUND_TRIP_H
#define ZCSMGR_ROUND_TRIP_H

enum {
	ROUND_TRIP_WAN_MS = 5,	/* from here on, nodes in one network count as two sites too */
	ROUND_TRIP_FAR_MS = 50, /* beyond this, synchronous replication is not sensible */
	ROUND_TRIP_TEXT_SIZE = 256,
};

struct round_trip_times {
	unsigned token_ms;	  /* Corosync's */
	unsigned drbd_tenths;	  /* ping-timeout and timeout */
	unsigned drbd_interval_s; /* ping-int and connect-int, which must exceed timeout */
};

/* The shortest times that a lossy link with this round trip allows. */
struct round_trip_times round_trip_needed(double ms);
/* The same with a reserve for a slower route. */
struct round_trip_times round_trip_advised(double ms);

/* The round trip, and its cost for each mail. */
void round_trip_describe(double ms, char text[ROUND_TRIP_TEXT_SIZE]);

extern const char round_trip_privacy[], round_trip_third_site[], round_trip_no_third_vote[];

#endif
