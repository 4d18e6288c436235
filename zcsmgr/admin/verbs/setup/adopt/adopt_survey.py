# SPDX-License-Identifier: GPL-2.0-or-later
"""--adopt: looks at the running server, and chooses the way. Nothing is ever shrunk.

  /opt/zimbra is                       way
  a file system with room behind it    in place; DRBD's metadata goes behind the file system
  ... on a logical volume              the same, after the volume was extended
  ... on a disk that cannot grow       in place; the metadata goes to --meta-disk
  a directory of another file system   by copy to a new disk, which is then adopted in place"""
import argparse
import re
import tempfile
from typing import List

from base import conf
from base.host import LONG_S, Host
from base.outcome import Refusal
from base.units import MIB, format_size
from node import cluster, disks, drbd, filesystems, lvm, network, network_manager, processes, replica, system
from verbs.setup import files
from verbs.setup.adopt import mail_copy, plain_server
from verbs.setup.adopt.cutover import HANDED_OVER, is_still_serving
from verbs.setup.spec import BY_COPY, IN_PLACE, OLD_SUFFIX, Pair
from zimbra import roles, zimbra_needs
from zimbra.zimbra import HOME, data_findings

CHECKED_PORTS = {"smtp": {25}, "lmtp": {7025}, "imap": {143, 7143}, "ldap": {389}, "mysql": {7306},
                 "https": {443, 8443}}
ROLE_CHECKS = {"mta": {"smtp"}, "ldap": {"ldap"}, "proxy": {"imap", "https"},
               "mailbox": {"lmtp", "imap", "mysql", "https"}}
BOOT_OPTIONS = re.compile(r"defaults|(no)?auto|nofail|_netdev|x-.*|comment=.*")
SHELLS = ("bash", "sh", "dash", "zsh", "fish", "less", "tail", "vi", "vim", "nano")
COPY_HEADROOM = 1.2  # for ext4's own structures, and for mail that arrives meanwhile


def _detect_in_place(pair: Pair, options: argparse.Namespace, mount: disks.Mount) -> None:
    spec, here, node = pair.spec, pair.here, pair.spec.nodes[0]
    row = plain_server.fstab_row(here)
    if mount.fstype not in filesystems.KINDS or mount.root != "/" or not disks.number(here, mount.source):
        raise Refusal(f"{HOME} must be a whole ext4 or XFS file system, or a plain directory")
    if mount.source.startswith("/dev/drbd") or disks.has_metadata(here, mount.source):
        raise Refusal(f"{mount.source} already belongs to DRBD. Follow manual-setup.md in the manual instead")
    if not row:
        raise Refusal(f"{HOME} is not in /etc/fstab, so setup cannot keep it from being mounted at boot. "
                      "List it there, and remove what mounts it now")
    if here.name in dict(options.disk):
        raise Refusal(f"the mail stays on {mount.source}. Give --disk only for {pair.peer.name}")
    node.disk, spec.fstype = disks.stable_path(here, mount.source), mount.fstype
    node.meta_disk = disks.stable_path(here, options.meta_disk) if options.meta_disk else ""
    spec.uuid = next((one.uuid for one in disks.signatures(here, node.disk) if one.uuid), "")
    spec.data_size = filesystems.size(here, node.disk, spec.fstype)
    spec.mount_options = ",".join(one
                                  for one in "".join(row[3:4]).split(",") if not BOOT_OPTIONS.fullmatch(one))
    if not filesystems.has_journal(here, node.disk, spec.fstype):
        raise Refusal(f"{HOME} has no journal, so a failover could corrupt it. Run `tune2fs -O has_journal "
                      f"{node.disk}` while it is unmounted")


