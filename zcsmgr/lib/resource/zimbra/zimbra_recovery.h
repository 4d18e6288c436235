/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Extends a start's deadline by the time in which a crash recovery makes progress. A recovery takes
 * longer the more data there is, and a restart would begin it again.
 *
 * Only a server that does not answer yet can be recovering. The evidence of progress:
 * - the database has its system tablespace open, and reads or writes megabytes;
 * - mailboxd's read position in redolog/redo.log advances.
 *
 * Processor time is no evidence: a JVM that is out of memory has plenty. And only the first process
 * of each server counts, so that a restart loop gains nothing.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_RECOVERY_H
#define ZCSMGR_RESOURCE_ZIMBRA_RECOVERY_H

#include <stdint.h>

#include "driver.h"
#include "proc.h"

enum { ZIMBRA_RECOVERING_SERVERS = 2 };

/* All 0 when a start begins. */
struct zimbra_recovery {
	struct zimbra_recovering {
		struct proc_facts process; /* pid 0: not found yet */
		uint64_t bytes;		   /* its work until the last progress */
		uint64_t progress_ms;	   /* of the last progress; 0: none lately */
		bool announced;
	} servers[ZIMBRA_RECOVERING_SERVERS];
	uint64_t sampled_ms;
	uint64_t counted_ms;  /* the last progress of any server; 0: none lately */
	uint64_t pending_ms;  /* time with progress that is not added to the deadline yet */
	uint32_t extended_ms; /* what was added */
};

/* Whether it is time for zimbra_recovery_follow(). Call often during a start. */
bool zimbra_recovery_is_due(const struct zimbra_recovery *recovery,
			    const struct driver_context *context, uint64_t now_ms);

/* Samples the servers that are enabled but not up; both are sets (zimbra_servers.h). May move
   context->deadline_ms, and writes notes. */
void zimbra_recovery_follow(struct zimbra_recovery *recovery, struct driver_context *context,
			    uint32_t enabled, uint32_t up, uint64_t now_ms);

/* Whether a recovery has made progress within zimbra_grace_ms(). */
static inline bool zimbra_recovery_is_active(const struct zimbra_recovery *recovery)
{
	return recovery->counted_ms != 0;
}

#endif
