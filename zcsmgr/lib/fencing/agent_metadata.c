/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Apart from agent_kind.c, because the daemon links that file and runs no program itself. */
#include "agent_kind.h"
#include "program.h"

enum { METADATA_SIZE = 65536 }; /* the largest in the fence-agents package is 18 KB */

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