def _detect_by_copy(pair: Pair, options: argparse.Namespace) -> None:
    here = pair.here
    system.check_programs(pair.review, here, {"rsync": "rsync"})
    if options.meta_disk:
        raise Refusal(f"{HOME} is copied to a new disk, which has room for the metadata. Remove --meta-disk")
    if plain_server.fstab_row(here):
        raise Refusal(f"{HOME} is in /etc/fstab, but not mounted. Mount it, or remove the line")
    for path in filter(here.exists, (HOME + OLD_SUFFIX, mail_copy.FROZEN)):
        raise Refusal(f"{path} exists. Move it away")
    pair.changes.console.line(f"Measuring {HOME} ...")
    used = here.attempt("du", "-sxB1", HOME, timeout_s=LONG_S).output.split()[0]  # Files vanish meanwhile.
    pair.spec.data_size = int(int(used) * COPY_HEADROOM)


def _detect_server(pair: Pair, options: argparse.Namespace) -> None:
    spec, here = pair.spec, pair.here
    is_running = plain_server.is_running(here)  # first, since zmcontrol then renews its list of the roles
    server = roles.read(here)
    spec.name = server.name
    if spec.name and options.name not in (None, spec.name):
        raise Refusal(f"Zimbra calls itself {spec.name}, which becomes the service's name. Remove --name")
    ports = network.listening_ports(here)
    # An open port counts only for a role, since the system may have a mail server of its own.
    offered = {check for role in server.roles for check in ROLE_CHECKS.get(role, ())} or set(CHECKED_PORTS)
    checks = [check for check, wanted in CHECKED_PORTS.items() if check in offered and wanted & ports]
    if not checks or not is_running:
        raise Refusal("Zimbra is not running completely. Repair it first; see `zmcontrol status`")
    if len(checks) < len(CHECKED_PORTS):
        spec.checks = checks
        pair.review.note("This Zimbra server does not serve "
                         f"{', '.join(one for one in CHECKED_PORTS if one not in checks)}, so zcsmgr will "
                         "not check that.")


def detect(pair: Pair, options: argparse.Namespace) -> None:
    here = pair.here
    mount, home = disks.mount_at(here, HOME), here.describe(HOME)
    pair.spec.adoption = IN_PLACE if mount else BY_COPY
    if not home or home.path != HOME or not here.exists(f"{HOME}/bin/zmcontrol"):
        pair.review.obstacle("adopt", here, f"{HOME} has no Zimbra, or is a symbolic link. Type the command "
                             "on the server that has the mail")
        return
    with pair.review.collecting("adopt", here):
        _detect_server(pair, options)
    with pair.review.collecting("adopt", here):
        if mount:
            _detect_in_place(pair, options, mount)
        else:
            _detect_by_copy(pair, options)


def _require_room_for_metadata(pair: Pair) -> None:
    spec, here, node = pair.spec, pair.here, pair.spec.nodes[0]
    needed = max(drbd.metadata_size(disks.size(here, node.disk), spec.slots), MIB)
    if not node.meta_disk:
        try:
            lvm.require_growth(here, node.disk, drbd.disk_size_for(spec.data_size, spec.slots))
        except Refusal as refusal:
            raise Refusal(f"there is no room for DRBD's metadata behind the file system: {refusal}. Or give "
                          f"--meta-disk an empty device of {format_size(needed)} or more") from None
    elif not replica.is_claimed(pair.changes.record, here, node.meta_disk):
        disks.require_empty(here, node.meta_disk)
        if disks.size(here, node.meta_disk) < needed:
            raise Refusal(f"{node.meta_disk} is too small: DRBD's metadata needs {format_size(needed)}")


def _files_with(host: Host, ip: str) -> List[str]:
    pattern = re.compile(rf"^[^#\n]*(?<![\w.:]){re.escape(ip)}(?![\w.:])", re.M)
    return [path for path in host.matches(*system.NETWORK_FILES) if pattern.search(host.text(path))]


def _check_own_address(pair: Pair) -> None:
    """The cutover makes a network manager load its files."""
    here, node = pair.here, pair.spec.nodes[0]
    is_static = any(one.ip == node.address and not one.is_dynamic for one in network.addresses(here))
    if is_static and network_manager.reload_commands(here, node.interface) and not _files_with(
            here, node.address):
        pair.review.obstacle("boot-address", here, f"its own address {node.address} is not in the network "
                             f"configuration. Add it there for {node.interface}, in place of {pair.spec.vip}")


