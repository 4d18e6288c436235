/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "drbd_tuning.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
	FASTEST_MBIT = 10 * 1000, /* DRBD sends with one thread, over one TCP connection */
	PAGES_PER_MIB = 256,
	SOCKET_BUFFERS_MIB = 10,
	SLOWEST_STANDBY_MIB_S = 8, /* a slow disk, while a backup reads its snapshot */
	MOST_EXTENTS = 6433,	   /* of 4 MiB each; the usual metadata hold no more */
	MOST_MIN_RATE_MIB_S = 40,
	MOST_FILL_TARGET_MIB = 8,
};

static unsigned within(unsigned value, unsigned least, unsigned most)
{
	if (value < least)
		return least;
	return value > most ? most : value;
}

static void add_size(struct drbd_tuning *tuning, const char *name, unsigned mib, unsigned standard)
{
	tuning->options[tuning->count++] =
		(struct drbd_tuned_option){"disk", name, mib, "M", standard};
}

/* No count is advised below DRBD's default. */
static void add_count(struct drbd_tuning *tuning, const char *section, const char *name,
		      unsigned value, unsigned standard)
{
	if (value > standard)
		tuning->options[tuning->count++] =
			(struct drbd_tuned_option){section, name, value, "", standard};
}

struct drbd_tuning drbd_tuning_advised(unsigned link_mbit, bool is_wan, unsigned timeout_tenths)
{
	unsigned mbit = within(link_mbit ? link_mbit : DRBD_TUNING_ASSUMED_MBIT, 1,
			       is_wan ? DRBD_TUNING_ASSUMED_MBIT : FASTEST_MBIT);
	unsigned mib_s = (mbit + 7) / 8, buffers = mbit * 8;
	unsigned queue_tenths =
		(buffers / PAGES_PER_MIB + SOCKET_BUFFERS_MIB) * 10 / SLOWEST_STANDBY_MIB_S;
	struct drbd_tuning tuning = {0};

	/* DRBD 8.4 requests at most half of these pages every 0.1 s. So its default limits a
	   resync to 40 MiB/s. */
	add_count(&tuning, "net", "max-buffers", buffers, 2048);
	/* The service's writes can fill those buffers too. DRBD disconnects a standby that has not
	   written them within ko-count times timeout. */
	add_count(&tuning, "net", "ko-count", queue_tenths / within(timeout_tenths, 1, 600) + 1, 7);
	/* What a resync takes while the service is writing. LINBIT advises a third of the slower
	   of link and disk. The disk's speed is unknown, and deliveries almost stop if the disk is
	   slower than this rate. So the rate is lower, and capped. */
	add_size(&tuning, "c-min-rate", within(mib_s / 6, 1, MOST_MIN_RATE_MIB_S), 0);
	/* Above the link's rate: DRBD finds that by itself, and stays well below its limit if its
	   timer is late, as in a busy virtual machine. */
	add_size(&tuning, "c-max-rate", mib_s * 8 / 5, 100);
	/* How much is requested ahead. With too little, the disks idle; with too much, the
	   service's writes wait behind it. */
	add_size(&tuning, "c-fill-target", within(mib_s / 30, 1, MOST_FILL_TARGET_MIB), 0);
	/* A write outside the activity log first waits for a write to the metadata. But all that
	   the log covers is resynced after a crash, which may take four minutes of the link. */
	add_count(&tuning, "disk", "al-extents", is_wan ? 0 : within(mib_s * 60, 0, MOST_EXTENTS),
		  1237);
	return tuning;
}

/* A rate without a unit is in KiB/s, and c-fill-target in sectors. */
static double in_unit(const char *text, const struct drbd_tuned_option *option)
{
	char *unit;
	double value = (double)strtoull(text, &unit, 10);

	if (!*option->unit)
		return *unit && strchr("kK", *unit) ? value * 1024 : value;
	switch (*unit) {
	case 'G':
	case 'g':
		return value * 1024;
	case 'M':
	case 'm':
		return value;
	case 'K':
	case 'k':
		return value / 1024;
	default:
		return value / (strcmp(option->name, "c-fill-target") == 0 ? 2048 : 1024);
	}
}

/* The dump repeats an option for each host and volume. The highest value counts. A value of 0 turns
   a limit off. */
bool drbd_tuning_is_lacking(const char *dump, const struct drbd_tuned_option *option)
{
	char key[32];

	snprintf(key, sizeof(key), " %s ", option->name);
	if (!strstr(dump, key))
		return option->standard < option->value;
	for (const char *at = dump; (at = strstr(at, key)) != NULL; at++) {
		double value = in_unit(at + strlen(key), option);

		if (value == 0 || value >= option->value)
			return false;
	}
	return true;
}
