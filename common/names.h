/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The texts of enums, and the sentences of reasons. */
#ifndef ZCSMGR_NAMES_H
#define ZCSMGR_NAMES_H

#include <stddef.h>

#include "config.h"
#include "operation.h"
#include "reasons.h"
#include "storage.h"

const char *names_operation(enum operation operation); /* "start" */
const char *names_outcome(enum outcome outcome);       /* "timeout" */
const char *names_verdict(enum verdict verdict);
const char *names_role(enum storage_role role); /* "Primary", as DRBD spells it */
const char *names_disk(enum storage_disk disk); /* "UpToDate" */
const char *names_link(enum storage_link link); /* "Connected" */

/* Finds the name of a node for a sentence; NULL is shown as "node 7". */
typedef const char *names_node_fn(void *data, uint32_t nodeid);

enum { NAMES_TEXT_SIZE = 1024 };
enum names_part { NAMES_SENTENCE, NAMES_ADVICE };

/* Writes one part of a reason; what does not fit is cut off. */
void names_reason_part(char *text, size_t size, enum names_part part, const struct reason *reason,
		       const struct config *config, names_node_fn *node, void *data);

/* The same for the sentence, followed by the advice. */
void names_reason(char *text, size_t size, const struct reason *reason, const struct config *config,
		  names_node_fn *node, void *data);

/* The meaning of an exit code of DRBD's fence-peer handler. */
const char *names_fence_peer(uint64_t code);

#endif
