/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence_memory.h"

#include <inttypes.h>
#include <stdio.h>

#include "clocks.h"
#include "stamp.h"
#include "topology.h"

/* How long a cancelled or failed power-off may still take effect. Proxmox's HA manager passes a
 * request through two loops of 10 s. */
enum { POWER_OFF_PENDING_MS = 60000 };

static void get_path(const struct fence_memory *memory, const struct fencing_config *fencing,
		     enum agent_mark mark, char path[STAMP_PATH_SIZE])
{
	static const char *const names[AGENT_MARKS] = {"mistaken", "contradicted", "powered-off"};

	snprintf(path, STAMP_PATH_SIZE, "%s/agent.%016" PRIx64 ".%s",
		 memory->context->options.state_directory, agent_memory_id(fencing), names[mark]);
}

static void store(const struct fence_memory *memory, const struct fencing_config *fencing,
		  enum agent_mark mark, bool set)
{
	char path[STAMP_PATH_SIZE];

	get_path(memory, fencing, mark, path);
	stamp_write(memory->context->worker, path, set ? wall_time() : 0);
}

static uint64_t agents_with_id(const struct config *config, uint64_t id)
{
	uint64_t agents = 0;

	for (unsigned i = 0; i < config->fencing_count; i++)
		if (agent_memory_id(&config->fencing[i]) == id)
			agents |= topology_agent(i);
	return agents;
}

void fence_memory_recall(struct fence_memory *memory)
{
	const struct config *config = memory->context->config;
	char path[STAMP_PATH_SIZE];

	memory->known = (struct agent_memory){0};
	memory->powered_off_ms = monotonic_ms();
	for (enum agent_mark mark = 0; mark < AGENT_MARKS; mark++)
		for (unsigned i = 0; i < config->fencing_count; i++) {
			get_path(memory, &config->fencing[i], mark, path);
			if (stamp_read(path) > 0)
				memory->known.marked[mark] |= topology_agent(i);
		}
}

void fence_memory_reloaded(struct fence_memory *memory, const struct config *from)
{
	const struct agent_memory before = memory->known;

	memory->known = (struct agent_memory){0};
	for (unsigned i = 0; i < from->fencing_count; i++) {
		uint64_t same =
			agents_with_id(memory->context->config, agent_memory_id(&from->fencing[i]));

		for (enum agent_mark mark = 0; mark < AGENT_MARKS; mark++) {
			if (!topology_has(before.marked[mark], i))
				continue;
			memory->known.marked[mark] |= same;
			if (same == 0)
				store(memory, &from->fencing[i], mark, false);
		}
	}
}

void fence_memory_set(struct fence_memory *memory, enum agent_mark mark, uint64_t agents, bool set)
{
	const struct config *config = memory->context->config;
	uint64_t changed =
		agents & (set ? ~memory->known.marked[mark] : memory->known.marked[mark]);

	if (mark == MARK_POWERED_OFF && set)
		memory->powered_off_ms = monotonic_ms();
	agent_memory_change(&memory->known, config, mark, changed, set);
	for (unsigned i = 0; i < config->fencing_count; i++)
		if (topology_has(changed, i))
			store(memory, &config->fencing[i], mark, set);
}

void fence_memory_take_line(struct fence_memory *memory, const char *line)
{
	struct agent_change change;

	if (agent_memory_parse(line, &change))
		fence_memory_set(memory, change.mark,
				 agents_with_id(memory->context->config, change.id), change.set);
}

void fence_memory_node_is_back(struct fence_memory *memory, uint64_t agents, uint64_t on)
{
	fence_memory_set(memory, MARK_CONTRADICTED, agents & on, false);
	if (monotonic_ms() >= memory->powered_off_ms + POWER_OFF_PENDING_MS)
		fence_memory_set(memory, MARK_POWERED_OFF, agents, false);
}
