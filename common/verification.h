/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The result of the last `zcsmgr verify` of a service on this node.
 * zcsmgr/admin/verbs/verify/record.py writes it to SERVICE.json, and docs/json.md explains its keys
 * under "verification". A writer holds the file "lock" with flock(), and replaces the record.
 */
#ifndef ZCSMGR_VERIFICATION_H
#define ZCSMGR_VERIFICATION_H

#include <jansson.h>

/* Not in the daemon's state directory, which the group zcsview may not read. */
#define VERIFICATION_DIRECTORY "/var/lib/zcsmgr-verify"

/*
 * The object of the finding, for a service's name. Because of the slash, every daemon shows the
 * finding in its status. It does not begin with "SERVICE/", which would prevent a move to this
 * node: a repair may need that move.
 */
#define VERIFICATION_OBJECT "differing replicas of %s/drbd"

/* Returns a new object, or NULL if the service was never verified here. The result of a damaged
   file is "unknown". */
json_t *verification_read(const char *directory, const char *service);

/* Changes the result to "resynced", unless the file is locked or no longer has the content `seen`.
   Returns 0 or -1. */
int verification_set_resynced(const char *directory, const char *service, const json_t *seen);

#endif
