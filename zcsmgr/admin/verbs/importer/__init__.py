# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import`: converts Pacemaker's CIB to zcsmgr.conf."""
