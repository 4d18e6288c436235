/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Limits the client connections. At the limit the oldest one is closed, so that slow or stalled
   clients cannot lock out the others. */
#ifndef ZCSMGR_WEB_VISITORS_H
#define ZCSMGR_WEB_VISITORS_H

#include <microhttpd.h>

/* The connection limit of libmicrohttpd, which also counts those that are being closed. */
enum { VISITORS_CONNECTIONS = 512 };

/* For MHD_OPTION_NOTIFY_CONNECTION. */
void visitors_notice(void *data, struct MHD_Connection *connection, void **visitor,
		     enum MHD_ConnectionNotificationCode what);

#endif
