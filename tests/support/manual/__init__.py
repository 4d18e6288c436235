# SPDX-License-Identifier: GPL-2.0-or-later
"""Reads the manual, so that tests run its commands as printed."""
