/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * All cases in which the simulator does not hold zcsmgr to a promise: SIM_EXCUSE(ID, name).
 * docs/dev/exceptions.md has the conditions of each, and docs/promises.md must describe each to
 * users. No include guard: see simulator.h.
 */
/* safety */
SIM_EXCUSE(REPLACED_GUEST, "replaced-guest")
SIM_EXCUSE(REFUSED_PROMOTION, "refused-promotion")
SIM_EXCUSE(STARTED_BY_HAND, "started-by-hand")
SIM_EXCUSE(FALSE_CONFIRMATION, "false-confirmation")
SIM_EXCUSE(UNFINISHED_RELEASE, "unfinished-release")
/* an operator is needed */
SIM_EXCUSE(NO_NODE, "no-node")
SIM_EXCUSE(NO_PROOF, "no-proof")
SIM_EXCUSE(WATCHDOG_DISARMED, "watchdog-disarmed")
SIM_EXCUSE(HUNG_STANDBY, "hung-standby")
SIM_EXCUSE(FROZEN_SHUTDOWN, "frozen-shutdown")
SIM_EXCUSE(WAIT_FOR_ALL, "wait-for-all")
SIM_EXCUSE(NO_COMPLETE_REPLICA, "no-complete-replica")
SIM_EXCUSE(SURVIVOR_REBOOTED, "survivor-rebooted")
SIM_EXCUSE(SURVIVOR_RESTARTED, "survivor-restarted")
SIM_EXCUSE(SURVIVOR_PAUSED, "survivor-paused")
SIM_EXCUSE(LATE_PROOF, "late-proof")
SIM_EXCUSE(STATE_LOST, "state-lost")
SIM_EXCUSE(SPLIT_BRAIN, "split-brain")
SIM_EXCUSE(LEFT_OFF, "left-off")
/* two nodes have powered each other off */
SIM_EXCUSE(BOTH_OFF_SPLIT_LAN, "both-off-split-network")
SIM_EXCUSE(BOTH_OFF_SLOW_DEVICE, "both-off-slow-device")
SIM_EXCUSE(BOTH_OFF_CUT_OFF, "both-off-cut-off")
SIM_EXCUSE(BOTH_OFF_VOTE_MOVED, "both-off-vote-moved")
SIM_EXCUSE(BOTH_OFF_PAUSED, "both-off-paused")
SIM_EXCUSE(BOTH_OFF_OPERATOR, "both-off-operator")
SIM_EXCUSE(BOTH_OFF_UPGRADE, "both-off-upgrade")
