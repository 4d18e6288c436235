/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The layout of the memory file in which a task reaches its helper. */
#ifndef ZCSMGR_TASK_FILE_H
#define ZCSMGR_TASK_FILE_H

#include <stddef.h>

#include "task.h"

/* The configuration is sized for the largest cluster. Only its used pages take memory. */
struct task_file {
	struct process_repeats repeats;
	struct task task;
	struct service_config service;
	struct config config;
	char texts[]; /* those of task_texts that are not NULL, in that order */
};

static const size_t task_texts[] = {
	offsetof(struct task, target), offsetof(struct task, input),
	offsetof(struct task, node),   offsetof(struct task, run_directory),
	offsetof(struct task, cgroup), offsetof(struct task, payload_cgroup),
};

enum { TASK_TEXTS = sizeof(task_texts) / sizeof(task_texts[0]) };

static inline const char **task_text(const struct task *task, unsigned index)
{
	return (const char **)((const char *)task + task_texts[index]);
}

#endif
