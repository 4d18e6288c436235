# SPDX-License-Identifier: GPL-2.0-or-later
"""Hosts, networks and disks for the tests of single resource drivers."""
