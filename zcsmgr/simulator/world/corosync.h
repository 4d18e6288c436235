/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The corosync of each node: rings, the process group of the daemons, and quorum. */
#ifndef ZCSMGR_SIMULATOR_COROSYNC_H
#define ZCSMGR_SIMULATOR_COROSYNC_H

#include "queue.h"

static inline uint32_t node_bit(int node)
{
	return 1u << node;
}

void corosync_start(struct sim *sim, int node);
void corosync_kill(struct sim *sim, int node);
void corosync_stop(struct sim *sim, int node); /* an orderly stop */
void corosync_stopped(struct sim *sim, int node);
void group_join(struct sim *sim, int node);
void group_leave(struct sim *sim, int node, enum core_leave reason);
void group_send(struct sim *sim, int node, const uint8_t *bytes, uint16_t size);
void group_take(struct sim *sim, int node, struct event *event);
void group_deliver(struct sim *sim, int node, struct parcel *parcel);
void corosync_links_changed(struct sim *sim); /* nodes may be out of reach, or back */
void corosync_detect(struct sim *sim, int node, uint64_t id);
void corosync_form(struct sim *sim, int node, uint64_t old_seq); /* that of its ring before */
bool corosync_reaches(const struct sim *sim, int a, int b);
void votes_ring(struct sim *sim, int node); /* a new ring was formed */
void votes_count(struct sim *sim, int node, uint64_t id);
void votes_qdevice(struct sim *sim); /* the quorum device may have to choose again */
void votes_notify_current(struct sim *sim, int node);

bool corosync_is_intact(const struct sim *sim, int node);
void group_send_held(struct sim *sim, int node);
void group_send_control(struct sim *sim, int node, bool joins, enum core_leave reason);
void group_deliver_missed(struct sim *sim, int node, uint32_t among);
void group_notify_members(struct sim *sim, int node, uint32_t left, enum core_leave reason,
			  uint32_t joined, const uint32_t *left_pid);
void group_notify_ring(struct sim *sim, int node);

#endif
