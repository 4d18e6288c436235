/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "field.h"

#include <string.h>

const char *field_text(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text ? text : "";
}

const char *field_known(const json_t *object, const char *key)
{
	const char *text = field_text(object, key);

	return *text ? text : "unknown";
}

bool field_is(const json_t *object, const char *key, const char *text)
{
	return strcmp(field_text(object, key), text) == 0;
}

bool field_lists(const json_t *object, const char *key, const char *text)
{
	json_each(element, json_object_get(object, key)) {
		if (json_is_string(element) && strcmp(json_string_value(element), text) == 0)
			return true;
	}
	return false;
}

bool field_true(const json_t *object, const char *key)
{
	return json_is_true(json_object_get(object, key));
}

double field_number(const json_t *object, const char *key)
{
	return json_number_value(json_object_get(object, key));
}

json_t *field_find_name(const json_t *array, const char *name)
{
	json_each(element, array) {
		if (strcmp(field_text(element, "name"), name) == 0)
			return element;
	}
	return NULL;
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
