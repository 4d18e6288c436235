/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Loads a new configuration for `zcsmgr reload`, in a worker thread because the disk may hang. The
 * old configuration stays active until the core switches. */
#include <stdio.h>
#include <stdlib.h>

#include "config_guard.h"
#include "config_load.h"
#include "daemon.h"
#include "node_list.h"

enum { EXPOSED_SIZE = 3 * CONFIG_PATH_SIZE };

struct stage {
	struct job job;
	struct daemon *daemon;
	char path[CONFIG_PATH_SIZE], node[CONFIG_NAME_SIZE];
	struct config *config;
	struct config_error error;
	struct file_version version;
};

static void run_stage(struct job *job)
{
	struct stage *stage = (struct stage *)job;
	char exposed[EXPOSED_SIZE];

	in_force_read(stage->path, &stage->version);
	stage->config = config_load(stage->path, stage->node, &stage->error);
	if (!stage->config ||
	    config_guard_file(stage->config, exposed, sizeof(exposed)) != CONFIG_WRITABLE)
		return;
	snprintf(stage->error.text, sizeof(stage->error.text), "%.200s: %s", stage->path, exposed);
	free(stage->config);
	stage->config = NULL;
}

/* The core uses a staged configuration until it gets the next one, so the old one is freed only
 * afterwards. */
static void report_staged(struct daemon *daemon, struct config *config)
{
	struct core_event event = {.type = CORE_STAGED};
	struct config *before = daemon->staged;

	daemon->staged = config;
	event.staged.ok = config != NULL;
	event.staged.config = config;
	daemon_step(daemon, &event, NULL);
	free(before);
}

static void stage_done(struct job *job)
{
	struct stage *stage = (struct stage *)job;
	struct daemon *daemon = stage->daemon;

	if (stage->config &&
	    (daemon->left || !node_list_fits(&daemon->membership.info, stage->config,
					     stage->error.text, sizeof(stage->error.text)))) {
		free(stage->config);
		stage->config = NULL;
	}
	if (!daemon->left) {
		in_force_staged(daemon, &stage->version);
		if (!stage->config)
			records_note(daemon, REASON_ERROR, "CONFIG_REFUSED", NULL,
				     "this node rejected the new configuration", stage->error.text);
		report_staged(daemon, stage->config);
	}
	free(stage->version.text);
	free(stage);
}

static void refuse_stage(struct daemon *daemon, struct stage *stage)
{
	struct core_event event = {.type = CORE_STAGED};

	records_note(daemon, REASON_ERROR, "CONFIG_REFUSED", NULL,
		     "cannot read the new configuration: out of memory", NULL);
	free(stage);
	daemon_step(daemon, &event, NULL);
}

void staging_begin(struct daemon *daemon)
{
	struct stage *stage = calloc(1, sizeof(*stage));

	if (!stage) {
		refuse_stage(daemon, NULL);
		return;
	}
	stage->job = (struct job){.run = run_stage, .done = stage_done};
	stage->daemon = daemon;
	snprintf(stage->path, sizeof(stage->path), "%s", daemon->options.config_path);
	snprintf(stage->node, sizeof(stage->node), "%s", daemon->node);
	if (worker_submit(daemon->worker, &stage->job) != 0)
		refuse_stage(daemon, stage);
}
