# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr import` of CIBs that pacemaker/make has built with Pacemaker's own tools, and of other
input. The expected output for pacemaker/NAME.xml is in NAME.txt beside it, as written by
`zcsmgr import NAME.xml >NAME.txt 2>&1`."""
import bz2
import gzip
import io
import json
import lzma
import os
import pathlib
import re
import subprocess
import tarfile

import pytest

from support.cli.cibs import assert_is_read, cib, primitive
from support.cli.command import ZCSMGR, run
from support.cli.conversions import DONE, FAILED, NO_DAEMON, REFUSED, TIMEOUT, UNIT, import_text

CLUSTERS = sorted((pathlib.Path(__file__).parent / "pacemaker").glob("*.xml"))
LEVELS = next(path for path in CLUSTERS if path.stem == "levels")
SECRET = "hidden"


# ---- clusters as people have them --------------------------------------------------------------

@pytest.mark.parametrize("path", CLUSTERS, ids=lambda path: path.stem)
def test_what_becomes_of_a_cluster(path):
    result = run("import", path)
    assert result.stdout + result.stderr == path.with_suffix(".txt").read_text()
    assert result.returncode == (REFUSED if "To do (review these" in result.stderr else DONE)


@pytest.mark.parametrize("path", CLUSTERS, ids=lambda path: path.stem)
def test_passwords_are_in_the_configuration_alone(path):
    result = run("import", path)
    assert SECRET not in result.stderr
    assert ("chmod 600" in result.stdout) == (SECRET in result.stdout)
    answer = json.loads(run("import", path, "--json").stdout)
    assert answer["configuration"] == result.stdout
    assert SECRET not in json.dumps(answer["notes"])
    assert any(note["todo"] for note in answer["notes"]) == (result.returncode == REFUSED)


def test_a_constraint_of_the_fence_peer_handler_bans_no_node(tmp_path):
    """crm-fence-peer.sh leaves this constraint until the peer has resynced."""
    answer = import_text(tmp_path, cib(UNIT, """
      <rsc_location rsc="wiki" id="drbd-fence-by-handler-r0-wiki">
        <rule role="Master" score="-INFINITY" id="r">
          <expression attribute="#uname" operation="ne" value="lys" id="e"/></rule></rsc_location>"""))
    assert 'nodes = [ "lys", "myr" ];' in answer.stdout
    assert "drbd-fence-by-handler-r0-wiki: the constraint from DRBD's fence-peer handler" in answer.stderr


def test_an_agent_may_set_the_source(tmp_path):
    answer = import_text(tmp_path, cib(
        '<group id="g">' + primitive("a", "ocf:heartbeat:IPaddr2", ip="10.20.0.1", cidr_netmask=24)
        + primitive("b", "ocf:heartbeat:IPsrcaddr", ipaddress="10.20.0.1") + "</group>"))
    assert 'ip = "10.20.0.1/24"; interface = "eth0"; source = true;' in answer.stdout


@pytest.mark.parametrize("path", CLUSTERS, ids=lambda path: path.stem)
def test_zcsmgr_reads_what_it_gets(tmp_path, path):
    assert_is_read(tmp_path, run("import", path).stdout)


def test_the_thesis_gives_the_example():
    thesis = next(path for path in CLUSTERS if path.stem == "thesis")
    example = (pathlib.Path(__file__).parents[2] / "conf" / "zcsmgr.conf").read_text()
    texts = [re.sub(r"#.*|\s+", "", text) for text in (run("import", thesis).stdout, example)]
    assert texts[0] == re.sub('source=true;|start="parallel";', "", texts[1].partition("fencing=")[0])


# ---- where it comes from -----------------------------------------------------------------------

def test_it_reads_a_pipe_and_a_relative_path(tmp_path):
    expected = run("import", LEVELS).stdout
    with LEVELS.open() as file:
        assert run("import", "-", stdin=file).stdout == expected
    assert run("import", LEVELS.name, cwd=LEVELS.parent).stdout == expected


def archive(mode, *names):
    file = io.BytesIO()
    with tarfile.open(fileobj=file, mode=mode) as tar:
        for name in names:
            tar.add(LEVELS, name)
    return file.getvalue()


def test_an_archive_with_two_cibs_is_unpacked_as_advised(tmp_path):
    advised = import_text(tmp_path, archive("w:bz2", "astapor/cib.xml", "braavos/cib.xml")).stderr.split("`")
    subprocess.run(advised[1].replace("FILE", "cib.xml").split(), cwd=tmp_path, check=True)
    result = run("import", tmp_path / "astapor/cib.xml")
    assert result.stdout + result.stderr == LEVELS.with_suffix(".txt").read_text()


@pytest.mark.parametrize("data", [
    gzip.compress(LEVELS.read_bytes()), bz2.compress(LEVELS.read_bytes()), lzma.compress(LEVELS.read_bytes()),
    archive("w", "backup/cib.xml"), archive("w:bz2", "version.txt", "cib.xml", "corosync.conf"),
    re.search(b"<configuration>.*</configuration>", LEVELS.read_bytes(), re.S).group(),
    LEVELS.read_bytes().replace(b"<status/>", b"<status>" + b"<node_state/>" * 30000 + b"</status>"),
], ids=["gz", "bz2", "xz", "tar", "pcs config backup", "cibadmin -o configuration", "large status"])
def test_it_reads_what_users_have_at_hand(tmp_path, data):
    result = import_text(tmp_path, data)
    assert result.stdout + result.stderr == LEVELS.with_suffix(".txt").read_text()


def test_a_pipe_that_stays_silent_has_a_deadline():
    reader, writer = os.pipe()
    result = run("import", "-", "--timeout", 0.2, stdin=reader)
    os.close(reader)
    os.close(writer)
    assert (result.returncode, result.stdout) == (TIMEOUT, "")
    assert "standard input: timed out waiting for the end of the input" in result.stderr


def fake_cibadmin(folder, script):
    """The environment with a cibadmin that does that."""
    tool = folder / "cibadmin"
    tool.write_text(f"#!/bin/sh\n[ \"$*\" = --query ] || exit 64\n{script}\n")
    tool.chmod(0o755)
    return {"PATH": f"{folder}:{os.environ['PATH']}"}


def test_it_asks_the_running_cluster(tmp_path):
    (tmp_path / "cib").write_text(cib(
        primitive("ip", "ocf:heartbeat:IPaddr2", ip="10.20.9.9")))
    environment = fake_cibadmin(tmp_path, f"echo '<careful>' >&2; cat {tmp_path}/cib")
    (tmp_path / "ip").write_text("#!/bin/sh\necho '2: ens3    inet 10.20.0.1/16 brd 10.20.255.255'\n")
    (tmp_path / "ip").chmod(0o755)
    result = run("import", environment=environment)
    # Like IPaddr2, import finds the interface and the prefix length on this machine.
    assert 'ip = "10.20.9.9/16"; interface = "ens3"' in result.stdout


@pytest.mark.parametrize("script, code, message", [
    ("exit 102", NO_DAEMON, "Pacemaker is not running"),
    (f"echo '<nvpair name=\"passwd\" value=\"{SECRET}\"'; exit 1", NO_DAEMON, "is not running"),
    ("exec sleep 60", TIMEOUT, "Pacemaker is not responding"),
    ("exit 127", FAILED, "cibadmin is not installed"),
])
def test_a_cluster_that_does_not_answer(tmp_path, script, code, message):
    result = run("import", "--timeout", 1, environment=fake_cibadmin(tmp_path, script))
    assert (result.returncode, result.stdout) == (code, "")
    assert message in result.stderr and SECRET not in result.stderr


# ---- what is no configuration ------------------------------------------------------------------

BOMB = "<!DOCTYPE cib [<!ENTITY a 'aaaaaaaaaa'>" + "".join(
    f"<!ENTITY {new} '{10 * f'&{old};'}'>" for old, new in zip("abcdefgh", "bcdefghi")) + "]>"


@pytest.mark.parametrize("text, message", [
    ("", "the input is empty"),
    ("\n \n", "the input is empty"),
    (b"\0" * 1000, "the input is binary"),
    ("node 1: lys\nprimitive wiki systemd:wiki\n", "`crm configure show`"),
    ("Cluster Name: mail\nCorosync Nodes:\n lys myr\n", "`pcs config`"),
    ("services = ( );", "the input is not XML"),
    (LEVELS.read_bytes().decode().encode("utf-16-le"), "UTF-16"),
    (gzip.compress(LEVELS.read_bytes())[:-20], "is damaged"),
    (bz2.compress(LEVELS.read_bytes())[:-20], "is damaged"),
    (archive("w", "cib.xml")[:1000], "is damaged"),
    (gzip.compress(b"<cib>" + b" " * (17 << 20), 1), "larger than 16 MiB"),
    (archive("w", "corosync.conf"), "has 0 files named cib.xml"),
    (archive("w", "lys/cib.xml", "myr/cib.xml"), "has 2 files named cib.xml"),
    ('<cluster name="mail" config_version="3"><rm/></cluster>', "rgmanager cannot be imported"),
    (LEVELS.read_bytes()[:2000], "the XML is truncated"),
    (BOMB + "<cib>&i;</cib>", "DOCTYPE"),
    ("<cib>" * 40 + "</cib>" * 40, "nested deeper than 32"),
    ("<cib>" + "<a/>" * 20000 + "</cib>", "more than 20000 elements"),
    ("<resources/>", "not a complete CIB"),
    ("<cib/>", "not a complete CIB"),
    (cib(""), "no resource that zcsmgr can run"),
    (f"<cib passwd='{SECRET}", "the XML is truncated"),
    (f"<cib passwd='{SECRET}' passwd='{SECRET}'/>", "duplicate attribute"),
    ("<?xml version='1.0' encoding='klingon'?><cib/>", "unknown character encoding"),
    (b"<cib>" + b" " * (16 << 20), "larger than 16 MiB"),
], ids=lambda value: value[:30] if isinstance(value, str) else "bytes")
def test_what_is_something_else_is_refused(tmp_path, text, message):
    result = import_text(tmp_path, text)
    assert (result.returncode, result.stdout) == (FAILED, "")
    assert result.stderr.startswith(f"zcsmgr: {tmp_path}/cib.xml: ")
    assert message in result.stderr and SECRET not in result.stderr


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_other_encodings_are_read_if_they_say_so(tmp_path, encoding):
    result = import_text(tmp_path, LEVELS.read_text().encode(encoding))
    assert result.stdout == run("import", LEVELS).stdout


def test_a_small_file_that_means_far_too_much_ends(tmp_path):
    members = "".join('<resource_ref id="wiki"/>' for _ in range(9000))
    sets = 2 * f'<resource_set id="s" sequential="false">{members}</resource_set>'
    result = import_text(tmp_path, cib(UNIT, f'<rsc_order id="o">{sets}</rsc_order>'), "--timeout", 2)
    assert (result.returncode, result.stdout) == (FAILED, "")
    assert "the CIB is too large to convert" in result.stderr


def test_python_is_missing(tmp_path):
    result = run("import", LEVELS, environment={"PATH": str(tmp_path)})
    assert (result.returncode, result.stdout) == (FAILED, "")
    assert "install the package python3" in result.stderr


def test_the_output_cannot_be_written():
    with open("/dev/full", "w") as full:
        result = subprocess.run([ZCSMGR, "import", LEVELS], stdout=full, stderr=subprocess.PIPE,
                                text=True, check=False)
    assert (result.returncode, result.stderr) == (
        FAILED, "zcsmgr: failed to write the output; the configuration is incomplete\n")


@pytest.mark.parametrize("path, message", [
    ("/nowhere", "No such file"), ("/tmp", "not a regular file or a pipe"), ("/dev/zero", "not a regular")])
def test_no_file(path, message):
    result = run("import", path)
    assert result.returncode == FAILED and message in result.stderr


# ---- small cases -------------------------------------------------------------------------------

def test_what_does_not_fit_into_the_file_is_reported(tmp_path):
    result = import_text(tmp_path, cib(primitive(
        "job", "ocf:heartbeat:anything", binfile="/bin/job", token=f"{SECRET}&#10;{SECRET}",
        long="x" * 300, **{"a.b": "1"})))
    assert 'options = { binfile = "/bin/job"; };' in result.stdout
    for name in "token", "long", "a.b":
        assert f"parameter '{name}' is not imported: it is empty" in " ".join(result.stderr.split())
    assert SECRET not in result.stderr


def test_names_cannot_break_out_of_the_file_or_the_terminal(tmp_path):
    name = '&quot;; x = \\ &#x9b;31m&#10;y'
    result = import_text(tmp_path, cib(
        UNIT.replace('type="wiki"', f'type="{name}"').replace('id="wiki"', f'id="{name}"')
        + primitive("job", "ocf:heartbeat:anything", binfile="&quot;; x = \\")))
    assert r'binfile = "\"; x = \\";' in result.stdout and "unit =" not in result.stdout
    assert "the name is not that of a systemd unit" in " ".join(result.stderr.split())
    assert "\x9b" not in result.stdout + result.stderr


def test_all_disks_of_a_service_are_one_entry_of_its_stack(tmp_path):
    def disk(name, seconds):
        times = f'<operations><op id="{name}-p" name="promote" timeout="{seconds}"/></operations>'
        resource = primitive(name, "ocf:linbit:drbd", drbd_resource=name)
        return f'<master id="{name}_ms">{resource.replace("</primitive>", times + "</primitive>")}</master>'

    def disks(*names):
        masters = "".join(disk(name, seconds) for seconds, name in enumerate(names, 299))
        return import_text(tmp_path, cib(masters + UNIT, "".join(
            f'<rsc_colocation id="{name}" rsc="wiki" with-rsc="{name}_ms" with-rsc-role="Master" '
            'score="INFINITY"/>'
            for name in names)))

    result = disks("one", "two")
    assert '{ type = "drbd"; resource = [ "one", "two" ]; start_timeout = 300; }' in result.stdout
    assert "DRBD" not in result.stderr
    assert_is_read(tmp_path, result.stdout)

    result = disks(*(f"d{number}" for number in range(9)))
    assert '"d7"' in result.stdout and '"d8"' not in result.stdout
    assert "d8: not imported: a service is limited to 8 DRBD resources" in " ".join(result.stderr.split())


def test_orders_in_a_circle_end(tmp_path):
    result = import_text(tmp_path, cib(
        '<group id="g">' + UNIT + primitive("ip", "ocf:heartbeat:IPaddr2", ip="10.20.0.1/24")
        + "</group>", '<rsc_order id="o" first="ip" then="wiki" score="INFINITY"/>'))
    assert result.stdout.index('"address"') < result.stdout.index('"systemd"')
    assert "contradicts another order" in " ".join(result.stderr.split())


def test_references_are_followed(tmp_path):
    one = primitive("one", "ocf:heartbeat:anything", binfile="/bin/one")
    two = one.replace('"one"', '"two"').replace("</instance_attributes>", "").split("<nvpair")[0]
    result = import_text(tmp_path, cib(
        one + two.replace('id="one-i">', 'id-ref="one-i"/>') + "</primitive>"))
    assert result.stdout.count('options = { binfile = "/bin/one"; };') == 2


def test_a_bmc_fences_the_node_that_it_must_not_run_on(tmp_path):
    result = import_text(tmp_path, cib(
        UNIT + primitive("board", "stonith:fence_ipmilan", ip="10.20.0.1", password=SECRET),
        '<rsc_location id="l" rsc="board" node="myr" score="-INFINITY"/>',
        '<nvpair id="a" name="stonith-action" value="off"/>'))
    entry = result.stdout.partition("fencing = (")[2]
    assert 'node = "myr"' in entry and "power_on = false" in entry and 'node = "lys"' not in entry


@pytest.mark.parametrize("version, agent, own, expected", [
    ("2.1.5-a3f44794f94", "fence_vmware_rest", {}, ["true"]),
    ("3.0.0", "fence_vmware_rest", {}, ["true"]),
    ("", "fence_vmware_rest", {}, ["true"]),
    ("2.1.5", "fence_vmware_rest", {"disable_timeout": "false"}, ['"false"']),
    ("2.1.5", "fence_vmware_rest", {"disable-timeout": "0"}, ['"0"']),
    ("1.1.23-1.el7", "fence_vmware_rest", {}, []),
    ("2.1.5", "fence_xvm", {}, []),
    ("2.1.5", "external/ipmi", {}, [])])
def test_agents_keep_the_time_limits_that_they_had(tmp_path, version, agent, own, expected):
    result = import_text(tmp_path, cib(
        UNIT + primitive("device", f"stonith:{agent}", pcmk_host_list="lys", **own),
        properties=f'<nvpair id="v" name="dc-version" value="{version}"/>' if version else ""))
    assert "agent = " in result.stdout.partition("fencing = (")[2]
    assert re.findall(r"disable.timeout = (.*?);", result.stdout) == expected
