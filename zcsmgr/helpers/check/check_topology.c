/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence devices of a guest assume about the host that it runs on. No agent is called. */
#include <stdio.h>
#include <string.h>

#include "agent_advice.h"
#include "agent_kind.h"
#include "check_subjects.h"
#include "findings.h"
#include "topology.h"

struct guest {
	struct check *check;
	const char *name;
	char object[CONFIG_NAME_SIZE + 16];
	struct topology topology;
};

static const struct fencing_config *first_of(const struct guest *guest, uint64_t agents)
{
	return &guest->check->config->fencing[topology_first(agents)];
}

static void check_hypervisor(const struct guest *guest, unsigned index)
{
	const struct fencing_config *fencing = &guest->check->config->fencing[index];
	const char *agent = basename(fencing->agent), *advice = agent_advice_for_migration(fencing);
	bool is_host = topology_has(guest->topology.hosts, index);

	if (advice)
		check_report_add(guest->check, FINDING_WARNING, guest->object,
				 "%s fails once %s has been migrated. %s", agent, guest->name,
				 advice);
	if (!agent_kind_misses_migration(fencing->agent) ||
	    (is_host && topology_has_several_hosts(&guest->topology)))
		return;
	check_report_add(guest->check, FINDING_WARNING, guest->object,
			 "after a migration, %s may report %s as off on its old host. zcsmgr needs "
			 "about %d minutes to notice that, and a network partition meanwhile can "
			 "lose acknowledged writes. %s, or never migrate %s",
			 agent, guest->name, GUEST_TEST_MINUTES,
			 is_host ? "Add an entry for every host that it may run on"
				 : "Migrate with --undefinesource",
			 guest->name);
}

static void check_level(const struct guest *guest, uint64_t level)
{
	const struct topology *topology = &guest->topology;
	const char *agent = basename(first_of(guest, level)->agent);

	if (!topology_can_prove(topology, level))
		check_report_add(guest->check, FINDING_ERROR, guest->object,
				 "%s switches one host, but %s may run on several, so it is never "
				 "used. Remove the entry",
				 agent, guest->name);
	else if (topology_switches_host(topology, level))
		check_report_add(
			guest->check, FINDING_WARNING, guest->object,
			"if the hypervisor fails to stop %s, %s powers off the whole host, "
			"with all its guests. If %s has moved to another host, acknowledged "
			"writes can be lost. Keep it on that host, or replace the entry with "
			"a quorum device and a watchdog",
			guest->name, agent, guest->name);
	else if (level & topology->bmcs)
		check_report_add(
			guest->check, FINDING_ERROR, guest->object,
			"%s is in the same level as the hypervisor, so every fencing of %s "
			"powers off its whole host. Give it a higher 'level'",
			basename(first_of(guest, level & topology->bmcs)->agent), guest->name);
}

void check_topology(struct check *check, const char *node)
{
	struct guest guest = {
		.check = check, .name = node, .topology = topology_of(check->config, node)};

	if (guest.topology.hypervisors == 0)
		return;
	snprintf(guest.object, sizeof(guest.object), CHECK_FENCING "%s", node);
	for (unsigned i = 0; i < check->config->fencing_count; i++)
		if (topology_has(guest.topology.hypervisors, i))
			check_hypervisor(&guest, i);
	if (topology_has_several_hosts(&guest.topology))
		check_report_add(check, FINDING_OK, guest.object,
				 "%s may be migrated between these %d hosts only; fencing needs an "
				 "answer from each",
				 node, __builtin_popcountll(guest.topology.hosts));
	for (unsigned i = 0; i < guest.topology.level_count; i++)
		check_level(&guest, guest.topology.levels[i]);
}
