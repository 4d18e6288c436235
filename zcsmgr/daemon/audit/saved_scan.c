/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "saved_scan.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "clocks.h"
#include "saved_trees.h"

enum { INTERVAL_MS = 5000, CLOSE_MS = 200 };

struct scan_job {
	struct job job; /* first: its callbacks get its address */
	struct saved_scan *scan;
	char directory[CONFIG_PATH_SIZE + sizeof(SAVED_IN_STATE)];
	unsigned count;
	struct scanned_service {
		char name[CONFIG_NAME_SIZE];
		struct saved_trees trees;
	} services[];
};

static void find_trees(struct job *base)
{
	struct scan_job *job = (struct scan_job *)base;
	char directory[sizeof(job->directory) + CONFIG_NAME_SIZE];

	for (unsigned i = 0; i < job->count; i++) {
		snprintf(directory, sizeof(directory), "%s/%s", job->directory,
			 job->services[i].name);
		saved_trees_find(&job->services[i].trees, directory, true);
	}
}

static void keep_trees(struct job *base)
{
	struct scan_job *job = (struct scan_job *)base;

	for (unsigned i = 0; i < job->count; i++) {
		const struct scanned_service *service = &job->services[i];

		facts_saved_tree(job->scan->facts, service->name, "", "");
		for (unsigned j = 0; j < service->trees.count; j++)
			facts_saved_tree(job->scan->facts, service->name, "",
					 service->trees.lines[j]);
	}
	job->scan->is_running = false;
	free(job);
}

static void submit(struct saved_scan *scan, const char *directory)
{
	const struct config *config = scan->context->config;
	struct scan_job *job =
		calloc(1, sizeof(*job) + config->service_count * sizeof(job->services[0]));

	if (!job)
		return;
	job->job = (struct job){.run = find_trees, .done = keep_trees};
	job->scan = scan;
	job->count = config->service_count;
	snprintf(job->directory, sizeof(job->directory), "%s", directory);
	for (unsigned i = 0; i < job->count; i++)
		snprintf(job->services[i].name, CONFIG_NAME_SIZE, "%s", config->services[i].name);
	scan->is_running = true;
	worker_submit(scan->worker, &job->job); /* the only job, so the queue cannot be full */
}

void saved_scan_follow(struct saved_scan *scan)
{
	char directory[CONFIG_PATH_SIZE + sizeof(SAVED_IN_STATE)];

	if (scan->is_running || monotonic_ms() < scan->due_ms)
		return;
	scan->due_ms = monotonic_ms() + INTERVAL_MS;
	snprintf(directory, sizeof(directory), "%s/" SAVED_IN_STATE,
		 scan->context->options.state_directory);
	/* This lookup is repeated, and so needs no I/O. */
	if (!scan->worker && access(directory, F_OK) == 0)
		scan->worker = worker_open(scan->context->loop);
	if (scan->worker)
		submit(scan, directory);
}

void saved_scan_close(struct saved_scan *scan)
{
	worker_close(scan->worker, CLOSE_MS);
}
