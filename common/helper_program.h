/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the helper programs, which keep rarely used code out of zcsmgr and zcsmgrd. */
#ifndef ZCSMGR_HELPER_PROGRAM_H
#define ZCSMGR_HELPER_PROGRAM_H

#include <limits.h>
#include <stddef.h>

/* Writes the path of another program in the folder of the one that runs; "" if that is not known.
 */
void program_beside(const char *name, char *path, size_t size);

/* The file beside this program, which is of the same build, if access(2) grants that mode.
   Otherwise the installed one, which may be missing. */
void helper_program_path(const char *name, int mode, char path[PATH_MAX]);

#endif
