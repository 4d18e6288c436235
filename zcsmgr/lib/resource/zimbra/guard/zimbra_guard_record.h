/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The record of the last run of zimbra-guard, in log/.zcsmgr-settings on the replicated disk. It
 * has the script's lines, and a fingerprint of all that they depend on. While that is unchanged,
 * the lines are still true on any node, and the script with its two JVMs need not run.
 */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_GUARD_RECORD_H
#define ZCSMGR_RESOURCE_ZIMBRA_GUARD_RECORD_H

#include <limits.h>

#include "driver.h"

enum { ZIMBRA_RECORD_SIZE = 64 * 1024 };

struct zimbra_fingerprint {
	uint64_t files;	  /* of the files that the lines name as "depends" */
	uint64_t mariadb; /* see zimbra_mariadb.h; 0: the server has never answered */
};

struct zimbra_record {
	struct zimbra_fingerprint fingerprint;
	char lines[ZIMBRA_RECORD_SIZE];
};

/* The fields of a line after its kind. */
struct zimbra_record_line {
	char about[64];
	char text[PATH_MAX];
};

/* A missing or damaged record has no lines, and a fingerprint that nothing matches. */
void zimbra_guard_record_read(const struct driver_context *context, struct zimbra_record *record);

/* Logs a failure, which only costs another run of the script. */
void zimbra_guard_record_write(const struct driver_context *context,
			       const struct zimbra_record *record);

/* Finds the next line of that kind, and returns the lines after it; NULL: there is none. */
const char *zimbra_guard_record_find(const char *lines, const char *kind,
				     struct zimbra_record_line *line);

#define zimbra_guard_record_each(line, record, kind)                                               \
	for (const char *rest = (record)->lines;                                                   \
	     (rest = zimbra_guard_record_find(rest, kind, line));)

#endif
