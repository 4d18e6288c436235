/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes HTML, and escapes untrusted text. */
#ifndef ZCSMGR_WEB_HTML_H
#define ZCSMGR_WEB_HTML_H

#include <stdio.h>

#include "output.h"

/* Writes markup, with each %s replaced by the next argument, escaped. A command in `backticks` in
   an argument becomes <code>. There are no other conversions. */
void html_write(FILE *out, const char *markup, ...) __attribute__((format(printf, 2, 3)));

/* The class in style.css, which has a colour and a shape for each style. */
const char *html_class(enum output_style style);

enum { HTML_MOMENT_SIZE = 32 };

/* Formats a time in this node's time zone: "03:12:07", with the date unless that is today. Returns
   text. */
const char *html_moment(char text[HTML_MOMENT_SIZE], double when);

#endif
