/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files that each node contributes to a report. */
#ifndef ZCSMGR_CLI_REPORT_PARTS_H
#define ZCSMGR_CLI_REPORT_PARTS_H

#include <jansson.h>

#include "report_redact.h"

struct report_part {
	const char *name;   /* of the file */
	const char *about;  /* for the list that is shown first */
	const char *script; /* prints it, by sh; NULL: zcsmgr.conf without passwords */
	enum report_kind kind;
};

/* The last one has the name NULL. */
extern const struct report_part report_parts[];

/* Returns {"redacted": true, "content": in hexadecimal}. It takes 25 s at most. */
json_t *report_part_make(const char *name);

/* An older zcsmgr leaves secrets in its answer: returns that answer without them, and takes over
   the reference. */
json_t *report_part_redacted(const char *name, json_t *answer);

#endif
