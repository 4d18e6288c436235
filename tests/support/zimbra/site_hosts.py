# SPDX-License-Identifier: GPL-2.0-or-later
"""The hosts of tests/acceptance with the full stand-in for Zimbra. The first is a mailbox server,
installed from the packages of tests/zimbra. The third has the master LDAP, the MTA and the proxy."""

import os
import pathlib
import re
import shutil

from support.lab.cluster import FULL_ZIMBRA, PACKAGES, SOURCE, read, require_programs, run, write
from support.lab.systemd_cluster import INSTALL_S
from support.lab.watched import VIP
from support.setup.bare_hosts import FIRST, THIRD, BareHosts
from support.zimbra import ldap_config
from support.zimbra.description import POSTDROP_ID, POSTFIX_ID, SERVER_NAME, ZIMBRA_ID
from support.zimbra.other_servers import MAILBOX_ROLES
from support.zimbra.release import Publisher
from support.zimbra.zimbra_cluster import PROFILES

HOME = "/opt/zimbra"
EDGE = BareHosts.THIRD_NAMES.split()[0]
EDGE_URL, OWN_URL = (f"ldap://{name}:389" for name in (EDGE, SERVER_NAME))
SERVERS = ("zimbra-servers", "postfix", "postfix-ldap")
SUDOERS = "Defaults !fqdn\nzimbra ALL = NOPASSWD: /opt/zimbra/libexec/, /opt/zimbra/common/sbin/\n"
ADD_ZIMBRA = (f"groupadd -g {ZIMBRA_ID} zimbra\n"
              f"useradd -M -u {ZIMBRA_ID} -g zimbra -d {HOME} -s /bin/bash zimbra")
# The work of zmsetup.pl, after an installation or an upgrade.
CONFIGURE = f"""#!/bin/bash
set -e
grep -qs '<key ' {HOME}/conf/localconfig.xml || tar -C {HOME} --numeric-owner -xf {HOME}/libexec/content.tgz
[ "$(hostname --fqdn)" = {SERVER_NAME} ]
crontab -u zimbra - <{HOME}/conf/crontab
sed -i 's/USER GROUP/root adm/' /etc/logrotate.d/zimbra
su - zimbra -c 'zmcontrol start' </dev/null >/tmp/zmsetup.log 2>&1
"""
# Zimbra's scripts trust a pid file from before a power cut. On the pair, zcsmgr removes those.
WITHOUT_PID_FILES = f"[Service]\nExecStartPre=/usr/bin/find {HOME}/log {HOME}/data -name *.pid -delete"
LDAP_TOOLS = {"zmslapcat": 'slapcat -F ~/data/ldap/config -b "" -l "$1/ldap.bak"',
              "zmslapadd": 'slapadd -w -q -F ~/data/ldap/config -b "" -l "$1"'}


def _edit(path: pathlib.Path, pattern: str, replacement: str) -> None:
    text, count = re.subn(pattern, replacement, path.read_text())
    assert count, f"{path} lacks {pattern}"
    path.write_text(text)


def _directory(roles: dict[str, tuple[str, ...]]) -> str:
    """The stand-in's LDIF, with these servers in place of its single one. The hosts have no name server."""
    entries = read(f"{FULL_ZIMBRA}/conf/server.ldif").replace("Lookup: dns", "Lookup: native").split("\n\n")
    single = next(entry for entry in entries if "{SERVER_NAME}" in entry)
    entries.remove(single)
    for name, own in roles.items():
        entry = re.sub(rf"zimbraServiceEnabled: (?!({'|'.join(own)})\n).*\n", "", single)
        entries.append(entry.replace("{SERVER_NAME}", name))
    return "\n\n".join(entries) + "\n"


