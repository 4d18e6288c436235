/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out faults and commands. One that is impossible at the moment is skipped. */
#include "action.h"

static action_fn *const acts[SIM_VERBS] = {
	[SIM_BOOT] = action_boot,
	[SIM_CRASH] = action_crash,
	[SIM_DIE] = action_die,
	[SIM_OUTAGE] = action_outage,
	[SIM_REBOOT] = action_reboot,
	[SIM_FREEZE] = action_freeze,
	[SIM_PAUSE] = action_freeze,
	[SIM_SUSPEND] = action_suspend,
	[SIM_THAW] = action_thaw,
	[SIM_SNAPSHOT] = action_snapshot,
	[SIM_ROLLBACK] = action_rollback,
	[SIM_ROLLBACK_MEMORY] = action_rollback,
	[SIM_RESTORE_SYSTEM] = action_rollback,
	[SIM_DRIFT] = action_drift,
	[SIM_KILL_COROSYNC] = action_kill_corosync,
	[SIM_STOP_COROSYNC] = action_stop_corosync,
	[SIM_START_COROSYNC] = action_start_corosync,
	[SIM_FREEZE_COROSYNC] = action_freeze_corosync,
	[SIM_THAW_COROSYNC] = action_freeze_corosync,
	[SIM_RESUME_COROSYNC] = action_freeze_corosync,
	[SIM_KILL_DAEMON] = action_kill_daemon,
	[SIM_DETACH] = action_detach,
	[SIM_STOP_DAEMON] = action_stop_daemon,
	[SIM_START_DAEMON] = action_start_daemon,
	[SIM_FREEZE_DAEMON] = action_freeze_daemon,
	[SIM_HANG_DAEMON] = action_freeze_daemon,
	[SIM_THAW_DAEMON] = action_freeze_daemon,
	[SIM_LOSE] = action_lose,
	[SIM_WILD] = action_wild,
	[SIM_THROTTLE] = action_throttle,
	[SIM_GHOST] = action_ghost,
	[SIM_CUT] = action_cut,
	[SIM_HEAL] = action_heal,
	[SIM_RING_CUT] = action_cut,
	[SIM_RING_HEAL] = action_heal,
	[SIM_ONE_WAY] = action_cut,
	[SIM_REPL_CUT] = action_cut_disks,
	[SIM_REPL_SLOW] = action_slow_disks,
	[SIM_REPL_HEAL] = action_heal,
	[SIM_UNPLUG] = action_unplug,
	[SIM_PLUG] = action_unplug,
	[SIM_UPLINK_CUT] = action_cut_uplink,
	[SIM_UPLINK_HEAL] = action_cut_uplink,
	[SIM_LAN_SPLIT] = action_split_lan,
	[SIM_QDEVICE_CUT] = action_cut_qdevice,
	[SIM_QDEVICE_HEAL] = action_cut_qdevice,
	[SIM_DISK_FAIL] = action_fail_disk,
	[SIM_DISK_REPLACE] = action_replace_disk,
	[SIM_REPLACE_NODE] = action_replace_node,
	[SIM_SLOW_RESYNC] = action_slow_resync,
	[SIM_DRBD_HANG] = action_hang_drbd,
	[SIM_DONT_CARE... SIM_DISCARDS] = action_set_drbd,
	[SIM_FAIL] = action_fail,
	[SIM_BREAK] = action_break_resource,
	[SIM_SICK] = action_make_sick,
	[SIM_MUTE] = action_make_sick,
	[SIM_UNSTICK] = action_unstick,
	[SIM_STOP_BY_HAND] = action_break_resource,
	[SIM_NEEDED] = action_needed,
	[SIM_LDAP] = action_ldap,
	[SIM_FOREIGN] = action_foreign,
	[SIM_ARP_CACHE] = action_arp_cache,
	[SIM_OBSTACLE] = action_obstacle,
	[SIM_BY_HAND] = action_by_hand,
	[SIM_INSTALL] = action_install,
	[SIM_LEFTOVER] = action_leftover,
	[SIM_FENCE_FAILS] = action_fence_fails,
	[SIM_FENCE_BLIND] = action_fence_blind,
	[SIM_FENCE_LOCKED] = action_fence_locked,
	[SIM_FENCE_SLOW] = action_fence_slow,
	[SIM_AGENT_SLOW] = action_agent_slow,
	[SIM_BOARD] = action_board,
	[SIM_RESET_FAILS] = action_reset_fails,
	[SIM_NO_RTC] = action_no_rtc,
	[SIM_SOFT_WATCHDOG] = action_soft_watchdog,
	[SIM_GUEST] = action_guest,
	[SIM_STORE_FAILS] = action_store_fails,
	[SIM_STORE_HANGS] = action_store_fails,
	[SIM_STORE_LOST] = action_change_store,
	[SIM_STORE_STALE] = action_change_store,
	[SIM_STORE_WILD] = action_change_store,
	[SIM_CONFIG] = action_config,
	[SIM_START... SIM_RECOVER] = operator_command,
	[SIM_DISCARD] = action_discard,
};

bool sim_act(struct sim *sim, const struct sim_action *action)
{
	char text[160];

	sim_action_text(sim, action, text, sizeof(text));
	story(sim, CORE_NONE, "%s", text);
	if (!acts[action->verb](sim, action)) {
		story(sim, CORE_NONE, "(not possible in this state: skipped)");
		return false;
	}
	if (acts[action->verb] == operator_command)
		sim->numbers.commands++;
	else
		sim->numbers.faults++;
	if (sim->coverage)
		sim->coverage->verbs[action->verb]++;
	verify(sim);
	return true;
}
