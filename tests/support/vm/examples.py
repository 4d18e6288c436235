# SPDX-License-Identifier: GPL-2.0-or-later
"""The examples of conf/ on the tests' machines, prepared by the commands of docs/examples.md. They run
side by side, so each has a disk and an address of its own; all else is as it is shipped.

As a program it prints the commands for both nodes. tests/vm/image gives them, since emulated machines
would take minutes."""

import re

from support.paths import SOURCE

DISK_MB = 200
PATIENCE_S = 900  # a busy host makes emulated machines slow


class Example:
    def __init__(self, number, name, title, directory):
        self.number, self.name, self.title, self.directory = number, name, title, directory
        self.address = f"172.17.18.{195 + number}"
        self.device = f"/dev/drbd{number}"

    def adapted(self, text):
        return text.replace("/dev/drbd0", self.device).replace("172.17.18.190", self.address)

    def service(self):
        """Its group in the list of services."""
        text = (SOURCE / "conf" / f"zcsmgr-{self.name}.conf").read_text()
        # What starts a unit takes many times as long in emulation.
        text = re.sub(r" start_timeout = \d+;", "", text)
        text = text.replace('type = "systemd";', 'type = "systemd"; start_timeout = 400;')
        return self.adapted(re.search(r"^services = \(\n(.*?)^\);$", text, re.M | re.S)[1])

    def commands(self, where):
        """Those of the page for "both nodes" or for "one node". What apt installs is in the machines."""
        page = (SOURCE / "docs" / "examples.md").read_text()
        section = page.split(f"\n## {self.title}\n")[1].split("\n## ")[0]
        block = re.search(rf"^On {where}:\n\n((?:    .*\n)+)", section, re.M)[1]
        return self.adapted(re.sub(r"^    (apt .*\n)?", "", block, flags=re.M))

    def resource(self, lab):
        text = lab.drbd_res().replace("optzimbra", self.name)
        return (text.replace("/dev/drbd0 minor 0", f"{self.device} minor {self.number}")
                .replace("/dev/mapper/optdisk", self.disk).replace(":7788", f":{7788 + self.number}"))

    @property
    def disk(self):
        return f"/dev/loop{self.number}"


EXAMPLES = [Example(1, "mail", "Postfix and Dovecot", "/srv/mail"),
            Example(2, "postgresql", "PostgreSQL", "/var/lib/postgresql"),
            Example(3, "nfs", "NFS", "/srv/nfs")]


def configuration(lab, chosen):
    """Their services in one file, with the power switches of these machines. Emulated fence agents take
    seconds, and `zcsmgr check` would ask for a longer delay."""
    fencing = lab.zcsmgr_conf().partition("fencing = (")
    return ("services = (\n" + ",\n".join(one.service() for one in chosen) + ");\n" +
            "".join(fencing[1:]) + "fencing_delay = 60;\ncontinue_alone_after = 120;\n")


def prepare(lab):
    """As an administrator would, by step 4 of docs/manual-setup.md, and by the page of the examples. The
    clients' host is the router, and says at once that there is no outside."""
    lab.client("sysctl", "-q", "net.ipv4.ip_forward=1")
    for node in lab.nodes:
        for one in EXAMPLES:
            lab.put(node, f"/etc/drbd.d/{one.name}.res", one.resource(lab))
        lab.exec(node, "bash", "-ec", "modprobe loop; ip route add default via 172.17.18.10\n" + "".join(f"""
            truncate -s {DISK_MB}M /var/lib/{one.name}.disk; losetup {one.disk} /var/lib/{one.name}.disk
            mkdir -p {one.directory}; drbdadm create-md --force {one.name}; drbdadm up {one.name}
            """ for one in EXAMPLES), timeout=PATIENCE_S)
    lab.exec(1, "bash", "-ec", "".join(f"""
        drbdadm wait-connect {one.name}
        drbdadm new-current-uuid --clear-bitmap {one.name}/0
        drbdadm primary {one.name}; mkfs.ext4 -q {one.device}; drbdadm secondary {one.name}
        {one.commands("one node")}""" for one in EXAMPLES), timeout=PATIENCE_S)


def configure(lab, text):
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/zcsmgr.conf", text)
    lab.zcsmgr(1, "reload")


def clean_up(lab):
    """Other tests find these machines as they were."""
    for one in EXAMPLES:
        lab.zcsmgr(1, "stop", one.name)
    configure(lab, lab.zcsmgr_conf())
    for node in lab.nodes:
        for one in EXAMPLES:
            lab.exec(node, "sh", "-c", f"drbdadm down {one.name}; rm /etc/drbd.d/{one.name}.res")


if __name__ == "__main__":  # nothing runs there that could be stopped
    print("\n".join(one.commands("both nodes") for one in EXAMPLES).replace("disable --now", "disable"))
