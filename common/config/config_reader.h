/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Typed readers for libconfig settings. Errors name the file, line, key and fix. */
#ifndef ZCSMGR_CONFIG_READER_H
#define ZCSMGR_CONFIG_READER_H

#include <libconfig.h>

#include "config.h"

struct reader {
	const char *file;
	const char *node; /* whose values are taken; NULL: those of the first node */
	const struct service_config *service; /* whose stack is read; NULL at the top level */
	const struct config *config;	      /* at the top level: with all its services */
	/*
	 * Set while fencing entries or OCF options are read. Non-root users may read the errors, so
	 * these name keys but no values: after a missing quote, any value can contain a password.
	 */
	bool has_secrets;
	bool nodes_unknown; /* 'services' has errors, so some nodes may not have been read */
	unsigned line;	    /* during the syntax check; 0 while settings are read */
	struct config_error *error;
	size_t length; /* of its text */
	unsigned errors;
	unsigned hidden; /* errors for which the text had no room */
};

/* Loops over a list or a group, which may be NULL, and declares `element`. The outer loop runs
   once, only to declare the index. */
#define reader_each(element, parent)                                                               \
	for (unsigned element##_index = 0, element##_once = (parent) != NULL; element##_once;      \
	     element##_once = 0)                                                                   \
		for (const config_setting_t *element = NULL;                                       \
		     ((element) = config_setting_get_elem(parent, element##_index)) != NULL;       \
		     element##_index++)

/*
 * Adds "FILE:LINE: text" to the errors. Without a setting the line is reader->line, or none if that
 * is 0. Returns -1.
 */
int reader_fail(struct reader *reader, const config_setting_t *setting, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* The text as an error may show it: "..." if a password may be in it. */
const char *reader_shown(const struct reader *reader, const char *text);

/* Returns a required member, or NULL with an error if it is missing. */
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
 * A string of 1 to size - 1 bytes. 0, or -1 with an error. If setting is NULL, text stays as it is:
 * the setting is optional, or reader_need() has reported that it is missing.
 */
int reader_text(struct reader *reader, const config_setting_t *setting, char *text, size_t size);

/*
 * The setting itself, or its member for reader->node if it is a group with a value for each node of
 * reader->service, as in { astapor = "eth0"; braavos = "ens3"; }. NULL with an error, or if setting
 * is NULL. At the top level the group has the nodes of all services, and any other node gets NULL.
 */
const config_setting_t *reader_of_node(struct reader *reader, const config_setting_t *setting);

/* A string that is a name: letters, digits and '_', and after the first character '-' and '.'. */
int reader_name(struct reader *reader, const config_setting_t *setting, char *name, size_t size);
/* The same with these characters instead of '-' and '.'. */
int reader_name_with(struct reader *reader, const config_setting_t *setting, char *name,
		     size_t size, const char *also);

/* Refuses a setting of the wrong type: "'KEY' is ...; it must be WANTED". Returns -1. */
int reader_refuse_type(struct reader *reader, const config_setting_t *setting, const char *wanted);

/* A string that is an absolute path without '//', '.' and '..'. */
int reader_path(struct reader *reader, const config_setting_t *setting, char *path, size_t size);

/* Validates a string that was already read from the setting, as reader_path() does. */
int reader_check_path(struct reader *reader, const config_setting_t *setting, const char *path);

/* An agent's option, converted to a string: a string, a whole number, true (1) or false (0). */
int reader_option(struct reader *reader, const config_setting_t *setting, char *value, size_t size);

#endif
