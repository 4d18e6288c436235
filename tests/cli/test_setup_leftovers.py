# SPDX-License-Identifier: GPL-2.0-or-later
"""What setup does with the leftovers of an installer, a removed logical volume, and an undone setup."""
import subprocess
from unittest import mock

import pytest

from support.setup.example_pairs import example_pair

from base.changes import Changes
from base.host import Host
from base.outcome import Failure, Refusal
from node import disks, filesystems, replica, systemd
from verbs.setup import former_replicas, new_zimbra, steps
from verbs.setup.spec import Pair
from zimbra import zimbra


@pytest.mark.parametrize("history, program", [
    ("INSTALL SESSION START", "install.sh"),
    ("INSTALL SESSION START\nINSTALL SESSION COMPLETE\nCONFIG SESSION START", "libexec/zmsetup.pl")])
def test_an_installation_continues_with_the_program_that_has_not_finished(tmp_path, monkeypatch, history,
                                                                          program):
    (tmp_path / "libexec").mkdir()
    (tmp_path / ".install_history").write_text(history)
    for name in ("install.sh", "libexec/zmsetup.pl"):
        (tmp_path / name).write_text(
            f"#!/bin/sh\necho 'CONFIG SESSION COMPLETE by {name}' >>{tmp_path}/.install_history\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setattr(zimbra, "HOME", str(tmp_path))
    monkeypatch.setattr(zimbra, "known_packages", lambda _: {})  # not those of this machine
    monkeypatch.setattr(disks, "mount_at", lambda *_: mock.Mock(block="147:0"))
    monkeypatch.setattr(disks, "number", lambda *_: "147:0")
    pair = Pair(example_pair(), Host("zcsmgr"), None, None, mock.Mock(**{"console.fd": 2}), {})
    new_zimbra._run_installer(pair, str(tmp_path))
    assert (tmp_path / ".install_history").read_text() == f"{history}CONFIG SESSION COMPLETE by {program}\n"


@pytest.mark.parametrize("code", [0, 3])
@pytest.mark.parametrize("is_standby", [False, True])
def test_an_installer_that_has_not_finished_is_named_with_its_exit_code_and_logs(monkeypatch, is_standby,
                                                                                 code):
    host = mock.Mock(**{"text.return_value": "", "run_attached.return_value": code})
    host.name = "braavos"
    for name in "known_packages", "packages", "_require_no_mail":
        monkeypatch.setattr(zimbra, name, lambda _: {})
    monkeypatch.setattr(zimbra, "_standby_history", lambda _: "")
    monkeypatch.setattr(systemd, "is_wanted", lambda *_: False)
    monkeypatch.setattr(disks, "mount_at", lambda *_: mock.Mock(block="147:0"))
    monkeypatch.setattr(disks, "number", lambda *_: "147:0")
    with pytest.raises(Failure, match=f"on braavos: exit code {code}.*/tmp/install.log.*/tmp/zmsetup"):
        if is_standby:
            zimbra.Standby(mock.Mock(waived=()), mock.Mock(), host, host, "/root/zcs")._install()
        else:
            new_zimbra._run_installer(Pair(example_pair(), host, None, None, mock.Mock(), {}), "/root/zcs")


def test_a_new_volume_with_old_content_names_a_fix_that_keeps_the_answers(tmp_path):
    volume = tmp_path / "volume"
    subprocess.run(["mkfs.ext4", "-q", volume, "8M"], check=True)
    action = replica.require_clean_volume(mock.Mock(), Host("zcsmgr"), str(volume))
    with pytest.raises(Refusal, match="a removed volume left in its place: ext4") as refusal:
        action.apply()
    subprocess.run(str(refusal.value).split("`")[1].split(), check=True)
    action.apply()


def test_a_file_with_cr_line_ends_is_refused_until_it_is_converted(tmp_path):
    (tmp_path / "hosts").write_bytes(b"127.0.0.1 localhost\r192.0.2.1 astapor\r")
    with pytest.raises(Refusal, match="has CR as its line end") as refusal:
        Host("zcsmgr").text(f"{tmp_path}/hosts")
    subprocess.run(["sh", "-c", str(refusal.value).split("`")[1]], check=True)
    assert Host("zcsmgr").text(f"{tmp_path}/hosts") == "127.0.0.1 localhost\n192.0.2.1 astapor\n"


@pytest.mark.parametrize("service", ["mail", "postgresql", "nfs"])
@pytest.mark.parametrize("marks", [[], [former_replicas.FILLED]])
def test_the_former_replica_of_an_example_is_not_filled_again(service, marks):
    changes, host = Changes(None, mock.Mock(has=marks.__contains__), None), Host("zcsmgr")
    step = steps._prepare_example(Pair(example_pair(service=service), host, host, None, changes, {}))
    assert any(filesystems.STAGING in action.text for action in step.actions) == (not marks)
