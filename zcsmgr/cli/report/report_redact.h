/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Removes secrets from the parts of a report. */
#ifndef ZCSMGR_CLI_REPORT_REDACT_H
#define ZCSMGR_CLI_REPORT_REDACT_H

#include <jansson.h>

enum report_kind {
	REPORT_TEXT,
	REPORT_JSON,
	REPORT_EVENTS,	      /* of `zcsmgr history`, which wraps long lines */
	REPORT_MOUNTS,	      /* text with the lines of /proc/mounts in it */
	REPORT_CONFIGURATION, /* of DRBD or Corosync */
};

/* `secrets` are those of zcsmgr.conf (redact.h); text is overwritten. The result is to be freed;
   NULL: no memory. */
char *report_redact(enum report_kind kind, json_t *secrets, char *text);

#endif
