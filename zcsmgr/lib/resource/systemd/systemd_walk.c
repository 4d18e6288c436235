/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "systemd_walk.h"

#include <stdio.h>
#include <string.h>

bool systemd_walk_has(const struct systemd_walk *walk, const char *unit)
{
	for (unsigned i = 0; i < walk->count; i++)
		if (strcmp(walk->names[i], unit) == 0)
			return true;
	return false;
}

void systemd_walk_add(struct systemd_walk *walk, const char *unit)
{
	if (walk->count < SYSTEMD_WALK_UNITS && !systemd_walk_has(walk, unit))
		snprintf(walk->names[walk->count++], sizeof(walk->names[0]), "%s", unit);
}

static void add_related(struct systemd_bus *bus, struct systemd_walk *walk, const char *unit,
			const char *relation)
{
	sd_bus_message *others = systemd_bus_get(bus, unit, SYSTEMD_UNIT, relation, "as");
	const char *other;

	if (!others)
		return;
	sd_bus_message_enter_container(others, 'a', "s");
	while (sd_bus_message_read(others, "s", &other) > 0)
		systemd_walk_add(walk, other);
	sd_bus_message_unref(others);
}

void systemd_walk_follow(struct systemd_bus *bus, struct systemd_walk *walk,
			 const char *const *relations, bool (*passes)(const char *unit))
{
	for (unsigned i = 0; i < walk->count; i++)
		for (unsigned j = 0; relations[j] && passes(walk->names[i]); j++) {
			add_related(bus, walk, walk->names[i], relations[j]);
			if (bus->unreachable)
				return;
		}
}
