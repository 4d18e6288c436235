/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is wrong with resources that are up, so that the core has no reason to act: a check fails,
 * an administrator is at work, a disk fills up. Also why a resource has failed. The daemons
 * exchange these complaints, so that every node's status shows them.
 */
#ifndef ZCSMGR_RESOURCE_COMPLAINTS_H
#define ZCSMGR_RESOURCE_COMPLAINTS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "peer_message.h"

struct situation;

struct complaints {
	json_t *sent, *sent_report;
	uint64_t view;	 /* the view in which they were sent */
	json_t *others;	 /* {NODEID: what that node has sent} */
	json_t *reports; /* {NODEID: its REPORT} */
};

/* Returns a new reference to the complaints of a node, by its index in the status. NULL: it has
   sent none, or is not here. */
json_t *complaints_of(const struct situation *situation, unsigned node);

/* A new reference to the line about the first resource of a service that has failed on the node;
   NULL: none has. */
json_t *complaints_failure(const struct situation *situation, unsigned index, unsigned node);

/* A bit mask of the resources of a service that have failed on the node. */
uint32_t complaints_failed(const struct situation *situation, unsigned index, unsigned node);

/* The REPORT of another node, which belongs to the situation. NULL: as above. */
json_t *complaints_report(const struct situation *situation, unsigned node);

/* Sends this node's complaints and report if they have changed, or if a node has joined; not while
   a node is too old to know such messages. Takes the reference to the report. */
void complaints_send(struct complaints *complaints, struct cluster *cluster,
		     const struct situation *situation, json_t *report);
/* Takes a message of another node. False: its complaints are the same as before. */
bool complaints_take(struct complaints *complaints, uint32_t sender,
		     const struct peer_status *message);
void complaints_close(struct complaints *complaints);

/* The DNS update of the service, if it has failed on that node; otherwise CORE_NONE. */
int complaints_failed_dns_update(const struct situation *situation, unsigned index, unsigned node);

#endif
