/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "executor_work.h"

#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include "leftovers.h"
#include "levels.h"
#include "process.h"
#include "redact.h"

/*
 * Delay before a fenced node is powered on again. The service starts here as soon as that node is
 * off, and needs the CPU more than the agent does. The child waits, not the daemon, so that the
 * power-on also happens if the daemon exits.
 */
enum { POWER_ON_DELAY_S = 3 };

static void set_text(struct process_record *record, const char *text, size_t size)
{
	snprintf(record->text, sizeof(record->text), "%.*s", (int)strnlen(text, size), text);
}

static int send_verdict(struct driver_context *context, enum verdict verdict)
{
	struct process_record record = {.kind = PROCESS_VERDICT, .value = (int)verdict};

	set_text(&record, context->text, sizeof(context->text));
	redact_resource(context->resource, record.text);
	return process_send(context->fd, &record);
}

static int send_storage(struct driver_context *context, const struct storage *storage, int minor)
{
	struct process_record record = {
		.kind = PROCESS_STORAGE, .value = minor, .storage = *storage};

	return process_send(context->fd, &record);
}

static int send_line(struct driver_context *context, const char *line)
{
	struct process_record record = {.kind = PROCESS_LINE};

	set_text(&record, line, strlen(line));
	return process_send(context->fd, &record);
}

static int send_extend(struct driver_context *context, uint32_t more_ms)
{
	struct process_record record = {.kind = PROCESS_EXTEND, .value = (int)more_ms};

	return process_send(context->fd, &record);
}

struct driver_context executor_work_context(const struct executor_work *child, int fd)
{
	const struct executor_order *order = &child->order;

	return (struct driver_context){
		.service = child->service,
		.resource = &child->service->resources[order->resource],
		.node = child->node,
		.deadline_ms = order->deadline_ms,
		.peer_fenced = order->peer_fenced,
		.minor = order->minor_known ? &order->minor : NULL,
		.number = order->number,
		.directory = order->directory,
		.payload_cgroup = child->payload_cgroup,
		.tell_verdict = send_verdict,
		.tell_storage = send_storage,
		.tell_line = send_line,
		.extend = send_extend,
		.fd = fd,
	};
}

static enum outcome run(const struct resource_driver *driver, enum operation operation,
			struct driver_context *context)
{
	switch (operation) {
	case OPERATION_PROBE:
		return driver->probe(context);
	case OPERATION_START:
		return leftovers_stop_and_start(context);
	case OPERATION_STOP:
		return driver->stop(context);
	case OPERATION_DETECT:
		return driver->detect ? driver->detect(context) : OUTCOME_OK;
	case OPERATION_OUTDATE:
		return driver->outdate ? driver->outdate(context) : OUTCOME_FAILED;
	case OPERATION_RESUME:
		return driver->resume ? driver->resume(context) : OUTCOME_FAILED;
	case OPERATION_DISCARD:
		return driver->discard ? driver->discard(context) : OUTCOME_FAILED;
	case OPERATION_RECONNECT:
		return driver->reconnect ? driver->reconnect(context) : OUTCOME_FAILED;
	case OPERATION_EXAMINE:
		return driver->examine ? driver->examine(context) : OUTCOME_FAILED;
	}
	return OUTCOME_FAILED;
}

static void run_operation(const struct executor_work *child, int fd)
{
	struct driver_context context = executor_work_context(child, fd);
	struct process_record record = {.kind = PROCESS_OUTCOME};

	record.value =
		(int)run(driver_find(context.resource->type), child->order.operation, &context);
	set_text(&record, context.text, sizeof(context.text));
	redact_resource(context.resource, record.text);
	process_send(fd, &record);
}

void executor_work_operation(int fd, void *data)
{
	struct executor_work *child = data;

	do
		run_operation(child, fd);
	while (recv(fd, &child->order, sizeof(child->order), 0) == sizeof(child->order));
}

void executor_work_watch(int fd, void *data)
{
	struct driver_context context = executor_work_context(data, fd);

	driver_find(context.resource->type)->watch(&context);
}

void executor_work_fence(int fd, void *data)
{
	const struct executor_work *child = data;
	struct process_record record = {.kind = PROCESS_OUTCOME};

	if (child->on)
		nanosleep(&(struct timespec){.tv_sec = POWER_ON_DELAY_S}, NULL);
	else
		process_hurry();
	record.value = levels_fence(child->config, child->lost, child->on, child->until_ms,
				    record.text, sizeof(record.text))
			       ? OUTCOME_OK
			       : OUTCOME_FAILED;
	process_send(fd, &record);
}
