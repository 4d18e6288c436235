# SPDX-License-Identifier: GPL-2.0-or-later
"""What a machine needs to become a node."""
import re
import time
from typing import Dict

from base import tagged_lines
from base.host import Host
from base.review import Review
from node import corosync, cluster, drbd, network, systemd

CLOCK_TOLERANCE_S = 5
PACKAGES = {"corosync": "corosync", "drbdadm": "drbd-utils", "mkfs.ext4": "e2fsprogs", "modprobe": "kmod"}
SMTP_PORT = 25
# The keys with which ELRepo, Ubuntu's DKMS and Debian's DKMS sign modules.
MODULE_KEYS = ("/etc/pki/elrepo/SECURE-BOOT-KEY-*.der", "/var/lib/shim-signed/mok/MOK.der",
               "/var/lib/dkms/mok.pub")
SELINUX_CONFIG = "/etc/selinux/config"
STOCK_POLICY_PRIORITY = 100
CLOUD_CONFIG = "/etc/cloud/cloud.cfg"
CLOUD_OVERRIDES = (f"{CLOUD_CONFIG}.d/*.cfg", "/var/lib/cloud/instance/vendor-cloud-config.txt",
                   "/var/lib/cloud/instance/cloud-config.txt")  # The last one counts.
NETWORK_FILES = ("/etc/network/interfaces", "/etc/network/interfaces.d/*", "/etc/netplan/*.yaml",
                 "/etc/systemd/network/*.network", "/etc/systemd/network/*.network.d/*.conf",
                 "/etc/sysconfig/network-scripts/ifcfg-*", "/etc/NetworkManager/system-connections/*")
HANDLER_CONFINED = ("SELinux is enforcing, or will be after a reboot, and LINBIT's policy module "
                    "(drbd-selinux) keeps DRBD's fence-peer handler from reaching zcsmgr. Exempt DRBD's "
                    "tools: `semanage permissive -a drbd_t`")
# The hypervisor's user data overrides /etc/cloud, so the fix is to take the module out.
HOSTS_REWRITTEN = (f"cloud-init rewrites {network.HOSTS} at each boot (manage_etc_hosts), and would drop the "
                   "names of the service and the nodes. Run "
                   f"`sed -i '/^ *- *update.etc.hosts/s/^/#/' {CLOUD_CONFIG}`")


def release(host: Host) -> str:
    """Such as "debian 12" or "rocky 9"."""
    values = dict(re.findall(r'^(ID|VERSION_ID)="?([\w-]+)', host.text("/etc/os-release"), re.M))
    return f"{values.get('ID', 'unknown')} {values.get('VERSION_ID', '')}".strip()


def check_programs(review: Review, host: Host, packages: Dict[str, str]) -> None:
    """packages: the package for each program."""
    missing = [package for program, package in packages.items() if not host.which(program)]
    if missing:
        review.obstacle("programs", host, f"install these packages: {' '.join(missing)}")


def _module_fix(host: Host) -> str:
    """A module's package may pull in a newer kernel, and serve only that one."""
    kernels = [path.partition("-")[2] for path in host.matches("/boot/vmlinuz-*")]
    newest = max(kernels, key=lambda kernel: [int(part) for part in re.findall(r"\d+", kernel)], default="")
    if newest and host.attempt("modinfo", "-k", newest, "-F", "version", "drbd").output.strip():
        return f"Reboot into {newest}, which has it"
    name, _, version = release(host).partition(" ")
    if name == "ubuntu":
        return ("The virtual kernel lacks it: `apt install linux-modules-extra-$(uname -r)`, and "
                "`apt install linux-image-extra-virtual` for later kernels")
    if host.which("dnf") and not host.which("apt-get"):
        return f"With ELRepo: `dnf install {'kmod-drbd90' if version == '8' else 'kmod-drbd9x'}`"
    return "requirements.md in the manual names the package"


def _check_module(review: Review, host: Host) -> None:
    """Only loading it shows whether the kernel accepts it. It is unloaded again, since it would keep another
    version from being used."""
    if not drbd.module_version(host):
        review.obstacle("drbd", host, f"the running kernel has no DRBD module. {_module_fix(host)}")
        return
    if host.exists("/sys/module/drbd"):
        return
    result = host.attempt("modprobe", "drbd")
    if result.code == 0:
        host.attempt("modprobe", "-r", "drbd")
    elif re.search("Key was rejected|Required key not available", result.errors):
        keys = " ".join(host.matches(*MODULE_KEYS)) or "KEY-OF-THE-MODULE"
        review.obstacle("drbd", host, f"Secure Boot refuses DRBD's module ({result.message}). Run "
                        f"`mokutil --import {keys}`, reboot, and enroll the key at the console")
    else:
        review.obstacle("drbd", host, f"DRBD's module does not load ({result.message}). `dmesg` says why; it "
                        "may be unsigned under Secure Boot, or built for another kernel")


def _is_enforcing(host: Host) -> bool:
    """Now or after a reboot: a fenced node boots into the configured mode."""
    mode = host.attempt("getenforce").output.strip()
    at_boot = re.search(r"^SELINUX=\W?enforcing", host.text(SELINUX_CONFIG), re.M)
    return mode == "Enforcing" or (mode == "Permissive" and at_boot is not None)


