# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import` follows the daemon's rules: it asks for them, or has a limit that is compared here."""
import re
import shutil
import subprocess

import pytest

from support.cli.cibs import cib, primitive
from support.cli.command import BUILD
from support.cli.conversions import FAILED, REFUSED, UNIT, WIKI, convert, import_text, options  # noqa: F401
from support.paths import SOURCE

from verbs.importer import limits


@pytest.mark.parametrize("agent, flaw", [("fence_scsi", "disconnects a node from its storage"),
                                         ("fence_kdump", "only waits for a node")])
def test_an_agent_that_the_daemon_never_calls_is_omitted(convert, agent, flaw):
    result = convert(WIKI, fencing=primitive("device", f"stonith:{agent}"),
                     todos=(f"{agent} {flaw}", "no usable fence device"))
    assert "fencing" not in result.conf


@pytest.mark.parametrize("name", ["missing_as_off", "missing-as-off"])
def test_an_option_that_the_daemon_withholds_is_omitted(convert, name):
    result = convert(WIKI, fencing=primitive("device", "stonith:fence_virsh", **{name: 1}),
                     todos=(f"option '{name}' is not imported: it makes a renamed",))
    assert options(result, name) == [("lys", None), ("myr", None)]


@pytest.mark.parametrize("name, value, is_secret", [
    ("psk", "x", True), ("bindpw", "x", True), ("url", "ldap://me:word@host", True),
    ("ping_count", 3, False)])
def test_the_head_asks_for_mode_600_if_the_daemon_does(tmp_path, name, value, is_secret):
    result = import_text(tmp_path, cib(primitive("job", "ocf:local:job", **{name: value})))
    assert f"{name} = " in result.stdout and ("chmod 600" in result.stdout) == is_secret


@pytest.mark.parametrize("helper, code, message", [
    ("echo broken helper; exit 1", FAILED, "broken helper"),
    ("""echo '{"errors": ["no systemd"], "has_secrets": false}'""", REFUSED,
     "rejects the result: no systemd"),
], ids=["fails", "rejects"])
def test_the_helper_program_does_not_accept_the_result(tmp_path, helper, code, message):
    shutil.copy(BUILD / "bin" / "zcsmgr", tmp_path)
    (tmp_path / "setup").symlink_to(SOURCE / "zcsmgr/admin")
    (tmp_path / "zcsmgr-check").write_text(f"#!/bin/sh\n{helper}\n")
    (tmp_path / "zcsmgr-check").chmod(0o755)
    result = subprocess.run([tmp_path / "zcsmgr", "import", "-"], input=cib(UNIT), capture_output=True,
                            text=True, timeout=20, check=False)
    assert result.returncode == code and message in result.stderr and "Traceback" not in result.stderr
    assert ("chmod 600" in result.stdout) == (code == REFUSED)


def test_the_limits_are_those_of_the_daemon():
    header = (SOURCE / "common" / "config" / "config.h").read_text()
    found = {name: int(number) * int(factor or 1)
             for name, number, factor in re.findall(r"CONFIG_(\w+) = (\d+)(?: \* (\d+))?,", header)}
    for name in ("SERVICES NODES RESOURCES ALL_RESOURCES DISKS LEVELS OPTIONS NEEDS OCF_OPTIONS_SIZE "
                 "FILE_SIZE").split():
        assert getattr(limits, name) == found[name], name
    assert "CONFIG_FENCING = 2 * CONFIG_NODES," in header and limits.ENTRIES == 2 * limits.NODES
    assert f"CONFIG_DELAY_MAX_S = {limits.STALL_GRACE_S}," in header
