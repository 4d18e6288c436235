# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr backup` and `zcsmgr rehearse`. run.py has what they share."""