def selinux_problem(host: Host) -> str:
    """The stock policy confines neither zcsmgrd nor a handler that the kernel starts. LINBIT's module
    overrides the stock module drbd, and moves the handler into drbd_t, which may not use zcsmgr's socket."""
    if not _is_enforcing(host):
        return ""
    listing = host.attempt("semodule", "--list-modules=full").output
    enabled = re.findall(r"^(\d+) +(\S+) +\w+ *$", listing, re.M)  # other lines end in "disabled"
    names = {name for _, name in enabled}
    if "unconfined" not in names:
        return ("SELinux is enforcing, and semodule lists no enabled module 'unconfined'. Such a policy may "
                "confine zcsmgrd and DRBD's fence-peer handler. Test the policy as requirements.md in the "
                "manual describes")
    is_replaced = any(name == "drbd" and int(priority) > STOCK_POLICY_PRIORITY for priority, name in enabled)
    return HANDLER_CONFINED if is_replaced and "permissive_drbd_t" not in names else ""


def _check_selinux(review: Review, host: Host) -> None:
    problem = selinux_problem(host)
    if problem:
        review.obstacle("selinux", host, problem)


def cloud_init_mode(host: Host) -> str:
    """The value of manage_etc_hosts; empty if cloud-init leaves the file alone."""
    if host.exists("/etc/cloud/cloud-init.disabled") or not re.search(
            r"^ *- *update[-_]etc[-_]hosts", host.text(CLOUD_CONFIG), re.M):
        return ""
    settings = [value.lower() for path in host.matches(CLOUD_CONFIG, *CLOUD_OVERRIDES)
                for value in re.findall(r"^manage_etc_hosts: *\W?(\w+)", host.text(path), re.M)]
    if not settings:
        return "true" if "manage_etc_hosts" in host.text(network.HOSTS) else ""  # the template's header
    return "" if settings[-1] in ("false", "no", "off") else str(settings[-1])


def check_machine(review: Review, host: Host, has_qdevice: bool) -> None:
    qdevice = {corosync.QDEVICE: corosync.QDEVICE} if has_qdevice else {}
    check_programs(review, host, {"zcsmgr": "zcsmgr", **PACKAGES, **qdevice})
    if not host.exists("/run/systemd/system"):
        review.obstacle("systemd", host,
                        "systemd is not running. Follow manual-setup.md in the manual instead")
    if host.which("modprobe"):
        _check_module(review, host)
    _check_selinux(review, host)
    if cloud_init_mode(host):
        review.obstacle("cloud-init", host, HOSTS_REWRITTEN)
    if systemd.is_wanted(host, "pacemaker"):
        review.obstacle("pacemaker", host, "Pacemaker is running or enabled. To migrate its cluster, use "
                        "`zcsmgr import`. If it manages nothing: `systemctl disable --now pacemaker`")


def check_unconfigured(review: Review, host: Host) -> None:
    if host.exists(cluster.CONFIG):
        review.obstacle("configuration", host, f"{cluster.CONFIG} exists. If the cluster that it describes "
                        "is gone, move the file away")
    if corosync.is_configured(host):
        review.obstacle("configuration", host, f"{corosync.CONFIG} describes a cluster. If that cluster is "
                        "gone, stop corosync and move the file away")
    elif len(corosync.nodes(host)) > 1:
        review.obstacle("configuration", host, "corosync is running with other nodes. If that cluster is "
                        "gone: `systemctl stop corosync`")


def check_alike(review: Review, here: Host, peer: Host) -> None:
    if release(here) != release(peer):
        review.obstacle("system", peer, f"it runs {release(peer)}, and {here.name} runs {release(here)}. "
                        "Install the same release on both")
    own, other = (" ".join(host.attempt(host.zcsmgr[0], "version").output.split()[:2])
                  for host in (here, peer))
    if other and other != own:
        review.obstacle("version", peer, f"it has {other}. Install {own}, as on {here.name}")
    own, other = (drbd.module_version(host) for host in (here, peer))
    if own and other and own[0] != other[0]:
        review.obstacle("drbd", peer, f"it has DRBD {other}, and {here.name} has {own}. Install the same "
                        "major version on both")
    before, remote, after = time.time(), peer.call("time"), time.time()
    offset_s = max(before - remote, remote - after)
    if offset_s > CLOCK_TOLERANCE_S:
        review.obstacle("clock", peer, f"its clock differs from {here.name}'s by {offset_s:.0f} s. "
                        "Synchronize both by NTP")


def check_smtp_port(review: Review, host: Host, alternative: str = "") -> None:
    if SMTP_PORT in network.listening_ports(host):
        review.obstacle("port", host, "another mail server listens on port 25, which Zimbra needs. Find it "
                        f"with `ss -ltnp sport = :25`, and remove its package. {alternative}".rstrip(". "))


def check_fstab(review: Review, host: Host, directory: str) -> None:
    for line in host.text("/etc/fstab").splitlines():
        row = tagged_lines.fields(line)
        options = "".join(row[3:4]).split(",")
        if row[1:] and row[1].rstrip("/") == directory and (
                "noauto" not in options or "x-systemd.automount" in options):
            review.obstacle("fstab", host, f"/etc/fstab mounts {row[0]} on {directory}, where only zcsmgr "
                            "may mount. Remove that line, and run `systemctl daemon-reload`")
