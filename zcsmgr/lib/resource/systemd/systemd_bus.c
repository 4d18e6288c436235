/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_bus.h"

#include <errno.h>
#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "clocks.h"

#define SYSTEMD	     "org.freedesktop.systemd1"
#define SYSTEMD_PATH "/org/freedesktop/systemd1"
#define UNIT_PATH    SYSTEMD_PATH "/unit"

enum { RETRY_MS = 100, IMPATIENT_RETRIES = 5 };

void systemd_bus_close(struct systemd_bus *bus)
{
	sd_bus_close(bus->bus);
	bus->bus = sd_bus_unref(bus->bus);
}

static uint64_t left_us(uint64_t until_ms)
{
	return monotonic_left_ms(until_ms) * 1000;
}

/* ---- the connection ------------------------------------------------------------------------- */

/* Does not wait for the reply: the bus handles calls in sequence, and callers poll in case they get
   no signal. */
static void add_match(struct systemd_bus *bus, const char *rule)
{
	sd_bus_call_method_async(bus->bus, NULL, "org.freedesktop.DBus", "/org/freedesktop/DBus",
				 "org.freedesktop.DBus", "AddMatch", NULL, NULL, "s", rule);
}

static void subscribe(struct systemd_bus *bus)
{
	bus->connections++;
	add_match(bus, "type='signal',interface='" SYSTEMD_MANAGER "',member='JobRemoved'");
	sd_bus_call_method_async(bus->bus, NULL, SYSTEMD, SYSTEMD_PATH, SYSTEMD_MANAGER,
				 "Subscribe", NULL, NULL, NULL);
}

/* systemd sends many signals for each change, so subscribe to single units only. */
void systemd_bus_follow(struct systemd_bus *bus, const char *unit)
{
	char rule[4 * CONFIG_PATH_SIZE], *path = NULL; /* a byte may need three */

	if (!bus->bus || sd_bus_path_encode(UNIT_PATH, unit, &path) < 0)
		return;
	snprintf(rule, sizeof(rule), "type='signal',path='%s',arg0='" SYSTEMD_UNIT "'", path);
	add_match(bus, rule);
	free(path);
}

/* Returns a negative error number if it fails. */
static int connect_to_bus(struct systemd_bus *bus)
{
	int rc = sd_bus_open_system(&bus->bus);

	while (rc >= 0 && (rc = sd_bus_is_ready(bus->bus)) == 0) {
		rc = sd_bus_process(bus->bus, NULL);
		if (rc == 0 && left_us(bus->deadline_ms) == 0)
			rc = -ETIMEDOUT;
		else if (rc == 0)
			rc = sd_bus_wait(bus->bus, left_us(bus->deadline_ms));
	}
	if (rc >= 0)
		subscribe(bus);
	else
		systemd_bus_close(bus);
	return rc;
}

/* ---- calls ---------------------------------------------------------------------------------- */

/* Whether the error means that systemd or the bus is restarting or hung. */
static bool is_unreachable(int rc)
{
	switch (-rc) {
	case ETIMEDOUT:
	case EHOSTUNREACH: /* systemd has no name on the bus, */
	case ENXIO:	   /* or has just lost it */
	case ENOTCONN:
	case ECONNRESET:
	case EPIPE:
		return true;
	default:
		return false;
	}
}

struct call {
	const char *path, *interface, *method, *types;
	void (*write)(sd_bus_message *message, const void *data); /* instead of types */
	const void *data;
};

static int call_once(struct systemd_bus *bus, const struct call *call, va_list arguments,
		     sd_bus_error *error, sd_bus_message **reply)
{
	sd_bus_message *message = NULL;
	int rc = bus->bus ? 0 : connect_to_bus(bus);

	bus->unreachable = rc < 0;
	if (rc < 0)
		return rc;
	rc = sd_bus_message_new_method_call(bus->bus, &message, SYSTEMD, call->path,
					    call->interface, call->method);
	if (rc >= 0 && call->write)
		call->write(message, call->data);
	else if (rc >= 0)
		rc = sd_bus_message_appendv(message, call->types, arguments);
	if (rc >= 0) /* a timeout of 0 would mean the default */
		rc = sd_bus_call(bus->bus, message, MAX(left_us(bus->deadline_ms), 1), error,
				 reply);
	sd_bus_message_unref(message);
	bus->unreachable = is_unreachable(rc);
	return rc;
}

static sd_bus_message *call(struct systemd_bus *bus, const struct call *call, va_list arguments)
{
	sd_bus_message *reply = NULL;

	for (unsigned retries = 0;; retries++) {
		sd_bus_error error = SD_BUS_ERROR_NULL;
		va_list copy;
		int rc;

		va_copy(copy, arguments);
		rc = call_once(bus, call, copy, &error, &reply);
		va_end(copy);
		if (rc < 0)
			snprintf(bus->error, sizeof(bus->error), "%s",
				 error.message ? error.message : strerror(-rc));
		bus->not_loaded = sd_bus_error_has_name(&error, SYSTEMD ".NoSuchUnit");
		sd_bus_error_free(&error);
		if (!bus->unreachable)
			return reply;
		systemd_bus_close(bus);
		if (left_us(bus->deadline_ms) <= RETRY_MS * 1000)
			return NULL;
		if (bus->is_impatient && retries >= IMPATIENT_RETRIES &&
		    (rc == -ENOENT || rc == -ECONNREFUSED))
			return NULL;
		poll(NULL, 0, RETRY_MS);
	}
}

