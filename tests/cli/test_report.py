# SPDX-License-Identifier: GPL-2.0-or-later
"""zcsmgr report between two mock hosts."""
import json
import os
import re
import stat
import sys
import tarfile

import pytest

from support.cli import command
from support.cli.two_hosts import Nodes

DONE, REFUSED = 0, 1


@pytest.fixture
def nodes(tmp_path, monkeypatch):
    nodes = Nodes(tmp_path, monkeypatch)
    nodes.fill(nodes.there)
    nodes.environment["PATH"] += ":/usr/bin:/bin:/usr/sbin"
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    return nodes


def report(nodes, *arguments):
    return command.run("report", *arguments, environment=nodes.environment)


def read_archive(path):
    with tarfile.open(path) as archive:
        return {member.name.partition("/")[2]: archive.extractfile(member).read().decode()
                for member in archive if member.isfile()}


def test_the_archive_has_what_both_nodes_tell_and_no_secret(nodes):
    result = report(nodes, "--yes")
    assert result.returncode == DONE, result.stderr
    path, = os.listdir()
    assert f"wrote {path}; review it" in result.stdout
    assert stat.S_IMODE(os.stat(path).st_mode) == 0o600
    files = read_archive(path)
    assert {name.partition("/")[0] for name in files} == {"astapor", "braavos"}
    for node in "astapor", "braavos":
        assert 'ip = "192.0.2.11"' in files[f"{node}/zcsmgr.conf"]
        assert 'password = "..."' in files[f"{node}/zcsmgr.conf"]
        assert "token: 1000" in files[f"{node}/corosync.conf"]
        assert "zcsmgrd is not listening" in files[f"{node}/status.txt"]
        assert "Linux" in files[f"{node}/system.txt"]
    assert "hidden" not in "".join(files.values())
    assert all(f"  {name.partition('/')[2]} " in result.stderr for name in files)


def test_it_says_what_is_in_it_and_writes_nothing_unasked(nodes, terminal):
    result = report(nodes)
    assert result.returncode == REFUSED and "add --yes" in result.stderr
    assert "corosync.conf" in result.stderr and "astapor, braavos (by ssh)" in result.stderr
    shown = terminal("report", environment=nodes.environment)
    shown.expect("[y/N]")
    shown.type("n\n")
    assert shown.end() == REFUSED
    assert os.listdir() == []


def test_without_the_other_node_it_has_this_one(nodes):
    nodes.script("ssh", "#!/bin/sh\necho 'connect: No route to host' >&2\nexit 255\n")
    result = report(nodes, "--yes", "--json")
    answer = json.loads(result.stdout)
    assert result.returncode == DONE and answer["missing"] == ["braavos"]
    assert "No route to host" in result.stderr
    assert {name.partition("/")[0] for name in read_archive(answer["file"])} == {"astapor"}


def test_a_broken_configuration_is_told_without_quoting_it(nodes):
    (nodes.here / "zcsmgr/zcsmgr.conf").write_text('password = "hidden;\n')
    path = json.loads(report(nodes, "--yes", "--json").stdout)["file"]
    text = read_archive(path)["astapor/zcsmgr.conf"]
    assert "zcsmgr.conf:1" in text and "hidden" not in text


