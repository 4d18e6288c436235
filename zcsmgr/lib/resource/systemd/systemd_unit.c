/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_unit.h"

#include <stdio.h>
#include <string.h>

static bool is_one_of(const char *word, const char *const *words)
{
	while (*words && strcmp(*words, word) != 0)
		words++;
	return *words != NULL;
}

static void classify_state(struct systemd_unit *unit)
{
	static const char *const up[] = {"active", "reloading", "refreshing", NULL};
	static const char *const down[] = {"inactive", "failed", "maintenance", NULL};

	if (is_one_of(unit->active, up))
		unit->state = SYSTEMD_UP;
	else if (strcmp(unit->active, "activating") == 0)
		unit->state = SYSTEMD_STARTING;
	else if (is_one_of(unit->active, down) && !unit->has_job)
		unit->state = SYSTEMD_DOWN;
	else
		unit->state = SYSTEMD_STOPPING;
}

bool systemd_unit_is_among(const struct systemd_units *units, const char *name)
{
	for (unsigned i = 0; i < units->count; i++)
		if (strcmp(units->of[i].name, name) == 0)
			return true;
	return false;
}

static void add(struct systemd_units *units, const char *name)
{
	struct systemd_unit *unit = &units->of[units->count++];

	if (strcmp(unit->name, name) == 0)
		return;
	snprintf(unit->name, sizeof(unit->name), "%s", name);
	unit->connection = 0;
}

/* Adds the units that have this relation to one unit, until there are `most` units. */
static int add_related(struct systemd_bus *bus, const char *name, const char *relation,
		       struct systemd_units *units, unsigned most)
{
	sd_bus_message *parts = systemd_bus_get(bus, name, SYSTEMD_UNIT, relation, "as");
	const char *part;

	if (!parts)
		return -1;
	sd_bus_message_enter_container(parts, 'a', "s");
	while (units->count < most && sd_bus_message_read(parts, "s", &part) > 0)
		if (!systemd_unit_is_among(units, part))
			add(units, part);
	sd_bus_message_unref(parts);
	return 0;
}

static bool read_unit(sd_bus_message *message, struct systemd_unit *unit)
{
	const char *id, *load, *active, *sub;
	uint32_t job;

	if (sd_bus_message_read(message, "(ssssssouso)", &id, NULL, &load, &active, &sub, NULL,
				NULL, &job, NULL, NULL) <= 0)
		return false;
	snprintf(unit->name, sizeof(unit->name), "%s", id);
	snprintf(unit->load, sizeof(unit->load), "%s", load);
	snprintf(unit->active, sizeof(unit->active), "%s", active);
	snprintf(unit->sub, sizeof(unit->sub), "%s", sub);
	unit->has_job = job != 0;
	classify_state(unit);
	return true;
}

static void write_names(sd_bus_message *message, const void *data)
{
	const struct systemd_units *units = data;

	sd_bus_message_open_container(message, 'a', "s");
	for (unsigned i = 0; i < units->count; i++)
		sd_bus_message_append(message, "s", units->of[i].name);
	sd_bus_message_close_container(message);
}

/* All in one call, which also loads them. */
static int read_states(struct systemd_bus *bus, struct systemd_units *units)
{
	sd_bus_message *reply = systemd_bus_compose(bus, "ListUnitsByNames", write_names, units);
	unsigned read = 0;

	if (!reply)
		return -1;
	sd_bus_message_enter_container(reply, 'a', "(ssssssouso)");
	while (read < units->count && read_unit(reply, &units->of[read]))
		read++;
	sd_bus_message_unref(reply);
	return read == units->count ? 0 : -1;
}

/* Subscribes to all units. Returns false if there was no new one. */
static bool follow(struct systemd_bus *bus, struct systemd_units *units)
{
	bool is_new = false;

	for (unsigned i = 0; i < units->count; i++) {
		if (units->of[i].connection == bus->connections)
			continue;
		units->of[i].connection = bus->connections;
		systemd_bus_follow(bus, units->of[i].name);
		is_new = true;
	}
	return is_new;
}

int systemd_unit_refresh(struct systemd_bus *bus, struct systemd_units *units)
{
	if (read_states(bus, units) != 0)
		return -1;
	/* A unit may have changed just before the subscription. */
	return follow(bus, units) ? read_states(bus, units) : 0;
}

