/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Messages between daemons that the core never sees: JSON after a four-letter mark that identifies
 * the kind. resource_complaints.h, comparison.h and losses.h describe one kind each; membership.c
 * passes them on.
 */
#ifndef ZCSMGR_JSON_MESSAGE_H
#define ZCSMGR_JSON_MESSAGE_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>

#include "cluster.h"

/* limit: the largest size to be sent, at most CLUSTER_MESSAGE_SIZE. 0, or -1: the message is
   larger, or corosync does not take it now. */
int json_message_send(struct cluster *cluster, const char *mark, const json_t *message,
		      size_t limit);

/* False: the message has another mark. Else *message is its JSON, which the caller frees, or NULL
   if it has none. */
bool json_message_open(const char *mark, const void *bytes, size_t size, json_t **message);

#endif
