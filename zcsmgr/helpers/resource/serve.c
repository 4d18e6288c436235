/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "config_spare.h"
#include "redact.h"
#include "resource_helper.h"
#include "zimbra_ldap_monitor.h"
#if ZCSMGR_SYSTEMD
#include "systemd_needs.h"
#endif

static int send_result(struct driver_context *context, enum process_record_kind kind, int value)
{
	struct process_record record = {.kind = kind, .value = value};

	record.flags = (context->cannot_start ? PROCESS_CANNOT_START : 0U) |
		       (context->bring_up_failed ? PROCESS_BRING_UP_FAILED : 0U);
	snprintf(record.text, sizeof(record.text), "%s", context->text);
	redact_resource(context->resource, record.text);
	return process_send(PROCESS_FD, &record);
}

static int send_verdict(struct driver_context *context, enum verdict verdict)
{
	return send_result(context, PROCESS_VERDICT, (int)verdict);
}

static int send_storage(struct driver_context *context, const struct storage *storage, int minor)
{
	const struct process_record record = {
		.kind = PROCESS_STORAGE, .value = minor, .storage = *storage};

	(void)context;
	return process_send(PROCESS_FD, &record);
}

static int send_line(struct driver_context *context, const char *line)
{
	(void)context;
	return process_send_text(PROCESS_FD, PROCESS_LINE, 0, line);
}

static int send_extend(struct driver_context *context, uint32_t more_ms)
{
	(void)context;
	return process_send_text(PROCESS_FD, PROCESS_EXTEND, (int)more_ms, "");
}

static bool may_repair(const struct driver_context *context)
{
	char path[CONFIG_PATH_SIZE];

	snprintf(path, sizeof(path), OPERATION_MAINTENANCE, driver_run_directory,
		 context->service->name);
	return access(path, F_OK) != 0;
}

static void send_repair(struct driver_context *context, const char *text)
{
	(void)context;
	process_send_text(PROCESS_FD, PROCESS_REPAIR, 0, text);
}

static struct driver_context context_of(const struct task *task)
{
	const struct task_order *order = &task->order;
	const struct resource_config *resource = &task->service->resources[order->resource];

	return (struct driver_context){
		.service = task->service,
		.resource = resource,
		.node = task->node,
		.deadline_ms = order->deadline_ms,
		.timeout_ms = (uint32_t)monotonic_left_ms(order->deadline_ms),
		.spare_ms = config_spare_ms(resource, order->operation),
		.peer_fenced = order->peer_fenced,
		.is_active = order->is_active,
		.is_adoption = order->is_adoption,
		.flush = order->flush,
		.minor = order->minor_known ? &order->minor : NULL,
		.number = order->number,
		.peer_macs = order->peer_macs[0] ? order->peer_macs : NULL,
		.payload_cgroup = task->payload_cgroup[0] ? task->payload_cgroup : NULL,
		.tell_verdict = send_verdict,
		.tell_storage = send_storage,
		.tell_line = send_line,
		.extend = send_extend,
		.may_repair = may_repair,
		.tell_repair = send_repair,
		.fd = PROCESS_FD,
	};
}

/* Runs orders until the daemon closes the socket. */
static void operate(struct task *task)
{
	do {
		struct driver_context context = context_of(task);

		send_result(&context, PROCESS_OUTCOME,
			    (int)driver_operate(&context, task->order.operation));
	} while (recv(PROCESS_FD, &task->order, sizeof(task->order), 0) == sizeof(task->order));
}

void resource_serve(struct task *task)
{
	struct driver_context context = context_of(task);

	driver_run_directory = task->run_directory;
	if (task->kind == TASK_OPERATION)
		operate(task);
	else if (task->kind == TASK_MONITOR)
		driver_find(context.resource->type)->watch(&context);
	else if (task->kind == TASK_LEFTOVER_MONITOR)
		driver_find(context.resource->type)->watch_leftover(&context);
	else if (task->kind == TASK_LDAP_MONITOR)
		send_result(&context, PROCESS_OUTCOME, (int)zimbra_ldap_monitor(&context));
#if ZCSMGR_SYSTEMD /* without it, `needs` is refused */
	else
		systemd_watch_needs(&context);
#endif
}
