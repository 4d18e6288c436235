# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr backup` and `zcsmgr rehearse` share: the LVM snapshot, its timers and its records."""
