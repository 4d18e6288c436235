/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "host_cluster.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "program.h"
#include "text.h"

enum { ASK_MS = 3000, ANSWER_SIZE = 32 * 1024 };

/* Each line of the answer is "KEY (TYPE) = VALUE". Returns the value, or otherwise. */
static unsigned long number_of(const char *answer, const char *key, unsigned long otherwise)
{
	char begin[64];
	const char *line, *value;

	snprintf(begin, sizeof(begin), "\n%s (", key);
	line = strstr(answer, begin);
	value = line ? strstr(line, " = ") : NULL;
	return value ? strtoul(value + 3, NULL, 10) : otherwise;
}

static unsigned count_nodes(const char *answer)
{
	unsigned count = 0;

	for (const char *at = answer; (at = strstr(at, ".nodeid (")) != NULL; at++)
		count++;
	return count;
}

/* The configuration may be one for another cluster. */
static bool has_nodes_of(const char *answer, const struct config *config)
{
	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].node_count; j++) {
			char line[CONFIG_NAME_SIZE + 32];

			snprintf(line, sizeof(line), ".name (str) = %s\n",
				 config->services[i].nodes[j]);
			if (!strstr(answer, line))
				return false;
		}
	return true;
}

static void find_unlike(struct host_cluster *cluster, const char *answer)
{
	static const char *const settings[] = {"quorum_votes", "expected_votes", "auto_tie_breaker",
					       "last_man_standing"};

	for (unsigned i = 0; i < sizeof(settings) / sizeof(settings[0]); i++) {
		char key[32];

		snprintf(key, sizeof(key), ".%s (", settings[i]);
		if (strstr(answer, key))
			text_join(cluster->unlike, sizeof(cluster->unlike), ", ", "%s",
				  settings[i]);
	}
}

static void write_lines(struct host_cluster *cluster, const char *answer)
{
	bool device = strstr(answer, "\nquorum.device.model (") != NULL;
	bool two_node = number_of(answer, "runtime.votequorum.two_node", 0) == 1;
	unsigned long token_ms = number_of(answer, "runtime.config.totem.token", 1000);
	int length = snprintf(
		cluster->lines, sizeof(cluster->lines),
		"nodes %u\nquorum %s%s\ntoken %lums consensus %lums\n", count_nodes(answer),
		device	   ? "qdevice"
		: two_node ? "two_node"
			   : "majority",
		number_of(answer, "quorum.wait_for_all", 0) == 1 ? " wait_for_all" : "", token_ms,
		number_of(answer, "runtime.config.totem.consensus", token_ms * 6 / 5));

	cluster->line_count = 3;
	if (!device)
		return;
	snprintf(cluster->lines + length, sizeof(cluster->lines) - (size_t)length,
		 "device-timeout %lums\nsync-timeout %lums\n",
		 number_of(answer, "quorum.device.timeout", 10000),
		 number_of(answer, "quorum.device.sync_timeout", 30000));
	cluster->line_count = 5;
}

void host_cluster_read(struct host_cluster *cluster, const struct config *config)
{
	static const char *const argv[] = {"corosync-cmapctl",
					   "nodelist.node.",
					   "quorum.",
					   "totem.token",
					   "runtime.config.totem.token",
					   "runtime.config.totem.consensus",
					   "runtime.votequorum.two_node",
					   NULL};
	static char answer[ANSWER_SIZE] = "\n"; /* every key follows a newline */

	memset(cluster, 0, sizeof(*cluster));
	if (program_read(argv, ASK_MS, answer + 1, sizeof(answer) - 1) != 0 ||
	    !has_nodes_of(answer, config) || count_nodes(answer) > HOST_CLUSTER_NODES)
		return;
	cluster->token_ms = (unsigned)number_of(answer, "totem.token", 0);
	find_unlike(cluster, answer);
	write_lines(cluster, answer);
}
