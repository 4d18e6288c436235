# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters in network namespaces, their faults, and their fixtures."""
