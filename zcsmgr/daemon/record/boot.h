/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Identifies the current boot of this machine. A claim from one boot is void in the next. */
#ifndef ZCSMGR_BOOT_H
#define ZCSMGR_BOOT_H

#include <stddef.h>
#include <stdint.h>

enum { BOOT_SIZE = 32 };

/* Combines the kernel's boot id with RUN_DIRECTORY/boot, which is created with a random token if it
 * is missing. Returns 0, or -1 with the error and its fix in text. */
int boot_identify(const char *run_directory, uint8_t boot[BOOT_SIZE], char *text, size_t text_size);

#endif