# Each place has a marker of its own, so that a failure names the place.
PLANTED = """# the old password was MARKcomment
services = ( { name = "db"; nodes = [ "astapor", "braavos" ]; stack = (
  { type = "drbd"; resource = "optzimbra"; },
  { type = "filesystem"; device = "//nas/mail"; directory = "/srv/a"; fstype = "cifs";
    options = "vers=3.0,username=mail,password=MARKcifs,,MARKcomma,noatime"; },
  { type = "filesystem"; device = "https://dav:MARKdevice@nas/dav"; directory = "/srv/b";
    fstype = "davfs"; options = { astapor = "ro"; braavos = "ro,x-mine=MARKmountnode"; }; },
  { type = "ocf"; agent = "heartbeat:docker"; start_timeout = 300; options = {
      image = "postgres:16"; run_opts = "-p 5432:5432 -e POSTGRES_PASSWORD=MARKinside";
      statusurl = "http://joe:MARKurl@localhost/"; config = "/etc/pg.conf"; code = 48151623;
      password = { astapor = "MARKastapor"; braavos = "MARKbraavos"; };
      phrase = { astapor = "MARKunknown"; braavos = "MARKother"; }; }; } ); } );
fencing = ( { node = "astapor"; agent = "fence_ipmilan"; options = { ip = "192.0.2.11";
  power_wait = 400; ipmitool_path = "/usr/bin/ipmitool -k MARKfence"; }; } );
"""
DUMP = """# MARKdrbdcomment
resource optzimbra {
    on astapor {
        address          ipv4 192.0.2.1:7788;
    }
    net {
        protocol           C;
        shared-secret    MARKshared;
    }
    handlers {
        fence-peer       "/usr/sbin/zcsmgr drbd-fence-peer";
        split-brain      "/usr/bin/curl https://chat.example.org/hooks/MARKhandler";
        out-of-sync      "/usr/local/bin/page MARKargument";
    }
}
"""
LOG = """zcsmgrd[7]: db: start failed: docker run -e POSTGRES_PASSWORD=MARKinside
zcsmgrd[7]: docker start: MARKinside, MARKother, MARKurl, MARKcomma and 48151623 were refused
zcsmgrd[7]: the alert command /x fails; what it was to tell is kept for a day: exit code 1: MARKhook
zcsmgrd[7]: page: MARKargument is unknown, and so is MARKshared
kernel: Command line: ro netroot=iscsi:joe:MARKkernel@192.0.2.9
corosync[5]: Token has not been received in 750 ms
"""


def plant(nodes):
    for etc in nodes.here, nodes.there:
        (etc / "zcsmgr/zcsmgr.conf").write_text(PLANTED)
        with open(etc / "corosync/corosync.conf", "a") as corosync:
            corosync.write("# BMC: admin, MARKcorosync\n")
    nodes.script("drbdadm", f"#!/bin/sh\n[ $1 = dump ] || exit\ncat <<'END'\n{DUMP}END\n")
    nodes.script("journalctl", f"#!/bin/sh\ncat <<'END'\n{LOG}END\n")


def markers(files):
    return {name: found for name, text in files.items()
            if (found := re.findall(r"MARK\w*|48151623", text))}


def test_values_are_hidden_unless_known_to_be_harmless(nodes):
    plant(nodes)
    files = read_archive(json.loads(report(nodes, "--yes", "--json").stdout)["file"])
    assert markers(files) == {}
    for harmless in ('"vers=3.0,username=mail,password=...,...,noatime"', '"//nas/mail"',
                     '"postgres:16"', '"/etc/pg.conf"', "start_timeout = 300", "power_wait = 400"):
        assert harmless in files["braavos/zcsmgr.conf"]
    for harmless in ("ipv4 192.0.2.1:7788;", '"/usr/sbin/zcsmgr drbd-fence-peer";', " C;",
                     '"/usr/bin/curl ...'):
        assert harmless in files["astapor/drbd.conf"]
    assert "ring1_addr: 198.51.100.2" in files["astapor/corosync.conf"]
    for harmless in "Token has not been received in 750 ms", "kept for a day: exit code 1\n":
        assert harmless in files["astapor/log.txt"]
    assert re.search(r" /proc proc r[ow]\S* 0 0\n", files["astapor/system.txt"])


def test_what_an_older_zcsmgr_sends_is_redacted_here(nodes):
    plant(nodes)
    parts = {"zcsmgr.conf": PLANTED, "drbd.conf": DUMP, "log.txt": LOG, "status.json": json.dumps(
        {"config": {"digest": "MARKdigest"}, "port": 48151, "text": "MARKbraavos is wrong"}),
        "history.txt": "braavos  the alert command /x fails; what it was to tell is kept for\n"
                       "    a day (exit code 1: Traceback\n    MARKwrapped)\nbraavos  next\n",
        "system.txt": "dav /srv/b fuse rw,jwt=MARKmounted,relatime 0 0\n"}
    nodes.script("ssh", f"""#!{sys.executable}
import json, sys
for line in sys.stdin:
    part = {parts!r}.get(json.loads(line).get("report"), "")
    print(json.dumps({{"content": part.encode().hex()}}), flush=True)
""")
    files = read_archive(json.loads(report(nodes, "--yes", "--json").stdout)["file"])
    assert markers(files) == {}
    assert json.loads(files["braavos/status.json"])["text"] == "*** is wrong"
    assert "a day (exit code 1\nbraavos  next" in files["braavos/history.txt"]
    assert "rw,jwt=...,relatime 0 0" in files["braavos/system.txt"]
    assert '"//nas/mail"' in files["braavos/zcsmgr.conf"]
