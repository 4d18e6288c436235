/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lists what was written below a directory since a given time: the mails, newest first, and the
   number of other files. */
#ifndef ZCSMGR_LOST_FILES_H
#define ZCSMGR_LOST_FILES_H

#include "driver.h"

struct lost_files {
	const char *root;	  /* reported paths are below it */
	const char *remark;	  /* why files may be missing, or NULL */
	uint64_t search_until_ms; /* when to stop searching for files */
	uint64_t read_until_ms;	  /* when to stop reading them */
};

/*
 * Reports a line of JSON for each of the newest mails ({"date", "from", "subject", "path"}), then
 * one line with the totals: {"since": SECONDS | null, "mails", "others", "all": whether every file
 * was examined, "remark": TEXT | null, "file": PATH | null}. That file has the full list, including
 * unreadable files, which count neither as mails nor as others.
 */
void lost_files_report(struct driver_context *context, const struct lost_files *files);

#endif