class SiteHosts(BareHosts):
    DEBIAN_PACKAGES = ("cron",)
    ROLES = MAILBOX_ROLES

    def boot_script(self, host: int) -> str:
        """Zimbra gives slapd and nginx a capability instead."""
        return (super().boot_script(host) + "echo 0 >/proc/sys/net/ipv4/ip_unprivileged_port_start\n"
                "systemd-tmpfiles --create slapd.conf\n")

    def _write_node(self, node: int) -> None:
        require_programs(*SERVERS)
        super()._write_node(node)
        run(["cp", "-a", *(f"{PACKAGES}/{name}/usr" for name in SERVERS), self.node_path(node, "upper")])
        self.root_path(node, "/usr/bin/sudo").chmod(0o4755)
        os.chmod(self.node_path(node), 0o700)  # keeps this machine's users away from it
        self.root_path(node, "/usr/bin/nc").unlink(missing_ok=True)
        self.root_path(node, "/usr/bin/nc").symlink_to("nc.openbsd")
        shutil.copy(f"{PACKAGES}/zimbra-servers/etc/pam.d/sudo", self.root_path(node, "/etc/pam.d/sudo"))
        write(self.root_path(node, "/etc/sudoers"), SUDOERS, 0o440)
        write(self.root_path(node, "/etc/tmpfiles.d/slapd.conf"), "d /run/slapd 0777\n")
        write(self.root_path(node, "/var/knobs/events"), "", 0o666)
        write(self.root_path(node, "/var/knobs/profile"),
              "".join(f"{key} {value}\n" for key, value in PROFILES["quick"].items()))

    def _new_tree(self, name: str) -> pathlib.Path:
        tree = pathlib.Path(self.path(name))
        tree.mkdir()
        run([f"{FULL_ZIMBRA}/mkfs_content", str(tree), PACKAGES])
        return tree

    def _edge_server(self) -> pathlib.Path:
        """A single server under another name, whose Postfix and nginx lead to the mailbox server."""
        tree = self._new_tree("third")
        for file in (*tree.glob("conf/**/*"), tree / "lab/description"):
            if file.is_file() and not file.is_symlink():
                file.write_text(file.read_text().replace(SERVER_NAME, EDGE))
        _edit(tree / "conf/zmconfigd/postfix.cf", f"lmtp:inet:{EDGE}", f"lmtp:inet:{SERVER_NAME}")
        _edit(tree / "conf/zmconfigd/postfix.cf", "content_filter = .*\n", "")
        _edit(tree / "conf/nginx/templates/nginx.conf.main.template", "%%address%%", VIP)
        run(["lab/certify", "1825", "slapd", "nginx", "smtpd"], cwd=tree)
        write(tree / "lab/server.ldif", _directory({SERVER_NAME: self.ROLES, EDGE: ("ldap", "mta", "proxy")}))
        return tree

    def _install_third(self, tree: pathlib.Path) -> None:
        self.shell(THIRD, f"""
            {ADD_ZIMBRA}
            groupadd -g {POSTFIX_ID} postfix; groupadd -g {POSTDROP_ID} postdrop
            useradd -M -u {POSTFIX_ID} -g postfix postfix; usermod -aG postfix zimbra
            cp -a {tree} {HOME}; ln -s {HOME}/common/conf /etc/postfix
            mkdir /etc/systemd/system/zimbra.service.d
            echo '{WITHOUT_PID_FILES}' >/etc/systemd/system/zimbra.service.d/pid-files.conf
            install {SOURCE}/tests/zimbra/installer/zimbra.init /etc/init.d/zimbra
            update-rc.d zimbra defaults
            systemctl start zimbra""")

    def _mailbox_server(self) -> pathlib.Path:
        """The files that the stand-in's setup unpacks."""
        tree = self._new_tree("mailbox")
        run([f"{FULL_ZIMBRA}/make_mailbox_only", str(tree), self.path("third/conf/ca"), EDGE_URL, EDGE_URL])
        return tree

    def _install_first(self, tree: pathlib.Path) -> None:
        archive = pathlib.Path(self.path("content.tgz"))
        for tool in ("zmfixperms", "zmsyslogsetup"):
            write(tree / "libexec" / tool, "#!/bin/sh\n", 0o755)
        run(["tar", "--numeric-owner", "--exclude=./.install_history", "-czf", str(archive), "."], cwd=tree)
        publisher = Publisher(self.path("repository"), CONFIGURE, {f"{HOME}/libexec/content.tgz": archive},
                              seen_as=self.path("offered"), roles=("zimbra-core", "zimbra-store"))
        for make in (lambda: publisher.release(self.releases[0]), publisher.patch,
                     lambda: publisher.release(self.releases[1])):
            shutil.copytree(publisher.repository, self.path(f"repository-{make()}"))
        self.offer(1)
        self.shell(FIRST, f"{ADD_ZIMBRA}; cd {self.releases[0]}; ./install.sh <<<'{publisher.answers()}'",
                   INSTALL_S)

    def install_zimbra(self) -> None:
        self._install_third(self._edge_server())
        self._install_first(self._mailbox_server())

    def offer(self, number: int) -> None:
        """Zimbra's repository then has the first release (1), a patch (2), or the next release (3)."""
        shutil.copytree(self.path(f"repository-{number}"), self.path("offered"), dirs_exist_ok=True)


class MasterHosts(SiteHosts):
    """The mailbox server is also the only LDAP master, and the third host has a replica."""
    ROLES = ("ldap", *MAILBOX_ROLES)

    @staticmethod
    def _replicate(tree: pathlib.Path, is_master: bool) -> None:
        write(tree / "lab/config.ldif", ldap_config.config(HOME, is_master, None if is_master else OWN_URL))
        _edit(tree / "common/libexec/slapd", "-n 2", "-w -b ''")  # A master's second is the access log.
        urls = OWN_URL if is_master else f"{EDGE_URL} {OWN_URL}"
        settings = {"ldap_url": urls, "ldap_master_url": OWN_URL, "ldap_is_master": str(is_master).lower()}
        for key, value in settings.items():
            _edit(tree / "conf/localconfig.xml", rf'("{key}">\s*<value>)[^<]*', rf"\g<1>{value}")
        for name, command in LDAP_TOOLS.items():
            write(tree / "libexec" / name, f"#!/bin/sh\nexec /usr/sbin/{command}\n", 0o755)

    def install_zimbra(self) -> None:
        edge, mailbox = self._edge_server(), self._mailbox_server()
        run(["cp", "-a", "--parents", "common/libexec/slapd", "data/ldap", "lab/server.ldif", str(mailbox)],
            cwd=edge)
        run(["sh", "-ec", "lab/certify 1825 slapd; mkdir -p data/ldap/accesslog/db\n"
             "chown -R --reference=conf conf/slapd.* data/ldap"], cwd=mailbox)
        write(edge / "lab/server.ldif", "")
        self._replicate(mailbox, is_master=True)
        self._replicate(edge, is_master=False)
        self._install_first(mailbox)
        # slapd 2.5.13 refuses a replica while its access log is empty.
        self.shell(FIRST, "su - zimbra -c 'zmprov ca carol@got.com secret'")
        self._install_third(edge)
