# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr verify`: compares the replicas with DRBD's online verification, and repairs them."""
