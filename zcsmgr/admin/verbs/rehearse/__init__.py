# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr rehearse`: starts Zimbra in a container, on a snapshot of the standby's replica."""
