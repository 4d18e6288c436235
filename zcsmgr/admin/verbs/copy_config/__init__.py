# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply`."""
