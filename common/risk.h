/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A finding of `zcsmgr check` is normally about the node that reports it. A finding with a risk is
 * about the service's data or the cluster, so it applies wherever the service runs next. In JSON,
 * its key "risk" has the name of the risk.
 */
#ifndef ZCSMGR_RISK_H
#define ZCSMGR_RISK_H

enum risk {
	RISK_NONE,
	RISK_DURABILITY, /* a power failure may lose acknowledged writes */
	RISK_LOCAL_DATA, /* data is on a node's own disk, not on the replica */
	RISK_START,	 /* the next start will fail, or soon would */
	RISK_DELIVERY,	 /* the running service refuses or bounces mail */
	RISK_PROOF,	 /* a setting on which the proof of a failover rests is wrong */
	RISK_PACKAGES,	 /* the programs on the replica are not those of the node's packages */
	RISK_DRIFT,	 /* a node is not as setup demands, or will not be after its next boot */
	RISKS,
};

/* NULL for RISK_NONE. */
const char *risk_name(enum risk risk);

/* RISK_NONE if there is no such name. */
enum risk risk_find(const char *name);

#endif
