# SPDX-License-Identifier: GPL-2.0-or-later
"""The container of a rehearsal: this node's system with a throw-away layer on top, and no way out.

It guards against accidents, such as queued mail that would be sent twice, and not against a hostile root."""
import os
import shutil
import sys
from contextlib import suppress
from typing import List

from base.host import Host
from base.outcome import Refusal
from node import disks
from snapshot.leftovers import MARK
from snapshot.run import WORK

ROOT, DATA = f"{WORK}/root", f"{WORK}/data"
NSPAWN = "systemd-nspawn"
SYSTEM_DIRECTORIES = ("usr", "etc", "var", "opt", "root")
LOCAL_TYPES = ("ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "zfs", "overlay")
SAVED_LOGS = "/var/log/zcsmgr-rehearsal"
LOG_SIZE = 1 << 20  # of the end of each file


def require_nspawn(host: Host) -> None:
    if not host.which(NSPAWN):
        raise Refusal(f"{NSPAWN} is missing. Install the package systemd-container")


def _system_mounts(host: Host) -> List[str]:
    """Such as /var and /var/log, parents first. Deeper ones hold other programs' data."""
    found = {mount.directory for mount in disks.mounts(host)
             if mount.fstype in LOCAL_TYPES and mount.directory.count("/") <= 2 and
             mount.directory.split("/")[1] in SYSTEM_DIRECTORIES and os.path.isdir(mount.directory)}
    return ["/", *sorted(found)]


def make_root(host: Host) -> None:
    """Overlays, not read-only bind mounts: through those, the node's Unix sockets could be reached."""
    for number, directory in enumerate(_system_mounts(host)):
        upper, work = f"{WORK}/upper{number}", f"{WORK}/work{number}"
        for path in upper, work, ROOT + directory:
            os.makedirs(path, exist_ok=True)
        shutil.copymode(directory, upper)
        host.run("mount", "-t", "overlay", "-o", f"lowerdir={directory},upperdir={upper},workdir={work}",
                 MARK, ROOT + directory)


def command(host: Host, directory: str) -> List[str]:
    """Runs inside.py, with DATA at that directory."""
    # Before systemd 242, the streams are passed on as they are unless they are terminals.
    console = ["--console=pipe"] if "--console" in host.run(NSPAWN, "--help") else []
    return [NSPAWN, "--quiet", "--register=no", "--keep-unit", "--as-pid2", "--directory", ROOT,
            "--hostname", host.uname, "--private-network", "--resolv-conf=off", "--timezone=off",
            "--link-journal=no", "--drop-capability=CAP_SYS_BOOT,CAP_SYS_ADMIN,CAP_MKNOD", *console,
            "--bind", f"{DATA}:{directory}", "--", sys.executable, "-EsB", sys.argv[0],
            host.zcsmgr[0], "in-container"]


def save_logs(since: float) -> None:
    """Keeps the ends of the logs that Zimbra has written in the container, in place of the last ones."""
    shutil.rmtree(SAVED_LOGS, ignore_errors=True)
    with suppress(OSError):
        os.mkdir(SAVED_LOGS, 0o700)
        for entry in [] if os.path.islink(f"{DATA}/log") else os.scandir(f"{DATA}/log"):
            if entry.is_file(follow_symlinks=False) and entry.stat().st_mtime >= since:
                with open(entry.path, "rb") as log, open(f"{SAVED_LOGS}/{entry.name}", "wb") as saved:
                    log.seek(max(entry.stat().st_size - LOG_SIZE, 0))
                    saved.write(log.read(LOG_SIZE))
