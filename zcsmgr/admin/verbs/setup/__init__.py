# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup`: from two machines to a tested pair."""
