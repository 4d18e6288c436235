# SPDX-License-Identifier: GPL-2.0-or-later
"""A power cut ends everything, whatever it waits for."""

import os
import subprocess
import sys

from support.lab import cgroups

SERVES_ITSELF = r"""
import ctypes, os, struct, sys, threading
libc = ctypes.CDLL(None)
device = os.open("/dev/fuse", os.O_RDWR)
options = f"fd={device},rootmode=40000,user_id=0,group_id=0".encode()
assert libc.mount(b"itself", sys.argv[1].encode(), b"fuse", 0, options) == 0
size, operation, unique = struct.unpack_from("<IIQ", os.read(device, 1 << 18))
answer = struct.pack("<IIIIHHII", 7, 31, 65536, 0, 0, 0, 65536, 1).ljust(64, b"\0")
os.write(device, struct.pack("<IiQ", 16 + len(answer), 0, unique) + answer)
threading.Thread(target=os.listdir, args=[sys.argv[1]]).start()
os.read(device, 1 << 18)  # the question, which is never answered
print("it waits", flush=True)
"""


def test_a_process_that_waits_for_itself_ends_with_the_power(tmp_path):
    cgroup = os.path.join(cgroups.cgroup_root(), f"zcsmgr-test-cgroups-{os.getpid()}")
    os.mkdir(cgroup)
    try:
        process = subprocess.Popen(
            ["unshare", "--mount", sys.executable, "-c", SERVES_ITSELF, str(tmp_path)],
            stdout=subprocess.PIPE, text=True,
            preexec_fn=lambda: cgroups.write_now(os.path.join(cgroup, "cgroup.procs"), "0"))
        assert process.stdout.readline() == "it waits\n"
        cgroups.kill_all(cgroup)
        assert process.wait(10) != 0
    finally:
        os.rmdir(cgroup)
