# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup --adopt`: an existing Zimbra server becomes the first node."""
