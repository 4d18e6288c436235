/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads fields of the daemon's JSON. A field that is missing or of another type is empty. */
#ifndef ZCSMGR_FIELD_H
#define ZCSMGR_FIELD_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

/* Loops over a JSON array, and declares `element`. Anything but an array has no elements. The outer
   loop runs once, only to declare the index. Use json_array_foreach() if you need the index. */
#define json_each(element, array)                                                                  \
	for (size_t element##_index = 0, element##_once = 1; element##_once; element##_once = 0)   \
		for (json_t *element = NULL;                                                       \
		     ((element) = json_array_get(array, element##_index)) != NULL;                 \
		     element##_index++)

/* "" if there is none. */
const char *field_text(const json_t *object, const char *key);
/* "unknown" if there is none. */
const char *field_known(const json_t *object, const char *key);
bool field_is(const json_t *object, const char *key, const char *text);
/* Whether the array with that key has the text. */
bool field_lists(const json_t *object, const char *key, const char *text);
bool field_true(const json_t *object, const char *key);
/* An integer or a real number; 0 if there is none. */
double field_number(const json_t *object, const char *key);

/* The element of the array that has this "name", or NULL. */
json_t *field_find_name(const json_t *array, const char *name);

/* Writes the text of an event, with its detail in parentheses. Returns text. */
const char *field_sentence(const json_t *record, char *text, size_t size);

/* Prints an object or array and ends the line. */
void field_print(FILE *out, const json_t *json, bool pretty);

#endif
