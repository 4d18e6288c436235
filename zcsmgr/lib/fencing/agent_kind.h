/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Classifies fence agents. Not every agent powers a node off, and the success of such an agent
 * proves nothing. */
#ifndef ZCSMGR_AGENT_KIND_H
#define ZCSMGR_AGENT_KIND_H

#include <stdbool.h>
#include <string.h>

#include "config.h"

/* What an agent reports with its `metadata` action. */
struct agent_kind {
	bool fabric; /* only disconnects a node from its storage or network */
	enum {
		AGENT_IS_SILENT, /* it has no `metadata` action */
		AGENT_IS_MISSING,
		AGENT_HANGS, /* or could not be run */
		AGENT_TELLS,
	} answer;
	/* The supported actions; all true without metadata. */
	bool off, reboot, status;
};

/* What an agent of this name does instead of a power-off, as in "only pretends ..."; or NULL. */
const char *agent_kind_flaw(const char *agent);

/* The same for an agent whose metadata marks it as a fabric agent, and for a missing agent. */
extern const char agent_kind_fabric[], agent_kind_missing[];

enum agent_device {
	DEVICE_OTHER, /* such as a PDU, whose outlet is also on while the machine is off */
	DEVICE_BMC,
	DEVICE_HYPERVISOR,
	DEVICE_ONE_HOST, /* a hypervisor that reports a guest off after it has migrated away */
};

/* What an agent of this name is known to control. */
enum agent_device agent_kind_device(const char *agent);

/* Whether it may report a migrated guest as off. With fence_virt and fence_xvm, that depends on
 * how the hosts are set up. */
bool agent_kind_misses_migration(const char *agent);

/* Runs `metadata`, which takes no options and needs no contact with the device. Blocks for up to
 * the agent's timeout, so run it in a child. */
struct agent_kind agent_kind_ask(const struct fencing_config *fencing);

/*
 * Whether the agent's `reboot` may count as proof: only if it has no better action. A reboot may
 * return when the device has accepted the request, seconds before the power goes off (method =
 * "cycle").
 */
bool agent_kind_only_reboots(const struct agent_kind *kind);

/* Whether it is an agent of that node, and has `status`. Many reboot-only agents do not. */
static inline bool agent_kind_is_testable(const struct fencing_config *fencing, const char *node)
{
	return strcmp(fencing->node, node) == 0 && !fencing->reboot;
}

#endif
