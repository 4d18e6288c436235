/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "round_trip.h"

#include <stdio.h>

enum {
	/* Corosync sends a token again after a quarter of its timeout, and a rotation with messages
	   takes several round trips. */
	TOKEN_ROUND_TRIPS = 20,
	/* TCP first retransmits after this and a round trip, and then doubles the pause. DRBD must
	   not disconnect before the third retransmission is answered. */
	TCP_RETRANSMIT_MS = 200,
	TCP_PAUSES = 1 + 2 + 4,
	RESERVE_PERCENT = 50,
	/* Of a delivery to Zimbra's store; see `tests/bench/durability --round-trips`. */
	MAIL_ROUND_TRIPS = 8,
};

const char round_trip_privacy[] = "DRBD sends the data unencrypted, so its traffic between the "
				  "sites needs a private link or a VPN";
const char round_trip_third_site[] =
	"The quorum device must be at neither site, and each site needs its own route to it. A "
	"site that takes the quorum device along stops the service at the other site too";
const char round_trip_no_third_vote[] =
	"A lost site takes its fence device along. Without a third vote and a watchdog, failover "
	"then waits for `zcsmgr confirm-down`. With fence agents, so do writes after the loss of "
	"the standby's site, unless continue_alone_after is set. Add a quorum device at a third "
	"place, and a watchdog";

struct round_trip_times round_trip_needed(double ms)
{
	unsigned tenths = (unsigned)(TCP_PAUSES * (TCP_RETRANSMIT_MS + ms) + ms) / 100 + 1;

	return (struct round_trip_times){
		.token_ms = ((unsigned)(TOKEN_ROUND_TRIPS * ms) / 500 + 1) * 500,
		.drbd_tenths = tenths,
		.drbd_interval_s = tenths / 10 + 1,
	};
}

struct round_trip_times round_trip_advised(double ms)
{
	return round_trip_needed(ms * (100 + RESERVE_PERCENT) / 100);
}

void round_trip_describe(double ms, char text[ROUND_TRIP_TEXT_SIZE])
{
	snprintf(text, ROUND_TRIP_TEXT_SIZE,
		 "The round trip between the replicas is %.1f ms. Every synced write waits for it, "
		 "so storing a mail takes about %.0f ms longer%s",
		 ms, MAIL_ROUND_TRIPS * ms,
		 ms > ROUND_TRIP_FAR_MS
			 ? ". That is too far for synchronous replication; choose a nearer site"
			 : "");
}
