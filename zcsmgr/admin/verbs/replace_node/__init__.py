# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr replace-node`: a new machine or a new disk for the standby."""
