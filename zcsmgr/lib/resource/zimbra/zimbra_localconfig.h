/* SPDX-License-Identifier: GPL-2.0-or-later */
/* conf/localconfig.xml, which has Zimbra's name and passwords. Nothing starts without it. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_LOCALCONFIG_H
#define ZCSMGR_RESOURCE_ZIMBRA_LOCALCONFIG_H

#include "driver.h"

#define ZIMBRA_LOCALCONFIG "localconfig.xml"

/* Returns the text of the file, which is valid until the next call; "" if it cannot be read. */
const char *zimbra_localconfig_read(const struct zimbra_config *zimbra);

/* Finds the value of a key in that text, without the white space around it. Returns 0, or -1 if
   it is missing, empty or too long. */
int zimbra_localconfig_value(const char *xml, const char *key, char *value, size_t size);

/* Finds zimbra_server_hostname in that text. Returns 0, or -1 if it is missing or too long. */
int zimbra_localconfig_server_name(const char *xml, char *name, size_t size);

/* Brings the synced copy of the file up to date, unless the file is incomplete. */
void zimbra_localconfig_keep_copy(const struct zimbra_config *zimbra);

/* After a failed start: if the file is damaged, replaces context->text with how to restore it. */
void zimbra_localconfig_explain_damage(struct driver_context *context);

#endif
