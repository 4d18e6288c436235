# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup --service` for each example, in the three smaller installations, and `--undo`."""

import pytest

from support.lab.stage import audited
from support.vm.bare import FENCE, bare_machines, qnetd

FILES = ("cd /etc; find hosts corosync drbd.d zcsmgr postfix dovecot postgresql exports* nfs* systemd -type "
         "f -printf '%p %U %m\\n' -exec md5sum {} + | sort")
# The options, a command that stores something on the first node, and one that finds it on the second.
EXAMPLES = {
    "postgresql": ("--manual", "su - postgres -c 'createdb kept'", "su - postgres -c 'psql kept -c SELECT'"),
    "nfs": (f"--qdevice {qnetd.ADDRESS}", "touch /srv/nfs/data/kept",
            "mount -t nfs4 service.got.com:/srv/nfs/data /mnt; ls /mnt/kept; umount /mnt"),
    "mail": (f"--fence astapor={FENCE[1]} --fence braavos={FENCE[2]} --password-file /root/bmc",
             "touch /var/spool/postfix/kept",
             "ls /var/spool/postfix/kept; postconf -n | grep service.got.com")}


@pytest.fixture(scope="module")
def built():
    with bare_machines() as lab:
        lab.make_volume_group(1, 2)
        for node in lab.nodes:  # The image has the manual steps of docs/examples.md.
            lab.shell(node, """
                rmdir /var/lib/postgresql; mv /var/lib/postgresql.old /var/lib/postgresql
                rm -r /etc/systemd/system/{postgresql@,nfs-server}.service.d /etc/dovecot/local.conf
                : >/etc/exports""")
        yield lab


@pytest.mark.parametrize("service", EXAMPLES)
def test_an_example_is_set_up_moves_and_is_undone(built, service):
    options, store, find = EXAMPLES[service]
    before = [built.shell(node, FILES) for node in built.nodes]
    command = (f"zcsmgr setup braavos --service {service} --name service.got.com --address 172.17.18.190/24 "
               f"--link 10.77.2.0/24 --volume-group vg0 --size 200M {options} --yes")
    with audited(built):
        built.type(command).finish()
        built.shell(1, store)
        built.zcsmgr(1, "move", service, "braavos", timeout=600)
        built.shell(2, find)
    built.type("zcsmgr setup braavos --undo --yes").finish()
    assert [built.shell(node, FILES) for node in built.nodes] == before
    for node in built.nodes:
        built.shell(node, "rm -rf /var/lib/postgresql.before-zcsmgr")  # an obstacle to another setup
    assert built.type(f"{command} --dry-run").finish().count("former replica is kept") == 2
