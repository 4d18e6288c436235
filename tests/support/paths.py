# SPDX-License-Identifier: GPL-2.0-or-later
"""The folders of the source tree and of the build."""

import os
import pathlib

TESTS = pathlib.Path(__file__).resolve().parents[1]
SOURCE = TESTS.parent
BUILD = pathlib.Path(os.environ.get("ZCSMGR_BUILD", SOURCE / "build")).absolute()
PACKAGES = SOURCE / "build-packages"  # unpacked by tests/install
PROGRAMS = TESTS / "lab" / "programs"
