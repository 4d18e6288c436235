# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests of the zcsmgr command."""

from support.cli.command import server, terminal  # noqa: F401
