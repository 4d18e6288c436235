/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads settings of libconfig by their types. Errors name file, line, key and cure. */
#ifndef ZCSMGR_CONFIG_READER_H
#define ZCSMGR_CONFIG_READER_H

#include <libconfig.h>

#include "config.h"

struct reader {
	const char *file;
	const char *node; /* whose values are taken; NULL: those of the first node */
	const struct service_config *service; /* whose stack is read */
	/*
	 * While fencing is read. Others than root may read the errors, so they name keys and no
	 * values: if a quote is missing, a password can be part of any value.
	 */
	bool has_secrets;
	unsigned line; /* that is searched for errors; 0 while settings are read */
	struct config_error *error;
	size_t length; /* of its text */
	unsigned errors;
	unsigned hidden; /* errors for which the text had no room */
};

/*
 * Adds "FILE:LINE: text" to the errors. Without a setting the line is reader->line, or none if that
 * is 0. Returns -1.
 */
int reader_fail(struct reader *reader, const config_setting_t *setting, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The text as an error may show it: "..." if a password may be in it. */
const char *reader_shown(const struct reader *reader, const char *text);

/* A member that must be there. NULL and an error if it is missing. */
config_setting_t *reader_need(struct reader *reader, const config_setting_t *group, const char *key,
			      const char *what, const char *example);

/* The setting, if it is a list of 1 to limit elements. NULL with an error, or if setting is NULL.
 */
const config_setting_t *reader_list(struct reader *reader, const config_setting_t *setting,
				    const char *example, unsigned limit);

/* Whether an element of the list 'key' is a group in braces. If not, there is an error. */
bool reader_is_group(struct reader *reader, const config_setting_t *element, const char *key,
		     const char *example);

/* An optional group in braces. NULL if it is missing, and NULL with an error if it is no group. */
const config_setting_t *reader_group(struct reader *reader, const config_setting_t *parent,
				     const char *key, const char *example);

/*
 * A text of 1 to size - 1 bytes. 0, or -1 with an error. If setting is NULL, text stays as it is:
 * the setting is optional, or reader_need() has reported that it is missing.
 */
int reader_text(struct reader *reader, const config_setting_t *setting, char *text, size_t size);

/*
 * The setting itself, or its member for reader->node if it is a group with a value for each node of
 * reader->service, as in { astapor = "eth0"; braavos = "ens3"; }. NULL with an error, or if setting
 * is NULL.
 */
const config_setting_t *reader_of_node(struct reader *reader, const config_setting_t *setting);

/* A text that is a name: letters, digits and '_', and after the first character '-' and '.'. */
int reader_name(struct reader *reader, const config_setting_t *setting, char *name, size_t size);
/* The same with these characters instead of '-' and '.'. */
int reader_name_with(struct reader *reader, const config_setting_t *setting, char *name,
		     size_t size, const char *also);

/* Refuses a setting of the wrong type: "'KEY' is ...; it must be WANTED". Returns -1. */
int reader_refuse_type(struct reader *reader, const config_setting_t *setting, const char *wanted);

/* A text that is an absolute path without '//', '.' and '..'. */
int reader_path(struct reader *reader, const config_setting_t *setting, char *path, size_t size);

/* Judges a text that was read from the setting as reader_path() does. */
int reader_check_path(struct reader *reader, const config_setting_t *setting, const char *path);

/* What is passed on to an agent as a text: a text, a whole number, true (1) or false (0). */
int reader_option(struct reader *reader, const config_setting_t *setting, char *value, size_t size);

#endif