/* Parts may have parts again. */
static int find_parts(struct systemd_bus *bus, const char *name, struct systemd_units *units)
{
	const unsigned most = 1 + SYSTEMD_PARTS;

	if (units->count == 0)
		add(units, name);
	units->count = 1;
	units->triggers = 0;
	for (unsigned i = 0; i < units->count; i++)
		if (add_related(bus, units->of[i].name, "ConsistsOf", units, most) != 0 ||
		    add_related(bus, units->of[i].name, "BoundBy", units, most) != 0)
			return -1;
	return 0;
}

int systemd_unit_query(struct systemd_bus *bus, const char *name, struct systemd_units *units)
{
	return find_parts(bus, name, units) == 0 ? systemd_unit_refresh(bus, units) : -1;
}

int systemd_unit_query_all(struct systemd_bus *bus, const char *name, struct systemd_units *units)
{
	unsigned count;

	if (find_parts(bus, name, units) != 0)
		return -1;
	count = units->count;
	for (unsigned i = 0; i < count; i++)
		if (add_related(bus, units->of[i].name, "TriggeredBy", units, SYSTEMD_UNITS) != 0)
			return -1;
	units->triggers = units->count - count;
	return systemd_unit_refresh(bus, units);
}

bool systemd_unit_wait(struct systemd_bus *bus, int fd, uint64_t until_ms)
{
	bool changed, goes_on = systemd_bus_wait(bus, fd, until_ms, &changed);

	while (goes_on && changed)
		goes_on = systemd_bus_wait(bus, fd, 0, &changed);
	return goes_on;
}

const struct systemd_unit *systemd_unit_failed_part(const struct systemd_units *units)
{
	static const char *const without_process[] = {"active", "exited", NULL};

	for (unsigned i = 1;
	     i < units->count - units->triggers && is_one_of(units->of[0].sub, without_process);
	     i++)
		if (units->of[i].state == SYSTEMD_DOWN &&
		    strcmp(units->of[i].active, "failed") == 0)
			return &units->of[i];
	return NULL;
}

bool systemd_unit_has_processes(struct systemd_bus *bus, const struct systemd_unit *unit)
{
	sd_bus_message *reply;
	bool any;

	if (!systemd_unit_is_service(unit))
		return false;
	reply = systemd_bus_call(bus, "GetUnitProcesses", "s", unit->name);
	if (!reply)
		return !bus->not_loaded; /* systemd keeps a unit loaded while it has processes */
	sd_bus_message_enter_container(reply, 'a', "(sus)");
	any = sd_bus_message_at_end(reply, false) == 0;
	sd_bus_message_unref(reply);
	return any;
}

bool systemd_unit_is_service(const struct systemd_unit *unit)
{
	const char *suffix = strrchr(unit->name, '.');

	return suffix && strcmp(suffix, ".service") == 0;
}

/* ---- messages ------------------------------------------------------------------------------- */

bool systemd_unit_is_unusable(const struct systemd_unit *unit, char *text, size_t size)
{
	if (strcmp(unit->load, "loaded") == 0)
		return false;
	if (strcmp(unit->load, "not-found") == 0)
		snprintf(text, size,
			 "unit %s not found on this node: install its package, or see `systemctl "
			 "list-unit-files`",
			 unit->name);
	else if (strcmp(unit->load, "masked") == 0)
		snprintf(text, size, "%s is masked and cannot start: run `systemctl unmask '%s'`",
			 unit->name, unit->name);
	else
		snprintf(text, size,
			 "systemd cannot load %s (%s): run `systemd-analyze verify '%s'`",
			 unit->name, unit->load, unit->name);
	return true;
}

void systemd_unit_explain(struct systemd_bus *bus, const struct systemd_unit *unit,
			  struct driver_context *context)
{
	char result[32] = "", status[32] = "";
	sd_bus_message *reply = NULL;
	int32_t code = 0;

	if (systemd_unit_is_service(unit)) {
		systemd_bus_get_text(bus, unit->name, SYSTEMD_SERVICE, "Result", result,
				     sizeof(result));
		reply = systemd_bus_get(bus, unit->name, SYSTEMD_SERVICE, "ExecMainStatus", "i");
	}
	if (reply && sd_bus_message_read(reply, "i", &code) > 0 && code != 0)
		snprintf(status, sizeof(status), ", ExecMainStatus=%d", code);
	sd_bus_message_unref(reply);
	driver_say(context, "%s is %s (%s)", unit->name, unit->active, unit->sub);
	if (result[0] && strcmp(result, "success") != 0)
		driver_say(context, "%s failed: Result=%s%s", unit->name, result, status);
	else if (bus->result[0] && strcmp(bus->result, "done") != 0)
		driver_say_more(context, "job result: '%s'", bus->result);
	driver_say_more(context, "see `journalctl -u '%s'`", unit->name);
}
