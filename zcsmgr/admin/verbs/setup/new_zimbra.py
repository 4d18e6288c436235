# SPDX-License-Identifier: GPL-2.0-or-later
"""The steps around Zimbra's installer on the first node."""
from base.outcome import Failure, Refusal
from base.plan import Action, Step
from node import daemon, disks, network
from verbs.setup import files
from verbs.setup.spec import Pair
from zimbra import installer_state, zimbra

INSTALLED = "Zimbra is installed"


def check_not_installed(pair: Pair) -> None:
    """Before the first change. With its packages but an empty directory, the installer attempts an upgrade,
    and fails."""
    here = pair.here
    has_own_data = disks.mount_at(here, zimbra.HOME) or installer_state.entries(here, zimbra.HOME)
    if zimbra.packages(here) and not has_own_data and not pair.spec.nodes[0].former_replica:
        pair.review.obstacle("installer", here, f"Zimbra's packages are installed, but {zimbra.HOME} is "
                             "empty, so the installer would fail to upgrade them. Remove them: "
                             f"`{zimbra.purge_command(here)}`")


def _run_installer(pair: Pair, installer: str) -> None:
    here, console = pair.here, pair.changes.console
    mount = disks.mount_at(here, zimbra.HOME)
    if not mount or mount.block != disks.number(here, pair.spec.device):
        raise Failure(f"{pair.spec.device} is not mounted on {zimbra.HOME}. See `zcsmgr status`")
    if zimbra.is_configured(here):
        return
    console.line("    Do not install zimbra-dnscache: it would rewrite the resolver of the active node.")
    console.line("    If Zimbra has other servers, they must allow the VIP and the addresses of both nodes.")
    if installer_state.lacks_only_configuration(here, zimbra.HOME):
        script = f"{zimbra.HOME}/{installer_state.CONFIGURE}"
        console.line(f"    The packages are installed. Continuing with {script}")
    else:
        zimbra.purge_interrupted_installation(console, here, installer)
        if not installer:
            raise Refusal(f"{here.name} is ready for Zimbra's installer. Run `./install.sh` here, then "
                          "repeat the command. Or repeat it with --installer DIRECTORY", "INSTALLER_NEEDED")
        script = zimbra.installer_script(installer)
    code = here.run_attached(script, console.fd)
    if code != 0 or not zimbra.is_configured(here):
        raise installer_state.failure(here, code)


def step(pair: Pair, installer: str) -> Step:
    """The installer takes the server's name from `hostname --fqdn`. DRBD needs `uname -n` unchanged, so the
    node's names move to the VIP's line of /etc/hosts meanwhile."""
    spec, here, changes = pair.spec, pair.here, pair.changes
    names = files.host_names(spec, spec.nodes[0])
    own = spec.nodes[0].address
    disguised = {**names, spec.vip: names[spec.vip] + names[own]}
    disguised[own] = []

    def is_installed() -> bool:
        return changes.record.has(INSTALLED)

    def install() -> None:
        _run_installer(pair, installer)
        here.run("sync", "--file-system", zimbra.HOME, timeout_s=1800)

    before = [daemon.command(here, "start", spec.service, "--until", "address", "--on", here.name),
              network.edit_hosts(changes, here, disguised)._replace(
                  text=f"(make {here.name} a name of the VIP in {network.HOSTS})", content="")]
    text = zimbra.installer_script(installer) if installer else "(pause, so that you can run `./install.sh`)"
    if zimbra.is_configured(here):
        text = f"sync --file-system {zimbra.HOME}  # the installer has finished"
    restore = network.edit_hosts(changes, here, names)._replace(text=f"(restore {network.HOSTS})", content="")
    disable = zimbra.disable_boot_service(here)
    return Step(f"Install Zimbra on {here.name}", [
        *(action._replace(is_done=is_installed) for action in before),
        changes.once(INSTALLED, Action(here, text, is_installed, install)),
        *changes.each_once([restore, disable, daemon.command(here, "start", spec.service)])])
