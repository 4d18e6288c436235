# SPDX-License-Identifier: GPL-2.0-or-later
"""What `zcsmgr setup` does for later updates."""
from base.changes import SLOW_COMMAND_S, Changes
from base.host import Host
from base.outcome import Refusal
from base.plan import Action, Step, never
from verbs.zimbra_update import contents
from zimbra import zimbra
from zimbra.zimbra import PACKAGE_FILES

START = "zcsmgr-archive"  # a line between the archive and whatever the peer's login prints


def copy_package_files(here: Host, peer: Host) -> None:
    """Not from the replica: with its configuration, the packages' scripts would reach the running Zimbra."""
    if not peer.entries(PACKAGE_FILES):
        raise Refusal(f"neither {here.name} nor {peer.name} has {PACKAGE_FILES}, where a standby keeps the "
                      "files of Zimbra's packages. See \"Installing Zimbra\" in manual-setup.md of the "
                      "manual")
    new = f"{PACKAGE_FILES}.new"
    try:
        here.run("mkdir", "-p", new)
        peer.run_with_output_to(f"sh -c 'echo; echo {START}; tar -cS -C {PACKAGE_FILES} .'",
                                f"(sed -un '/^{START}$/q'; tar -x -C {new})")
        here.run("sync", "--file-system", new, timeout_s=SLOW_COMMAND_S)
        here.run("mv", "--no-target-directory", new, PACKAGE_FILES)
    finally:
        here.run("rm", "-rf", new)


def step(changes: Changes, here: Host, peer: Host) -> Step:
    """Follows the peer's installer. When setup is repeated, the replica may be on the peer."""
    def record() -> None:
        if zimbra.is_configured(here):
            contents.Record(here).save()

    def copy() -> None:
        if not here.entries(PACKAGE_FILES) and peer.entries(PACKAGE_FILES):
            copy_package_files(here, peer)

    return Step("Prepare for Zimbra's patches", changes.each_once([
        Action(here, f"(record Zimbra's packages and their files in {zimbra.HOME})", never, record),
        Action(here, f"(copy {PACKAGE_FILES} from {peer.name})", never, copy)]))
