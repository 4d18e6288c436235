/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "executor.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "child_ends.h"
#include "clocks.h"
#include "config_spare.h"
#include "executor_internal.h"
#include "names.h"

void executor_configuration_ends(struct executor *executor)
{
	for (struct child *child = executor->children; child; child = child->next)
		child->service = NULL;
}

int executor_run(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		 const struct task_order *order, const struct service_config *service,
		 int service_index, uint32_t timeout_ms)
{
	struct task task = {.kind = TASK_OPERATION, .service = service, .order = *order};
	const struct resource_config *resource;
	struct child child = {
		.kind = CHILD_OPERATION,
		.caller = caller,
		.id = id,
		.service_index = service_index,
		.service = service,
		.deadline_ms = monotonic_ms() + timeout_ms,
	};

	if (order->resource < 0 || (unsigned)order->resource >= service->resource_count) {
		errno = EINVAL;
		return -1;
	}
	resource = &service->resources[order->resource];
	child.spare_ms = config_spare_ms(resource, order->operation);
	task.order.deadline_ms = child.deadline_ms;
	task.order.minor_known =
		executor_watch_minor(executor, service_index, order->resource, &task.order.minor);
	snprintf(child.name, sizeof(child.name), "%s of %s/%s", names_operation(order->operation),
		 service->name, resource->name);
	if (executor_child_hand_over(executor, &child, &task))
		return 0;
	return executor_child_start(executor, &child, &task) ? 0 : -1;
}

void executor_cancel(struct executor *executor, const struct executor_caller *caller, uint64_t id)
{
	for (struct child *child = executor->children; child; child = child->next)
		if (child->caller == caller && child->id == id && !child->overdue) {
			child->cancelled = true;
			executor_child_kill(child);
		}
}

int executor_call(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		  const char *label, const struct task *task, uint64_t timeout_ms)
{
	struct child child = {
		.kind = CHILD_OPERATION,
		.caller = caller,
		.id = id,
		.service_index = -1,
		.deadline_ms = timeout_ms == 0 ? UINT64_MAX : monotonic_ms() + timeout_ms,
	};

	snprintf(child.name, sizeof(child.name), "%s", label);
	return executor_child_start(executor, &child, task) ? 0 : -1;
}

/* ---- opening and closing -------------------------------------------------------------------- */

static int32_t on_ends(int32_t fd, int32_t events, void *data)
{
	(void)events;
	child_ends_clear(fd);
	executor_child_reap(data);
	return 0;
}

struct executor *executor_open(qb_loop_t *loop, const char *node, const char *run_directory,
			       const struct helpers *helpers,
			       const struct executor_callbacks *callbacks, void *data)
{
	struct executor *executor = calloc(1, sizeof(*executor));
	int error;

	if (!executor)
		return NULL;
	executor->loop = loop;
	executor->callbacks = callbacks;
	executor->data = data;
	executor->helpers = *helpers;
	executor->run_directory = run_directory;
	executor->node = node;
	executor->ends = child_ends_open();
	error = executor->ends < 0 ? -errno
				   : qb_loop_poll_add(loop, QB_LOOP_MED, executor->ends, POLLIN,
						      executor, on_ends);
	if (error != 0) {
		if (executor->ends >= 0)
			close(executor->ends);
		free(executor);
		errno = -error;
		return NULL;
	}
	executor_cgroup_open(executor);
	return executor;
}

void executor_close(struct executor *executor)
{
	if (!executor)
		return;
	executor_watch_close(executor);
	executor_child_close(executor);
	qb_loop_poll_del(executor->loop, executor->ends);
	close(executor->ends);
	free(executor);
}