def _check_address(pair: Pair) -> None:
    vip, here = pair.spec.vip, pair.here
    own = [one for one in network.addresses(here) if one.ip == vip]
    sources = _files_with(here, vip)
    sources += ["DHCP" for one in own if one.is_dynamic]
    if sources:
        pair.review.obstacle("boot-address", here, f"{vip} becomes the VIP, but this machine still gets it "
                             f"from {', '.join(sources)}. Remove it there, and leave it on the running "
                             "interface")
    _check_own_address(pair)
    if not own and not pair.changes.record.resumed:
        pair.review.obstacle("adopt", here, f"{vip} is not an address of this server. Give --address the one "
                             "that clients use")
    if processes.session_address() == vip:
        pair.review.obstacle("session", here, f"you are logged in at {vip}, which will go down and may move. "
                             "Log in at the node's own address")


def check_users(pair: Pair) -> None:
    """What would keep the directory from being unmounted or replaced, and so cause needless downtime."""
    here, own = pair.here, disks.mount_at(pair.here, HOME)
    for mount in disks.mounts(here):
        if mount.directory.startswith(f"{HOME}/") or (own and mount != own and mount.block == own.block):
            pair.review.obstacle("adopt", here, f"{mount.source} is mounted on {mount.directory}. Setup "
                                 "adopts one file system, mounted once: unmount it, or follow "
                                 "manual-setup.md")
    shells = {pid: name for pid, name in processes.users_of(HOME).items()
              if pid in processes.ancestors() or (name in SHELLS and processes.has_terminal(pid))}
    if shells:
        pair.review.obstacle("session", here, f"{HOME} is used by {processes.describe(shells)}. Leave the "
                             "directory there")


def _check_health(pair: Pair) -> None:
    """By the resources that the daemon will have, since slapd listens only at the VIP."""
    here = pair.here
    service = {"name": "zimbra", "nodes": [node.name for node in pair.spec.nodes],
               "stack": files.zimbra_resources(pair.spec)}
    with tempfile.NamedTemporaryFile("w", prefix="zcsmgr.conf.") as file:
        file.write(conf.document({"services": [service]}))
        file.flush()
        findings = cluster.ask(here, "check", "--config", file.name)
    for finding in findings:
        if finding["object"] == "zimbra" and finding["finding"] == "error":
            pair.review.obstacle("adopt", here, "Zimbra does not pass zcsmgr's health checks "
                                 f"({finding['text']}). Repair it first")


def _check_data(pair: Pair) -> None:
    """Each error that setup does not fix. An interrupted cutover leaves Zimbra stopped, so only a first run
    insists on an answer about the volumes."""
    with pair.review.collecting("adopt", pair.here):
        for finding in data_findings(pair.here):
            is_error = finding["finding"] == "error" and finding.get("cause") != "unsynced"
            is_in_doubt = (finding.get("risk"), finding["finding"]) == ("local-data", "warning")
            if is_error or (is_in_doubt and not pair.changes.record.resumed):
                pair.review.obstacle("adopt", pair.here, finding["text"])


def check(pair: Pair) -> None:
    if pair.changes.record.has(HANDED_OVER):
        return
    if pair.spec.vip:
        _check_address(pair)
    is_adoptable = pair.spec.network and all(one["check"] != "adopt" for one in pair.review.obstacles)
    if is_adoptable and not pair.changes.record.resumed:
        _check_health(pair)
    if is_still_serving(pair):
        zimbra_needs.check_dns_cache(pair.review, pair.here)
    check_users(pair)
    _check_data(pair)
    if pair.spec.adoption == IN_PLACE and pair.spec.nodes[0].disk:
        with pair.review.collecting("disk", pair.here):
            _require_room_for_metadata(pair)
