# SPDX-License-Identifier: GPL-2.0-or-later
"""What Corosync would load from corosync.conf, and how the running Corosync differs from that."""
import re
from typing import Dict, Iterator, Tuple

from base import settings
from base.host import Host
from node import corosync

SECTIONS = ("totem.", "nodelist.node.", "quorum.", "system.")
# These may be tuned at run time: they affect neither the membership nor a timeout.
TUNING = ("totem.max_messages", "totem.window_size", "totem.seqno_unchanged_const")
# Keys that the running programs add or rename by themselves, and the key that is a secret.
NOT_COMPARED = re.compile(r"totem\.interface\.\d+\.(bindnetaddr|mcastaddr|member\..*)|totem\.key|"
                          r"quorum\.(cancel_wait_for_all|device\.master_wins)")
GENERATED_FOR_UDP = (".mcastport", ".nodeid")
# `corosync -t` does not read the quorum section, but a start with these and a quorum device fails.
NOT_WITH_DEVICE = ("two_node", "last_man_standing", "auto_tie_breaker", "allow_downscale")
STDIN = "/proc/self/fd/0"
# Sends the errors of a test to the caller, and keeps its "exiting normally" out of the node's logs.
TEST_LOGGING = "\nlogging {\nto_stderr: yes\nto_syslog: no\nlogfile_priority: err\ntimestamp: off\n}\n"


def _flatten(section: settings.Setting, prefix: str = "") -> Iterator[Tuple[str, settings.Setting]]:
    for numbered, setting in (section.members or {}).items():
        name = numbered.rstrip("'")  # settings.sections() appends one ' for each repetition
        if setting.members is not None and name == "node":
            name = f"node.{len(numbered) - len(name)}"
        elif setting.members is not None and name == "interface":
            name = f"interface.{setting.value.get('linknumber', setting.value.get('ringnumber', '0'))}"
        if name not in ("linknumber", "ringnumber"):
            yield prefix + name, setting
            yield from _flatten(setting, f"{prefix}{name}.")


def locate(text: str) -> Dict[str, settings.Setting]:
    """The sections and settings of a file, under the names that corosync-cmapctl shows. Raises ValueError."""
    return dict(_flatten(settings.sections(text)))


def values(text: str) -> Dict[str, str]:
    return {key: setting.value for key, setting in locate(text).items() if setting.members is None}


def read(host: Host) -> Dict[str, str]:
    """The values of the host's file. Raises ValueError if Corosync would not start with it and its key."""
    text = host.text(corosync.CONFIG)
    if not text:
        raise ValueError("the file is missing or empty")
    test = host.attempt("corosync", "-t", "-c", STDIN, stdin=text + TEST_LOGGING)
    if test.code != 0:
        raise ValueError(test.message.replace(STDIN, corosync.CONFIG).rstrip("."))
    wanted = values(text)
    for option in NOT_WITH_DEVICE if "quorum.device.model" in wanted else ():
        if wanted.get(f"quorum.{option}", "0") != "0":
            raise ValueError(f"{option} cannot be combined with a quorum device")
    return wanted


def differences(host: Host, wanted: Dict[str, str]) -> Dict[str, str]:
    """The running values that differ from the wanted ones; empty for a setting that is not set."""
    running = corosync.cmap(host, *SECTIONS)
    generated = GENERATED_FOR_UDP if running.get("totem.transport", "").startswith("udp") else ()
    keys = {*wanted, *(key for key in running if not key.endswith(generated))}
    return {key: running.get(key, "") for key in sorted(keys)
            if key.startswith(SECTIONS) and not NOT_COMPARED.fullmatch(key)
            and running.get(key, "") != wanted.get(key, "")}
