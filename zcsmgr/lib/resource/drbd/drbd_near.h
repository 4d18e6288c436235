/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The near peer is the service's other node. DRBD 9 may have more peers, which are left alone. */
#ifndef ZCSMGR_DRBD_NEAR_H
#define ZCSMGR_DRBD_NEAR_H

#include "drbd_events.h"
#include "driver.h"

/* The name of the service's other node; NULL if there is not exactly one. */
const char *drbd_near_node(const struct driver_context *context);

/* Gives the events what they need to identify the near peer. */
void drbd_near_expect(const struct driver_context *context, struct drbd_events *events);

/* Remembers until the next boot that the resource has had a third replica. If the connection to
   the near peer is deleted later, the third replica is then not taken for the near peer. */
void drbd_near_remember(struct drbd_events *events);

/* False, with context->text, if the near peer is one of several and cannot be identified. */
bool drbd_near_is_identified(struct driver_context *context, const struct drbd_events *events);

/* Asks the kernel for the state of the connection to the near peer. */
enum storage_link drbd_near_query_link(const struct driver_context *context, const char *resource,
				       uint32_t timeout_ms);

/* These act on the connection to the near peer alone. If that fails, context->text says why. */
bool drbd_near_connect(struct driver_context *context, const struct drbd_events *events,
		       bool discard_my_data);
/* Succeeds also if the resource is StandAlone already. */
bool drbd_near_disconnect(struct driver_context *context, const struct drbd_events *events);
/* Does not negotiate with the peer, which may be in the middle of its handshake. */
bool drbd_near_disconnect_by_force(struct driver_context *context,
				   const struct drbd_events *events);

#endif
