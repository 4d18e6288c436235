/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the checks of this host for the comparison of the nodes. */
#include <stdio.h>
#include <string.h>

#include "cluster.h"
#include "comparison_findings.h"
#include "operation.h"
#include "process.h"
#include "program.h"

enum { PIECE_SIZE = 500 };

/*
 * Executes this program afresh. In a plain fork of the daemon, the Corosync or name service
 * libraries might hang on a lock that another thread held at that moment. The output is one line of
 * ASCII, so it can be split anywhere.
 */
void check_host_run(int fd, void *data)
{
	const struct check_host *host = data;
	const char *const argv[] = {"/proc/self/exe", "--tell-host", "--config", host->config_path,
				    "--node",	      host->node,    NULL};
	static char output[CLUSTER_MESSAGE_SIZE];
	struct process_record outcome = {.kind = PROCESS_OUTCOME, .value = OUTCOME_FAILED};

	if (program_read(argv, CHECK_HOST_MS, output, sizeof(output)) == 0)
		outcome.value = OUTCOME_OK;
	for (const char *at = output; *at && outcome.value == OUTCOME_OK;) {
		struct process_record piece = {.kind = PROCESS_LINE};

		snprintf(piece.text, sizeof(piece.text), "%.*s", PIECE_SIZE, at);
		at += strlen(piece.text);
		process_send(fd, &piece);
	}
	process_send(fd, &outcome);
}
