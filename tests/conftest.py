# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets every test import the package `support`, with pytest's detailed messages for its assertions."""

import importlib

import pytest

pytest.register_assert_rewrite("support")
importlib.import_module("support")
