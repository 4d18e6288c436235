/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks DRBD's own quorum option. Fencing decides which replica continues. If DRBD's quorum is
   enabled too, neither of two replicas is usable without the other. */
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "drbd_options.h"
#include "drbd_validate.h"

/* The DRBD 9 dump has a node-id for each node. A node without a disk is a tie-breaker. */
static void count_replicas(const char *dump, unsigned *replicas, unsigned *tie_breakers)
{
	unsigned nodes = 0, counted = 0;
	char key[16], value[16];

	*tie_breakers = 0;
	for (const char *line = dump; line; line = strchr(line + 1, '\n')) {
		if (sscanf(line, "%15s %15s", key, value) != 2)
			continue;
		nodes += strcmp(key, "node-id") == 0;
		if (strcmp(key, "disk") != 0 || strcmp(value, "none;") != 0 || counted == nodes)
			continue;
		counted = nodes; /* count each node once, even with several diskless volumes */
		++*tie_breakers;
	}
	*replicas = nodes - *tie_breakers;
}

unsigned drbd_validate_replicas(const char *dump)
{
	unsigned replicas, tie_breakers;

	count_replicas(dump, &replicas, &tie_breakers);
	return replicas;
}

/* Whether the remaining nodes have quorum after the loss of one replica. As in the module, a
   tie-breaker supplies the missing vote if the number of replicas is even. */
static bool survives(const char *quorum, unsigned replicas, unsigned tie_breakers)
{
	unsigned long needed = strcmp(quorum, "majority") == 0 ? replicas / 2 + 1
			       : strcmp(quorum, "all") == 0    ? replicas
							       : strtoul(quorum, NULL, 10);

	return replicas > needed || (replicas == needed && replicas % 2 == 0 && tie_breakers > 0);
}

void drbd_validate_quorum(const char *dump, char problem[DRBD_PROBLEM_SIZE])
{
	char quorum[16], policy[32], line[64] = "";
	unsigned replicas, tie_breakers;

	drbd_option(dump, "options", "quorum", 0, quorum, sizeof(quorum));
	drbd_option(dump, "options", "on-no-quorum", 0, policy, sizeof(policy));
	count_replicas(dump, &replicas, &tie_breakers);
	if (!*quorum || strcmp(quorum, "off") == 0 || survives(quorum, replicas, tie_breakers))
		return;
	if (*policy)
		snprintf(line, sizeof(line), " and `on-no-quorum %s;`", policy);
	snprintf(problem, DRBD_PROBLEM_SIZE,
		 "DRBD quorum is lost if one of the %u replicas fails: promotion is then refused, "
		 "and writes fail or hang; remove `quorum %s;`%s from `options`, in the resource "
		 "and in the `common` section, then run `drbdadm adjust` for the resource",
		 replicas, quorum, line);
}
