/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The actions of scenario_verbs.h. They return false, and do nothing, if they are impossible now.
 */
#ifndef ZCSMGR_SIMULATOR_ACTION_H
#define ZCSMGR_SIMULATOR_ACTION_H

#include "internal.h"

typedef bool action_fn(struct sim *sim, const struct sim_action *action);

/* action_node.c */
action_fn action_boot, action_crash, action_die, action_outage, action_reboot, action_freeze,
	action_thaw, action_drift, action_kill_corosync, action_stop_corosync,
	action_start_corosync, action_freeze_corosync, action_kill_daemon, action_detach,
	action_stop_daemon, action_start_daemon, action_freeze_daemon, action_lose, action_wild,
	action_throttle, action_ghost, action_fence_fails, action_fence_blind, action_fence_slow,
	action_agent_slow, action_board, action_reset_fails, action_no_rtc, action_soft_watchdog,
	action_store_fails, action_change_store, action_config, action_guest, action_suspend,
	action_fence_locked;

/* snapshot.c */
action_fn action_snapshot, action_rollback;

/* action_link.c */
action_fn action_cut, action_heal, action_cut_disks, action_slow_disks, action_unplug,
	action_cut_uplink, action_split_lan, action_cut_qdevice;

/* action_resource.c */
action_fn action_fail_disk, action_replace_disk, action_fail, action_break_resource,
	action_make_sick, action_unstick, action_foreign, action_arp_cache, action_obstacle,
	action_by_hand, action_install, action_leftover, action_discard, action_needed, action_ldap,
	action_hang_drbd, action_slow_resync, action_replace_node, action_set_drbd;

#endif
