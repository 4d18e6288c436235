# SPDX-License-Identifier: GPL-2.0-or-later
"""Chooses between KVM and emulation for the virtual machines.

A /dev/kvm that opens proves little: under nested virtualization a guest may hang, or run slower than in
emulation. So the machines' kernel is booted both ways at once, and KVM is used if it reaches user space
first. A race needs no threshold that depends on the host's speed or load.

ZCSMGR_VM_ACCEL=kvm or ZCSMGR_VM_ACCEL=tcg skips the probe."""

import contextlib
import os
import subprocess
import sys
import tempfile
import time
from typing import Iterator, Optional

from support.waiting import LabError

DEVICE = "/dev/kvm"
DEADLINE_S = 60.0
USER_SPACE = b"initramfs: user space has started"  # from initramfs.c
CODE_CACHE_MB = 1024  # a boot and a setup fill 256 MiB, and QEMU would then translate everything again
ARGUMENTS = {
    "kvm": ["-accel", "kvm", "-cpu", "host"],
    # Newer models have AVX and byte-wise string instructions, which QEMU emulates slowly.
    "tcg": ["-accel", f"tcg,thread=multi,tb-size={CODE_CACHE_MB}", "-cpu", "Westmere"],
}


class Boot:
    """A kernel that boots without disks or network."""

    def __init__(self, process: "subprocess.Popen[bytes]", console: str) -> None:
        self.process = process
        self.console = console

    def is_in_user_space(self) -> bool:
        with open(self.console, "rb") as file:
            return USER_SPACE in file.read()


@contextlib.contextmanager
def booting(name: str, images: str, kernel_options: str) -> Iterator[Boot]:
    with tempfile.NamedTemporaryFile(prefix="zcsmgr-probe-") as console:
        process = subprocess.Popen(
            ["qemu-system-x86_64", "-nodefaults", "-no-user-config", "-display", "none", "-no-reboot",
             "-machine", "q35,usb=off", *ARGUMENTS[name], "-m", "256",
             "-kernel", os.path.join(images, "vmlinuz"), "-initrd", os.path.join(images, "initrd"),
             "-append", f"console=ttyS0 panic=-1 {kernel_options}", "-serial", f"file:{console.name}"],
            stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            yield Boot(process, console.name)
        finally:
            process.kill()
            process.wait()


def objection_to_kvm(images: str, kernel_options: str) -> Optional[str]:
    """Why KVM should not be used; None if it works."""
    if not os.access(DEVICE, os.R_OK | os.W_OK):
        return f"{DEVICE} is missing or not accessible"
    end = time.monotonic() + DEADLINE_S
    with booting("kvm", images, kernel_options) as kvm, booting("tcg", images, kernel_options) as emulated:
        while not kvm.is_in_user_space():
            if kvm.process.poll() is not None:
                return "QEMU has exited before the kernel reached user space under KVM"
            if emulated.is_in_user_space():
                return "the kernel boots faster in emulation than under KVM"
            if time.monotonic() > end:
                return f"the kernel has not reached user space under KVM within {DEADLINE_S:.0f} s"
            time.sleep(0.05)
    return None


def choose(images: str, kernel_options: str) -> str:
    """Returns a key of ARGUMENTS. `images` is the directory that tests/vm/image has filled."""
    forced = os.environ.get("ZCSMGR_VM_ACCEL")
    if forced:
        if forced not in ARGUMENTS:
            raise LabError(f"ZCSMGR_VM_ACCEL is '{forced}'; set it to kvm or tcg, or unset it")
        return forced
    objection = objection_to_kvm(images, kernel_options)
    print(f"The machines are emulated: {objection}." if objection else "The machines use KVM.",
          file=sys.stderr)
    return "tcg" if objection else "kvm"
