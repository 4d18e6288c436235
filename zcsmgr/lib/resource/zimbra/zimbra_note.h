/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports to the daemon what happens during a start. */
#ifndef ZCSMGR_RESOURCE_ZIMBRA_NOTE_H
#define ZCSMGR_RESOURCE_ZIMBRA_NOTE_H

#include "driver.h"

/* Writes a line to the event log. */
void zimbra_note(struct driver_context *context, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

#endif
