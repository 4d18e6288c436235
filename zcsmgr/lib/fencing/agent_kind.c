/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_kind.h"

#include <stddef.h>
#include <string.h>

const char agent_kind_fabric[] =
	"disconnects a node from its storage or network, and leaves it running";

const char agent_kind_missing[] =
	"is not installed or not in PATH; install it (package fence-agents)";

static const char only_pings[] = "only tests whether machines answer";
static const char only_notifies_openstack[] = "only reports to OpenStack that a node is down";

/* From the packages fence-agents and pacemaker. Not all of them reveal their kind in `metadata`. */
static const struct {
	const char *agent, *flaw;
} flawed[] = {
	{"fence_aws_vpc_net", agent_kind_fabric},
	{"fence_brocade", agent_kind_fabric},
	{"fence_cisco_mds", agent_kind_fabric},
	{"fence_compute", only_notifies_openstack},
	{"fence_crosslink", only_pings},
	{"fence_dummy", "only pretends to power a node off"},
	{"fence_evacuate", only_notifies_openstack},
	{"fence_heuristics_ping", only_pings},
	{"fence_ifmib", agent_kind_fabric},
	{"fence_kdump", "only waits for a node to report that it is writing a crash dump"},
	{"fence_mpath", agent_kind_fabric},
	{"fence_sanbox2", agent_kind_fabric},
	{"fence_sbd", "only writes a message for the node to a shared disk, and reads that message "
		      "back as the status"},
	{"fence_scsi", agent_kind_fabric},
	{"fence_watchdog", "is only a placeholder for Pacemaker's own watchdog fencing"},
};

/* The common agents, by the beginning of their names. */
static const struct {
	const char *prefix;
	enum agent_device device;
} devices[] = {
	{"fence_alom", DEVICE_BMC},
	{"fence_amt", DEVICE_BMC},
	{"fence_cisco_ucs", DEVICE_BMC},
	{"fence_drac", DEVICE_BMC},
	{"fence_idrac", DEVICE_BMC},
	{"fence_ilo", DEVICE_BMC},
	{"fence_imm", DEVICE_BMC},
	{"fence_ipmi", DEVICE_BMC},
	{"fence_irmc", DEVICE_BMC},
	{"fence_redfish", DEVICE_BMC},
	{"fence_rsa", DEVICE_BMC},
	{"fence_rsb", DEVICE_BMC},
	{"fence_nutanix", DEVICE_HYPERVISOR},
	{"fence_pve", DEVICE_HYPERVISOR},
	{"fence_rhevm", DEVICE_HYPERVISOR},
	{"fence_vbox", DEVICE_HYPERVISOR},
	{"fence_virt", DEVICE_HYPERVISOR},
	{"fence_vmware", DEVICE_HYPERVISOR},
	{"fence_xenapi", DEVICE_HYPERVISOR},
	{"fence_xvm", DEVICE_HYPERVISOR},
	{"fence_virsh", DEVICE_ONE_HOST},
};

const char *agent_kind_flaw(const char *agent)
{
	for (size_t i = 0; i < sizeof(flawed) / sizeof(flawed[0]); i++)
		if (strcmp(basename(agent), flawed[i].agent) == 0)
			return flawed[i].flaw;
	return NULL;
}

enum agent_device agent_kind_device(const char *agent)
{
	for (size_t i = 0; i < sizeof(devices) / sizeof(devices[0]); i++)
		if (strncmp(basename(agent), devices[i].prefix, strlen(devices[i].prefix)) == 0)
			return devices[i].device;
	return DEVICE_OTHER;
}

bool agent_kind_misses_migration(const char *agent)
{
	return agent_kind_device(agent) == DEVICE_ONE_HOST ||
	       strcmp(basename(agent), "fence_virt") == 0 ||
	       strcmp(basename(agent), "fence_xvm") == 0;
}

bool agent_kind_only_reboots(const struct agent_kind *kind)
{
	return kind->answer == AGENT_IS_SILENT || !kind->off || !kind->status;
}
