/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "field.h"

#include <string.h>

const char *field_text(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text ? text : "";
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
