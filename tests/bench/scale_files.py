# SPDX-License-Identifier: GPL-2.0-or-later
"""The operations that must not grow with the old mail. tests/bench/scale imports this module. Needs root.

Each function makes an ext4 on a loop device with direct I/O, and mounts it on /opt in a private mount
namespace. It fills /opt/zimbra with a day-old store of tiny blobs in Zimbra's layout, spread evenly over the
mailboxes, and with OTHER_FILES files that stand for programs and databases. A remount makes it cold.

New mail is one blob in each of BUSY mailboxes, one blob for two recipients, and a new link to an old blob.

By default the mailboxes grow, and their number does not. A directory that gets a new blob is read in full,
and holds up to 4096 of them; at SMALL and LARGE, it holds 904 and 848. To let the number of mailboxes grow
instead, give `mailboxes`. A missed mail or file raises an error."""

import contextlib
import os
import pathlib
import subprocess
import sys
import tempfile
import time
from typing import Iterator

SMALL, LARGE = 20_000, 200_000
MAILBOXES, BUSY, OTHER_FILES = 4, 4, 2000
SOURCE = pathlib.Path(__file__).resolve().parents[2]
HOME = pathlib.Path("/opt/zimbra")
MAIL = b"Date: today\nFrom: a@got.com\n\nhello\n"
DAY_S, ZIMBRA_ID = 86400, 6997
# zmfixperms is the stand-in's. Every chown that descends into the store is logged, whoever has called it.
RESTORED_SERVER = f"""
    printf '%s\\n' root:x:0:0::/:/bin/sh zimbra:x:{ZIMBRA_ID}:{ZIMBRA_ID}::{HOME}:/bin/sh \\
        postfix:x:6998:6998::/:/bin/false >passwd
    printf '%s\\n' root:x:0: zimbra:x:{ZIMBRA_ID}: postfix:x:6998: postdrop:x:6999: >group
    mkdir -p pam.d tools restored/etc restored/var/lib/zcsmgr-snapshot/facts
    printf '%s required pam_permit.so\\n' auth account session >pam.d/other
    for name in passwd group pam.d; do mount --bind $name /etc/$name; done
    cp passwd restored/etc; touch restored/var/lib/zcsmgr-snapshot/facts/packages {HOME}/conf/localconfig.xml
    mkdir -p {HOME}/{{libexec,log,redolog}} {HOME}/data/{{ldap,mysql,tmp}}
    mkdir -p {HOME}/data/postfix/{{data,spool/{{pid,maildrop,public}}}}
    install {SOURCE}/tests/zimbra/quick/daemons/zmfixperms {HOME}/libexec
    for name in bin/zm{{control,hostname}} libexec/zmsyslogsetup; do
        install <(printf '#!/bin/sh\\necho mail\\n') {HOME}/$name
    done
    install /dev/stdin tools/chown <<END
#!/bin/bash
set -o pipefail
$(command -v chown) --verbose "\\$@" | {{ grep /1/msg/0/0-0.msg >>$PWD/passes || true; }}
END
    touch passes"""


def _run(*argv: object) -> str:
    return subprocess.run(list(map(str, argv)), check=True, stdout=subprocess.PIPE, text=True).stdout


@contextlib.contextmanager
def _disk(name: str, old_mails: int) -> Iterator[str]:
    _run("truncate", "-s", (1 << 30) + old_mails * 20480, name)  # mkfs makes an inode for each 16 KiB
    device = _run("losetup", "--find", "--show", "--direct-io=on", name).strip()
    with open(device, "rb"):
        _run("losetup", "--detach", device)  # takes effect when the last user has gone, even after a kill
        yield device


def _blob(mailbox: int, item: int) -> pathlib.Path:
    return HOME / f"store/{mailbox >> 12}/{mailbox}/msg/{item >> 12}/{item}-{item}.msg"


def _write(path: pathlib.Path, age_s: int = 0) -> None:
    if not path.parent.exists():
        path.parent.mkdir(parents=True)
    path.write_bytes(MAIL)
    os.utime(path, (time.time() - age_s,) * 2)


