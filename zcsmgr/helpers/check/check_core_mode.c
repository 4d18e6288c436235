/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks the core for the failover mode, on which several checks depend. */
#include <stdlib.h>

#include "check_subjects.h"

enum core_mode check_core_mode(const struct config *config, bool two_node)
{
	/* The mode does not depend on the list of nodes, but the core needs to be in it. */
	const struct core_settings settings = {
		.nodeid = 1, .node_count = 1, .nodes = {{.nodeid = 1}}, .two_node = two_node};
	const struct core_durable nothing = {0};
	void *memory = calloc(1, core_size());
	struct core_status *status = calloc(1, sizeof(*status));
	enum core_mode mode = MODE_MANUAL;

	if (memory && status) {
		core_status(core_init(memory, config, &settings, &nothing), 1, status);
		mode = status->mode;
	}
	free(status);
	free(memory);
	return mode;
}
