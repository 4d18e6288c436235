/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_kind.h"

#include <stddef.h>
#include <string.h>

#include "program.h"

enum { METADATA_SIZE = 65536 }; /* the largest in the fence-agents package is 18 KB */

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

/* The common agents for BMCs and hypervisors, by the beginning of their names. */
static const char *const machine_agents[] = {
	"fence_amt",   "fence_cisco_ucs", "fence_drac",	   "fence_idrac", "fence_ilo",
	"fence_imm",   "fence_ipmilan",	  "fence_nutanix", "fence_pve",	  "fence_redfish",
	"fence_rhevm", "fence_rsa",	  "fence_rsb",	   "fence_vbox",  "fence_virsh",
	"fence_virt",  "fence_vmware",	  "fence_xenapi",  "fence_xvm",
};

const char *agent_kind_flaw(const char *agent)
{
	for (size_t i = 0; i < sizeof(flawed) / sizeof(flawed[0]); i++)
		if (strcmp(basename(agent), flawed[i].agent) == 0)
			return flawed[i].flaw;
	return NULL;
}

bool agent_kind_sees_machine(const char *agent)
{
	for (size_t i = 0; i < sizeof(machine_agents) / sizeof(machine_agents[0]); i++)
		if (strncmp(basename(agent), machine_agents[i], strlen(machine_agents[i])) == 0)
			return true;
	return false;
}

struct agent_kind agent_kind_ask(const struct fencing_config *fencing)
{
	char metadata[METADATA_SIZE];
	const char *argv[] = {fencing->agent, NULL};
	const struct program program = {
		.argv = argv,
		.input = "action=metadata\n",
		.timeout_ms = fencing->timeout_ms,
		.output = metadata,
		.output_size = sizeof(metadata),
	};
	int result = program_run(&program);

	if (result != 0 || !strstr(metadata, "<actions>"))
		return (struct agent_kind){
			.answer = result == PROGRAM_NOT_FOUND ? AGENT_IS_MISSING
				  : result < 0		      ? AGENT_HANGS
							      : AGENT_IS_SILENT,
			.off = true,
			.reboot = true,
			.status = true,
		};
	return (struct agent_kind){
		.answer = AGENT_TELLS,
		/* A fabric-fenced node needs `on` at every start (unfencing). */
		.fabric = strstr(metadata, "automatic=\"1\"") != NULL,
		.off = strstr(metadata, "<action name=\"off\"") != NULL,
		.reboot = strstr(metadata, "<action name=\"reboot\"") != NULL,
		.status = strstr(metadata, "<action name=\"status\"") != NULL,
	};
}

bool agent_kind_only_reboots(const struct agent_kind *kind)
{
	return kind->answer == AGENT_IS_SILENT || !kind->off || !kind->status;
}
