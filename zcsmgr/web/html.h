/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes HTML, and escapes untrusted text. */
#ifndef ZCSMGR_WEB_HTML_H
#define ZCSMGR_WEB_HTML_H

#include <stdio.h>

/* Writes markup, with each %s replaced by the next argument, escaped. A command in `backticks` in
   an argument becomes <code>. There are no other conversions. */
void html_write(FILE *out, const char *markup, ...) __attribute__((format(printf, 2, 3)));

#endif
