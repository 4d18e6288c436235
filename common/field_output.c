/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The functions of field.h that prepare output for people. */
#include "field.h"

const char *field_known(const json_t *object, const char *key)
{
	const char *text = field_text(object, key);

	return *text ? text : "unknown";
}

const char *field_sentence(const json_t *record, char *text, size_t size)
{
	const char *detail = field_text(record, "detail");

	snprintf(text, size, "%s%s%s%s", field_text(record, "text"), *detail ? " (" : "", detail,
		 *detail ? ")" : "");
	return text;
}

void field_print(FILE *out, const json_t *json, bool pretty)
{
	/* As many digits as the daemon sends: more would make 4.0999999999999996 of 4.1. */
	json_dumpf(json, out, JSON_REAL_PRECISION(13) | (pretty ? JSON_INDENT(2) : 0));
	fputc('\n', out);
}
