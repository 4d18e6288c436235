# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr copy-config --apply` with every generated mistake in the shipped zcsmgr.conf and corosync.conf.
tests/vm/test_apply.py has the resource file. `-k sample` plays a fixed sample."""

import gzip
import os
import re

import pytest

from support.lab import applying, mistakes, qnetd, shipped
from support.lab.applying import COROSYNC, ZCSMGR
from support.lab.cluster import PACKAGES, Cluster, write
from support.lab.stage import audited

LAB = shipped.RECOMMENDED
PASSWORD = "change-me"
# What the lab has in place of the examples' addresses, fence devices and Zimbra.
IN_THE_LAB = {
    ZCSMGR: [("fence_ipmilan", "fence_lab"), (' username = "zcsmgr";', ""), (" lanplus = true;", ""),
             ('"192.168.20.1";', '"/run/bmc"; plug = "astapor";'),
             ('"192.168.20.2";', '"/run/bmc"; plug = "braavos";'),
             ("# check_interval", 'checks = [ "smtp" ];\n        # check_interval')],
    COROSYNC: [("172.17.18.19", "10.77.1."), ("192.168.10.", "10.77.2."), ("172.17.18.9", qnetd.ADDRESS)]}
SAMPLE = {ZCSMGR: ["checks-wrong", "password-wrong", "fstype-wrong", "stall_grace-wrong1"],
          COROSYNC: ["crypto_cipher-wrong", "exec_holder-wrong", "tls-wrong", "mode-wrong"]}


def example(path, bmc="/run/bmc"):
    text = (shipped.CONF / os.path.basename(path)).read_text(encoding="utf-8")
    for old, new in IN_THE_LAB[path]:
        assert old in text
        text = text.replace(old, new.replace("/run/bmc", bmc))
    return text


class Examples(Cluster):
    def zcsmgr_conf(self):
        write(self.path("bmc.sock.password"), PASSWORD)
        return example(ZCSMGR, self.path("bmc.sock"))

    def corosync_conf(self):
        return example(COROSYNC)


@pytest.fixture(scope="module")
def kind():
    return Examples


@pytest.fixture(name="judges", scope="module")
def _judges(built, request):
    for node in built.nodes:
        built.exec(node, "chmod", "600", ZCSMGR)
    applying.wait_healthy(built)
    judges = {path: mistakes.Judge(built, path, lambda: applying.run(built, 1, "--yes --json"),
                                   applying.wait_healthy) for path in IN_THE_LAB}
    yield judges
    for judge in judges.values():
        judge.report(request)


def cases():
    for path in IN_THE_LAB:
        unsampled = list(SAMPLE[path])
        for mistake in mistakes.generate(example(path)):
            what = mistake.name.partition("-")[2]
            sample = "-sample" if what in unsampled else ""
            unsampled = [one for one in unsampled if one != what]
            yield pytest.param(path, mistake.name, id=f"{os.path.basename(path)}-{mistake.name}{sample}")
        assert not unsampled


@pytest.mark.parametrize("path, name", cases())
def test_a_mistake_is_refused_undone_or_harmless(built, judges, path, name):
    text = built.zcsmgr_conf() if path == ZCSMGR else built.corosync_conf()
    mistake = next(one for one in mistakes.generate(text) if one.name == name)
    with audited(built):
        judges[path].play(mistake)


def test_every_key_of_the_corosync_manual_is_known():
    from verbs.copy_config.corosync_keys import KEYS
    known = {key.rpartition(".")[2] for key in KEYS} | {"linknumber", "ringX_addr"}
    with gzip.open(f"{PACKAGES}/corosync/usr/share/man/man5/corosync.conf.5.gz", "rt") as manual:
        documented = set(re.findall(r"^\.TP\n([a-z]\w+)(?: \(.*\))?$", manual.read(), re.M))
    assert len(documented) > 60 and documented <= known
