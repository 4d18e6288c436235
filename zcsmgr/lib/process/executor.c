/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "executor.h"

#include <errno.h>
#include <malloc.h>
#include <poll.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <syslog.h>
#include <unistd.h>

#include "child_ends.h"
#include "clocks.h"
#include "executor_internal.h"
#include "levels.h"
#include "names.h"

void executor_configuration_ends(struct executor *executor)
{
	for (struct child *child = executor->children; child; child = child->next)
		child->service = NULL;
}

int executor_run(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		 const struct executor_order *order, const struct service_config *service,
		 int service_index, uint32_t timeout_ms)
{
	struct executor_work work = {.service = service, .order = *order};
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
	if (order->operation == OPERATION_START)
		child.spare_ms = config_longest_start_ms(resource) - resource->start_timeout_ms;
	work.order.deadline_ms = child.deadline_ms;
	work.order.minor_known =
		executor_watch_minor(executor, service_index, order->resource, &work.order.minor);
	snprintf(child.name, sizeof(child.name), "%s of %s/%s", names_operation(order->operation),
		 service->name, resource->name);
	if (executor_child_hand_over(executor, &child, &work))
		return 0;
	return executor_child_start(executor, &child, &work) ? 0 : -1;
}

void executor_cancel(struct executor *executor, const struct executor_caller *caller, uint64_t id)
{
	for (struct child *child = executor->children; child; child = child->next)
		if (child->caller == caller && child->id == id && !child->overdue) {
			child->cancelled = true;
			executor_child_kill(child);
		}
}

int executor_fence(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		   const struct config *config, const char *node, bool on, uint64_t until_ms)
{
	struct child child = {
		.kind = CHILD_FENCE,
		.caller = caller,
		.id = id,
		.service_index = -1,
		.deadline_ms = monotonic_ms() + levels_ms(config, node),
	};
	struct executor_work work = {.config = config, .on = on, .until_ms = until_ms};

	snprintf(work.lost, sizeof(work.lost), "%s", node);
	snprintf(child.name, sizeof(child.name), "powering %s %s", node, on ? "on" : "off");
	return executor_child_start(executor, &child, &work) ? 0 : -1;
}

int executor_call(struct executor *executor, const struct executor_caller *caller, uint64_t id,
		  const char *name, void (*call)(int fd, void *data), void *data,
		  uint32_t timeout_ms)
{
	struct child child = {
		.kind = CHILD_OPERATION,
		.caller = caller,
		.id = id,
		.service_index = -1,
		.deadline_ms = monotonic_ms() + timeout_ms,
	};
	struct executor_work work = {.call = call, .data = data};

	snprintf(child.name, sizeof(child.name), "%s", name);
	return executor_child_start(executor, &child, &work) ? 0 : -1;
}

/* ---- opening and closing -------------------------------------------------------------------- */

static int32_t on_ends(int32_t fd, int32_t events, void *data)
{
	(void)events;
	child_ends_clear(fd);
	executor_child_reap(data);
	return 0;
}

struct executor *executor_open(qb_loop_t *loop, const char *node,
			       const struct executor_callbacks *callbacks, void *data)
{
	struct executor *executor = calloc(1, sizeof(*executor));
	int error;

	if (!executor)
		return NULL;
	executor->loop = loop;
	executor->callbacks = callbacks;
	executor->data = data;
	snprintf(executor->node, sizeof(executor->node), "%s", node);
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
	/* Memory that was freed after the files were read would be copied into every child. */
	malloc_trim(0);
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