static sd_bus_message *call_with(struct systemd_bus *bus, const struct call *what, ...)
{
	sd_bus_message *reply;
	va_list arguments;

	va_start(arguments, what);
	reply = call(bus, what, arguments);
	va_end(arguments);
	return reply;
}

sd_bus_message *systemd_bus_call(struct systemd_bus *bus, const char *method, const char *types,
				 ...)
{
	const struct call manager = {SYSTEMD_PATH, SYSTEMD_MANAGER, method, types, NULL, NULL};
	sd_bus_message *reply;
	va_list arguments;

	va_start(arguments, types);
	reply = call(bus, &manager, arguments);
	va_end(arguments);
	return reply;
}

sd_bus_message *systemd_bus_compose(struct systemd_bus *bus, const char *method,
				    void (*write)(sd_bus_message *message, const void *data),
				    const void *data)
{
	return call_with(bus,
			 &(struct call){SYSTEMD_PATH, SYSTEMD_MANAGER, method, NULL, write, data});
}

/* ---- properties ----------------------------------------------------------------------------- */

sd_bus_message *systemd_bus_get(struct systemd_bus *bus, const char *unit, const char *interface,
				const char *property, const char *type)
{
	struct call get = {SYSTEMD_PATH, "org.freedesktop.DBus.Properties", "Get", "ss", NULL,
			   NULL};
	sd_bus_message *reply = NULL;
	char *path = NULL;

	if (unit && sd_bus_path_encode(UNIT_PATH, unit, &path) >= 0)
		get.path = path;
	if (!unit || path)
		reply = call_with(bus, &get, interface, property);
	free(path);
	if (reply && sd_bus_message_enter_container(reply, 'v', type) > 0)
		return reply;
	sd_bus_message_unref(reply);
	return NULL;
}

void systemd_bus_get_text(struct systemd_bus *bus, const char *unit, const char *interface,
			  const char *property, char *text, size_t size)
{
	sd_bus_message *reply = systemd_bus_get(bus, unit, interface, property, "s");
	const char *value = "";

	if (reply && sd_bus_message_read(reply, "s", &value) < 0)
		value = "";
	snprintf(text, size, "%s", value);
	sd_bus_message_unref(reply);
}

bool systemd_bus_is_shutdown(struct systemd_bus *bus)
{
	char state[16];

	systemd_bus_get_text(bus, NULL, SYSTEMD_MANAGER, "SystemState", state, sizeof(state));
	return strcmp(state, "stopping") == 0;
}

/* ---- signals -------------------------------------------------------------------------------- */

/* Returns whether the caller is waiting for this signal. */
static bool take_signal(struct systemd_bus *bus, sd_bus_message *message, bool *changed)
{
	const char *job, *of, *result;
	uint32_t id;

	if (!sd_bus_message_is_signal(message, SYSTEMD_MANAGER, "JobRemoved")) {
		*changed = sd_bus_message_is_signal(message, "org.freedesktop.DBus.Properties",
						    NULL) > 0;
		return *changed;
	}
	if (bus->every_job) {
		*changed = true;
		return true;
	}
	if (sd_bus_message_read(message, "uoss", &id, &job, &of, &result) < 0)
		return false;
	if (bus->unit && strcmp(of, bus->unit) == 0) {
		bus->unit_job_done = strcmp(result, "done") == 0;
		*changed = true;
		return true;
	}
	if (strcmp(job, bus->job) != 0)
		return false;
	snprintf(bus->result, sizeof(bus->result), "%s", result);
	return true;
}

/* Processes pending signals. Returns 1 for a signal that the caller is waiting for, 0 if there are
   no more, or a negative number if the connection is lost. */
static int take_signals(struct systemd_bus *bus, bool *changed)
{
	int rc;

	do {
		sd_bus_message *message = NULL;
		bool is_awaited;

		rc = sd_bus_process(bus->bus, &message);
		is_awaited = message && take_signal(bus, message, changed);
		sd_bus_message_unref(message);
		if (is_awaited)
			return 1;
	} while (rc > 0);
	return rc;
}

bool systemd_bus_wait(struct systemd_bus *bus, int fd, uint64_t until_ms, bool *changed)
{
	int rc = 0;

	*changed = false;
	while (bus->bus && (rc = take_signals(bus, changed)) == 0) {
		struct pollfd fds[] = {
			{.fd = sd_bus_get_fd(bus->bus),
			 .events = (short)sd_bus_get_events(bus->bus)},
			{.fd = fd}, /* only to notice that the daemon is gone */
		};

		if (poll(fds, 2, (int)(left_us(until_ms) / 1000)) == 0)
			return true;
		if (fds[1].revents)
			return false;
	}
	if (rc < 0)
		systemd_bus_close(bus);
	return true;
}
