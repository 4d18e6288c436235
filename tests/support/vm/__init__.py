# SPDX-License-Identifier: GPL-2.0-or-later
"""Clusters of virtual machines with real kernels and DRBD."""
