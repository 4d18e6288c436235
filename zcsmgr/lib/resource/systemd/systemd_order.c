/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_order.h"

#include <stdio.h>
#include <string.h>

#include "systemd_walk.h"

#define DAEMON "zcsmgr.service"

enum { NAME_SIZE = CONFIG_PATH_SIZE + 32 };

/* An '@' would make it the instance of a template. */
static void name_link(const struct systemd_unit *unit, char name[NAME_SIZE])
{
	snprintf(name, NAME_SIZE, "zcsmgr-order-%s%s", unit->name,
		 systemd_unit_is_service(unit) ? "" : ".service");
	for (char *at = name; (at = strchr(at, '@')) != NULL;)
		*at = ':';
}

static bool is_before_shutdown(const char *unit)
{
	return strcmp(unit, "shutdown.target") != 0;
}

const struct systemd_unit *systemd_order_find_conflict(struct systemd_bus *bus,
						       const struct systemd_units *units)
{
	static const char *const before[] = {"Before", NULL};
	struct systemd_walk later = {0};

	systemd_walk_add(&later, DAEMON);
	systemd_walk_follow(bus, &later, before, is_before_shutdown);
	for (unsigned i = 0; i < units->count; i++)
		if (systemd_walk_has(&later, units->of[i].name))
			return &units->of[i];
	return NULL;
}

/* Writes the arguments of StartTransientUnit. sd_bus_call() refuses an incomplete message. */
static void write_link(sd_bus_message *message, const void *data)
{
	const struct systemd_units *units = data;
	char name[NAME_SIZE];

	name_link(&units->of[0], name);
	sd_bus_message_append(message, "ss", name, "fail");
	sd_bus_message_open_container(message, 'a', "(sv)");
	sd_bus_message_append(message, "(sv)", "Description", "s", "Shutdown order for zcsmgr");
	sd_bus_message_append(message, "(sv)", "Type", "s", "oneshot");
	sd_bus_message_append(message, "(sv)", "RemainAfterExit", "b", 1);
	sd_bus_message_append(message, "(sv)", "ExecStart", "a(sasb)", 1, "/bin/true", 1, "true",
			      1);
	sd_bus_message_append(message, "(sv)", "Before", "as", 1, DAEMON);
	for (unsigned i = 0; i < units->count; i++)
		sd_bus_message_append(message, "(sv)", "After", "as", 1, units->of[i].name);
	sd_bus_message_close_container(message);
	sd_bus_message_append(message, "a(sa(sv))", 0);
}

bool systemd_order_add(struct systemd_bus *bus, const struct systemd_units *units)
{
	char name[NAME_SIZE], why[sizeof(bus->error)];
	sd_bus_message *reply;

	if (systemd_order_find_conflict(bus, units) || bus->unreachable)
		return !bus->unreachable;
	name_link(&units->of[0], name);
	reply = systemd_bus_compose(bus, "StartTransientUnit", write_link, units);
	memcpy(why, bus->error, sizeof(why));
	if (!reply) /* it may exist already */
		reply = systemd_bus_call(bus, "StartUnit", "ss", name, "fail");
	if (!reply && !bus->unreachable)
		fprintf(stderr, "cannot order %s before " DAEMON ": %s\n", units->of[0].name, why);
	sd_bus_message_unref(reply);
	return !bus->unreachable;
}

void systemd_order_remove(struct systemd_bus *bus, const struct systemd_unit *unit)
{
	char name[NAME_SIZE];

	name_link(unit, name);
	sd_bus_message_unref(systemd_bus_call(bus, "StopUnit", "ss", name, "ignore-dependencies"));
}

bool systemd_order_is_daemon_stopping(struct systemd_bus *bus)
{
	char state[16];

	systemd_bus_get_text(bus, DAEMON, SYSTEMD_UNIT, "ActiveState", state, sizeof(state));
	return strcmp(state, "deactivating") == 0 || systemd_bus_is_shutdown(bus);
}
