# SPDX-License-Identifier: GPL-2.0-or-later
"""Facts, checks and actions for one node, by subject."""
