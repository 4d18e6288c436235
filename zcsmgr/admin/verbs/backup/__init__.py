# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup`: runs a backup command on a snapshot of the standby's replica."""
