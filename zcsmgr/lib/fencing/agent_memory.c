/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agent_memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "digest.h"
#include "harmless.h"
#include "topology.h"

static bool may_name_device(const char *option)
{
	return !harmless_takes_secret(option) && !strstr(option, "timeout") &&
	       !strstr(option, "wait");
}

uint64_t agent_memory_id(const struct fencing_config *fencing)
{
	uint64_t id =
		digest_add_text(digest_add_text(DIGEST_OF_NOTHING, fencing->node), fencing->agent);

	/* A sum, so that the order of the options does not matter. */
	for (unsigned i = 0; i < fencing->option_count; i++)
		if (may_name_device(fencing->options[i].name))
			id += digest_add_text(
				digest_add_text(DIGEST_OF_NOTHING, fencing->options[i].name),
				fencing->options[i].value);
	return id;
}

/* A line is "+" or "-", the mark as one digit, and the id in hexadecimal. */
void agent_memory_change(struct agent_memory *memory, const struct config *config,
			 enum agent_mark mark, uint64_t agents, bool set)
{
	char line[32];

	memory->marked[mark] = set ? memory->marked[mark] | agents : memory->marked[mark] & ~agents;
	for (unsigned i = 0; memory->send && i < config->fencing_count; i++) {
		if (!topology_has(agents, i))
			continue;
		snprintf(line, sizeof(line), "%c%d%" PRIx64, set ? '+' : '-', (int)mark,
			 agent_memory_id(&config->fencing[i]));
		memory->send(memory->data, line);
	}
}

bool agent_memory_parse(const char *line, struct agent_change *change)
{
	if ((line[0] != '+' && line[0] != '-') || line[1] < '0' || line[1] >= '0' + AGENT_MARKS)
		return false;
	*change = (struct agent_change){
		.id = strtoull(line + 2, NULL, 16),
		.mark = (enum agent_mark)(line[1] - '0'),
		.set = line[0] == '+',
	};
	return true;
}
