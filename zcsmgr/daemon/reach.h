/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether clients can reach the services. The cable of a service's address may be in order while a
 * bridge, an uplink or a VLAN behind it is not.
 *
 * So the nodes without the service ask for its address now and then, as a client does. If nobody
 * answers for a minute, they tell the holder. That one asks its gateway, or other machines on the
 * clients' network. If it reaches nobody either, it is not the others who are cut off. It also
 * finds out by itself when its gateway is lost. Then this is added to what is wrong with the
 * address, and stands in the status of all nodes. It decides nothing.
 *
 * The messages are among those of comparison.h:
 *
 *   {"unreached": true | false, "service": NAME, "resource": NAME}
 *
 * Those with "gateway" are passed on to gateway.c.
 */
#ifndef ZCSMGR_REACH_H
#define ZCSMGR_REACH_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "address_reach.h"
#include "config.h"
#include "core.h"

struct daemon;

struct reach {
	struct worker *worker;		 /* NULL: nothing was asked yet */
	struct reach_question *question; /* that is under way, or NULL */
	struct reach_address {
		uint64_t ask_ms; /* when to ask the next question */
		/* What this node finds out about another node's service. */
		uint64_t silent_ms; /* since when nobody has answered; 0: that is not so */
		bool told;	    /* that it is not reached */
		/* Whether this node reaches others. */
		uint64_t look_ms;  /* when to ask that, too, while the service is elsewhere */
		uint32_t pause_ms; /* between two looks; short at first */
		uint64_t alone_ms; /* since when it reaches nobody; 0: that is not so */
		bool met;	   /* it did reach somebody */
		struct address_neighbours neighbours;
		/* What other nodes have found out about this node's service. */
		uint64_t unreached_ms; /* until then it counts as not reached */
		uint32_t asker;
	} of[CONFIG_SERVICES][CONFIG_RESOURCES];
};

/* To be called whenever something has changed, and at least once a second. */
void reach_follow(struct daemon *daemon, const struct core_status *status);
void reach_take(struct daemon *daemon, uint32_t sender, const json_t *message);
/* Whether clients cannot reach that address of this node. If so, text tells how that was found out,
   and where to look. */
bool reach_is_lost(const struct daemon *daemon, int service, int resource, char *text, size_t size);
/* Another configuration is in force. */
void reach_begin_again(struct daemon *daemon, const struct config *from);
void reach_close(struct daemon *daemon);

#endif
