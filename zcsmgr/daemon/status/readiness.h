/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Would failover work now? This is the only place that decides it. There are two questions:
 *
 *   switchover  the active node stops the service cleanly: could a standby start it?
 *   failover    the active node is lost: could a standby also prove it off, and keep quorum?
 *
 * The answer is reported, and refuses commands of the operator. The core never sees it: an
 * automatic failover is tried regardless of the answer.
 *
 *   ANSWER: {"ready": false, "reasons": [{"code", "text"}]}, with the first few reasons
 */
#ifndef ZCSMGR_READINESS_H
#define ZCSMGR_READINESS_H

#include <jansson.h>

#include "situation.h"

enum readiness_kind { READINESS_SWITCHOVER, READINESS_FAILOVER };

/* A new ANSWER for one standby, by its index in the status. */
json_t *readiness_of_node(const struct situation *situation, unsigned service, unsigned node,
			  enum readiness_kind kind);

/* A new ANSWER for a service: it is ready if it is active and one of its standbys is ready. */
json_t *readiness_of_service(const struct situation *situation, unsigned service,
			     enum readiness_kind kind);

/*
 * Whether a `move` or `standby` would stop a service that cannot start elsewhere, for a reason that
 * the core does not know. Returns the code of the refusal, with its sentence in text. REASON_NONE:
 * the command is for the core. Then a move that names no node may have been given one, so that the
 * core does not choose a standby that is known to fail.
 */
enum reason_code readiness_refusal(const struct situation *situation, struct core_command *command,
				   char *text, size_t size);

#endif
