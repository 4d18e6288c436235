# SPDX-License-Identifier: GPL-2.0-or-later
"""Debian's LVM, from the unpacked packages."""

import os
from pathlib import Path

from support.lab.cluster import PACKAGES, require_programs


def lvm_command() -> str:
    if "ZCSMGR_LVM" in os.environ:
        return os.environ["ZCSMGR_LVM"]
    require_programs("lvm2", "libdevmapper-event1.02.1")
    packages = Path(PACKAGES)
    (program,) = (packages / "lvm2").glob("**/sbin/lvm")
    (library,) = (packages / "libdevmapper-event1.02.1").glob("**/libdevmapper-event.so.*")
    return f"LD_LIBRARY_PATH={library.parent} {program}"
