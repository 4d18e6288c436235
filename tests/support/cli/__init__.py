# SPDX-License-Identifier: GPL-2.0-or-later
"""The zcsmgr command against a mock daemon, and its sample data."""
