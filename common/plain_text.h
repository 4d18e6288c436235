/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Text files that people write, whichever editor saved them. */
#ifndef ZCSMGR_PLAIN_TEXT_H
#define ZCSMGR_PLAIN_TEXT_H

#include <stddef.h>

/*
 * Strips a byte order mark, and converts line ends to '\n' if the file uses '\r' alone; "\r\n"
 * stays. Returns NULL, or an error message with its fix.
 */
const char *plain_text_make(char *text, size_t *size);

#endif
