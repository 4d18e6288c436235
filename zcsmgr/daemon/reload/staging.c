/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "staging.h"

#include <stdio.h>
#include <stdlib.h>

#include "config_guard.h"
#include "config_load.h"
#include "node_list.h"
#include "records.h"

enum { EXPOSED_SIZE = 3 * CONFIG_PATH_SIZE };

struct stage {
	struct job job;
	struct staging *staging;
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
static void report_staged(struct staging *staging, struct config *config)
{
	struct core_event event = {.type = CORE_STAGED};
	struct config *before = staging->staged;

	staging->staged = config;
	event.staged.ok = config != NULL;
	event.staged.config = config;
	context_step(staging->context, &event, NULL);
	free(before);
}

static void stage_done(struct job *job)
{
	struct stage *stage = (struct stage *)job;
	struct staging *staging = stage->staging;

	if (stage->config && (staging->context->left ||
			      !node_list_fits(&staging->membership->info, stage->config,
					      stage->error.text, sizeof(stage->error.text)))) {
		free(stage->config);
		stage->config = NULL;
	}
	if (!staging->context->left) {
		in_force_staged(staging->in_force, &stage->version);
		if (!stage->config)
			records_note(staging->context, REASON_ERROR, "CONFIG_REFUSED", NULL,
				     "this node rejected the new configuration", stage->error.text);
		report_staged(staging, stage->config);
	}
	free(stage->version.text);
	free(stage);
}

static void refuse_stage(const struct context *context, struct stage *stage)
{
	struct core_event event = {.type = CORE_STAGED};

	records_note(context, REASON_ERROR, "CONFIG_REFUSED", NULL,
		     "cannot read the new configuration: out of memory", NULL);
	free(stage);
	context_step(context, &event, NULL);
}

void staging_begin(struct staging *staging)
{
	struct stage *stage = calloc(1, sizeof(*stage));

	if (!stage) {
		refuse_stage(staging->context, NULL);
		return;
	}
	stage->job = (struct job){.run = run_stage, .done = stage_done};
	stage->staging = staging;
	snprintf(stage->path, sizeof(stage->path), "%s", staging->context->options.config_path);
	snprintf(stage->node, sizeof(stage->node), "%s", staging->context->node);
	if (worker_submit(staging->context->worker, &stage->job) != 0)
		refuse_stage(staging->context, stage);
}

struct config *staging_take(struct staging *staging)
{
	struct config *config = staging->staged;

	staging->staged = NULL;
	return config;
}