def _fill(device: str, old_mails: int, mailboxes: int) -> None:
    _run("mkfs.ext4", "-q", "-b", 4096, "-O", "inline_data", "-E", "lazy_itable_init=0", device)
    _run("mount", device, "/opt")
    for name in ("bin/zmcontrol", "conf/main.cf", *(f"lib/{n // 50}/{n}" for n in range(OTHER_FILES))):
        _write(HOME / name, DAY_S)
    for mailbox in range(1, mailboxes + 1):
        for item in range(old_mails // mailboxes):
            _write(_blob(mailbox, item), DAY_S)
    directories = [path.relative_to("/opt") for path in HOME.glob("store/*/*/msg/*")]
    _run("umount", "/opt")
    pathlib.Path("ages").write_text("".join(  # No system call sets a ctime.
        f"set_inode_field {path} ctime @{int(time.time()) - DAY_S}\n" for path in directories))
    subprocess.run(["debugfs", "-w", "-f", "ages", device], check=True, capture_output=True)
    _run("mount", device, "/opt")
    time.sleep(3)  # Even the last old file is clearly older than what follows.


def _deliver(item: int) -> list[pathlib.Path]:
    """`item` is the first free id in each mailbox. Returns the new blobs."""
    single = [_blob(mailbox, item) for mailbox in range(1, BUSY + 1)]
    for path in (*single, _blob(1, item + 1)):
        _write(path)
    os.link(_blob(1, item + 1), _blob(2, item + 1))
    os.link(_blob(3, 0), _blob(3, item + 1))
    return [*single, *(_blob(mailbox, item + 1) for mailbox in (1, 2, 3))]


def _make_cold(device: str) -> None:
    _run("umount", "/opt")
    _run("mount", device, "/opt")


def _adopt(device: str, item: int, new_disk: str) -> float:
    from support.setup.adoption import open_pair

    from verbs.setup.adopt import copy_pass, mail_copy
    for directory in ("/run", "/var/lib"):
        _run("mount", "-t", "tmpfs", "none", directory)
    pair = open_pair(new_disk)
    pair.here.flush = lambda: None  # The root file system is the host's.
    copier = copy_pass.Copier(pair)
    for action in mail_copy.actions(pair, copier):
        action.apply()
    _deliver(item)
    _blob(4, item - 1).unlink()
    (HOME / "conf/main.cf").write_text("changed")
    _make_cold(device)
    began = time.monotonic()
    mail_copy.commit(pair, copier)
    needed_s = time.monotonic() - began
    _run("mount", new_disk, HOME)
    old, new = (set(_run("find", top, "-type", "f", "-printf", r"%P %U %m %n %s %T@\n").splitlines())
                for top in (f"{HOME}.before-zcsmgr", HOME))
    if old != new:
        raise RuntimeError(f"the copy differs: {sorted(old ^ new)[:10]}")
    return needed_s


def _restore(device: str, item: int) -> float:
    _deliver(item)
    _run("chown", "-R", f"{ZIMBRA_ID}:{ZIMBRA_ID}", HOME)
    _run("bash", "-ec", RESTORED_SERVER)
    _make_cold(device)
    _run("env", f"PATH={os.getcwd()}/tools:{os.environ['PATH']}",
         SOURCE / "zcsmgr/helpers/restore/zimbra-after-restore", "restored")
    if _run("find", HOME / "store", "!", "-uid", ZIMBRA_ID, "-print", "-quit"):
        raise RuntimeError("a file in the store does not belong to zimbra")
    return len(pathlib.Path("passes").read_text().splitlines())


def _in_namespace(operation: str, old_mails: int, mailboxes: int) -> None:
    item = old_mails // mailboxes
    with _disk("old.img", old_mails) as device:
        _fill(device, old_mails, mailboxes)
        if operation == "adopt":
            with _disk("new.img", old_mails) as new_disk:
                print(_adopt(device, item, new_disk))
        else:
            print(_restore(device, item))


def _measure(operation: str, old_mails: int, mailboxes: int) -> float:
    with tempfile.TemporaryDirectory(prefix="zcsmgr-scale.", dir="/var/tmp") as folder:
        return float(_run("env", f"--chdir={folder}", f"PATH={os.environ['PATH']}:/usr/sbin:/sbin",
                          "unshare", "--mount", sys.executable, "-B", pathlib.Path(__file__).resolve(),
                          operation, old_mails, mailboxes).split()[-1])


def adoption_downtime_s(old_mails: int, mailboxes: int = MAILBOXES) -> float:
    """mail_copy.commit(), which is all that a copy adds to the downtime: the renaming, the last pass and
    the unmount. Before it, the product's passes run, new mail arrives, a blob is deleted, a setting changes,
    and the source is made cold. The new disk's cache stays as the product has left it. One run."""
    return _measure("adopt", old_mails, mailboxes)


def restore_chown_passes(old_mails: int) -> int:
    """How often zimbra-after-restore, or the stand-in's zmfixperms on its behalf, runs chown over an old
    blob, if the user ids are unchanged."""
    return int(_measure("restore", old_mails, MAILBOXES))


if __name__ == "__main__":
    _in_namespace(sys.argv[1], int(sys.argv[2]), int(sys.argv[3]))
