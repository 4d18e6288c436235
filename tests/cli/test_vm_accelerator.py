# SPDX-License-Identifier: GPL-2.0-or-later
"""The choice between KVM and emulation, with a script in place of QEMU: no host has every kind of KVM."""
import importlib
import os
import pathlib

import pytest

TESTS = pathlib.Path(__file__).parents[1]
BOOTS = 'echo "initramfs: user space has started" >"$console"; exec sleep 60'
HANGS = 'echo "Probing EDD" >"$console"; exec sleep 60'


@pytest.fixture
def accelerator(monkeypatch):
    module = importlib.import_module("support.vm.accelerator")
    monkeypatch.setattr(module, "DEVICE", os.devnull)
    monkeypatch.delenv("ZCSMGR_VM_ACCEL", raising=False)
    return module


@pytest.fixture
def qemu(tmp_path, monkeypatch):
    def install(kvm, tcg):
        script = tmp_path / "qemu-system-x86_64"
        script.write_text(f'#!/bin/bash\necho $$ >>{tmp_path}/pids\nlast=${{*: -1}}\nconsole=${{last#*:}}\n'
                          f'case "$*" in *"-accel kvm"*) {kvm} ;; *) {tcg} ;; esac\n')
        script.chmod(0o755)
        return tmp_path / "pids"
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    return install


@pytest.mark.parametrize("kvm, tcg, chosen, message", [
    (BOOTS, HANGS, "kvm", "use KVM"),
    (HANGS, BOOTS, "tcg", "faster in emulation"),
    ("exit 1", HANGS, "tcg", "QEMU has exited")])
def test_kvm_is_used_only_if_it_boots_first(accelerator, qemu, capsys, kvm, tcg, chosen, message):
    pids = qemu(kvm, tcg)
    assert accelerator.choose("images", "") == chosen
    assert message in capsys.readouterr().err
    assert not any(os.path.exists(f"/proc/{pid}") for pid in pids.read_text().split())


def test_the_probe_has_a_deadline(accelerator, qemu, monkeypatch):
    qemu(HANGS, HANGS)
    monkeypatch.setattr(accelerator, "DEADLINE_S", 0.2)
    assert accelerator.choose("images", "") == "tcg"


def test_without_the_device_nothing_is_booted(accelerator, qemu, monkeypatch, tmp_path):
    pids = qemu(BOOTS, HANGS)
    monkeypatch.setattr(accelerator, "DEVICE", str(tmp_path / "kvm"))
    assert accelerator.choose("images", "") == "tcg"
    assert not pids.exists()


def test_the_environment_overrides_the_probe(accelerator, qemu, monkeypatch):
    pids = qemu(HANGS, BOOTS)
    monkeypatch.setenv("ZCSMGR_VM_ACCEL", "kvm")
    assert accelerator.choose("images", "") == "kvm"
    assert not pids.exists()
    monkeypatch.setenv("ZCSMGR_VM_ACCEL", "yes")
    with pytest.raises(accelerator.LabError, match="set it to kvm or tcg"):
        accelerator.choose("images", "")


def test_the_initramfs_prints_the_line_that_the_probe_waits_for(accelerator):
    assert accelerator.USER_SPACE in (TESTS / "vm/initramfs.c").read_bytes()
