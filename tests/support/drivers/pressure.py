# SPDX-License-Identifier: GPL-2.0-or-later
"""Memory pressure on one file, by the kernel's own reclaim, and without harm to other tests."""

import contextlib
import os
import subprocess

from support.lab.cgroups import cgroup_root, write_now

V1 = "/sys/fs/cgroup/memory"


@contextlib.contextmanager
def squeezable_copy(source, copy):
    """Yields a function that evicts every page of the copy that is not locked. The page cache is
    charged to the cgroup that wrote it."""
    is_v1 = os.path.exists(f"{V1}/memory.force_empty")
    cgroup = os.path.join(V1 if is_v1 else cgroup_root(), f"zcsmgr-pressure-{os.path.basename(copy)}")
    if not is_v1:
        write_now(os.path.join(cgroup_root(), "cgroup.subtree_control"), "+memory")
    os.mkdir(cgroup)
    try:
        subprocess.run(["sh", "-ec", 'echo 0 >"$1/cgroup.procs"; cp --reflink=never "$2" "$3"; sync "$3"',
                        "sh", cgroup, source, copy], check=True)
        yield lambda: write_now(os.path.join(cgroup, "memory.force_empty" if is_v1 else "memory.high"), "0")
    finally:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(copy)
        os.rmdir(cgroup)
