/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out where Zimbra is installed, in which version, and which servers are enabled. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_INSTALLED_H
#define ZCSMGR_RESOURCE_ZIMBRA_INSTALLED_H

#include <stdio.h>
#include <sys/stat.h>

#include "driver.h"

/* Each `zmcontrol start` and `zmcontrol status` writes this file. */
#define ZIMBRA_SERVICES_FILE "log/.zmcontrol.cache"

enum {
	ZIMBRA_WHY_SIZE = 256,
	ZIMBRA_LINE_SIZE = 512, /* of Zimbra's text files, and of the paths in them */
};

/* Returns the stack's file system that Zimbra's directory is on, or NULL. */
const struct filesystem_config *zimbra_installed_filesystem(const struct driver_context *context);

/* name is below Zimbra's directory. The links that the Zimbra user could make are not followed. */
int zimbra_installed_open(const struct driver_context *context, const char *name, int flags);
bool zimbra_installed_stat(const struct driver_context *context, const char *name,
			   struct stat *facts);

/* Loops over the lines of such a file, without their ends. A missing file has none. The loop may be
   left by break or return. */
#define zimbra_installed_each_line(line, context, name)                                            \
	for (__attribute__((cleanup(zimbra_installed_close)))                                      \
	     FILE *lines = zimbra_installed_lines(context, name);                                  \
	     zimbra_installed_next_line(lines, line);)

FILE *zimbra_installed_lines(const struct driver_context *context, const char *name);
bool zimbra_installed_next_line(FILE *file, char line[ZIMBRA_LINE_SIZE]);
void zimbra_installed_close(FILE **file);

/* The set of enabled servers (zimbra_servers.h), as zmcontrol has last read it from LDAP. */
uint32_t zimbra_installed_servers(const struct driver_context *context);

/* Whether zcsmgr knows the scripts of this version, and all enabled services. */
bool zimbra_installed_is_known(const struct driver_context *context, char why[ZIMBRA_WHY_SIZE]);

/* Writes the reason, and returns false. */
bool zimbra_installed_refuse(char why[ZIMBRA_WHY_SIZE], const char *format, ...)
	__attribute__((format(printf, 2, 3)));

#endif
