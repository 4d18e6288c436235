# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters and clients for the stand-ins for Zimbra in tests/zimbra."""
