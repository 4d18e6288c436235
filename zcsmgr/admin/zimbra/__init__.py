# SPDX-License-Identifier: GPL-2.0-or-later
"""Zimbra on one node: its users, installer, packages and settings."""
