# SPDX-License-Identifier: GPL-2.0-or-later
"""Generates and judges the cases of the simulator's systematic tests."""
