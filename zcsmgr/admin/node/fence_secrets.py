# SPDX-License-Identifier: GPL-2.0-or-later
"""Keeps secrets out of a fence device as it is typed: that text is shown, and stored in the record."""
import argparse
from typing import Iterable, Optional

from base.host import Host
from base.outcome import UsageError
from node import fencing, query


def _problem(here: Host, device: fencing.Device) -> str:
    secrets = [name for name, option in query.fence_agent(here, device.agent, device.options).options.items()
               if option.secret]
    for name in secrets:
        if device.options[name] != fencing.FROM_FILE:
            several = (f". All options with the value {fencing.FROM_FILE} get the same value, so keep "
                       "different secrets in a file that the agent reads itself")
            return (f"other users can read a command line. Write {name}={fencing.FROM_FILE}, and give the "
                    "value with --password-file" + several * (len(secrets) > 1))
    return ""


def require_none(here: Host, devices: Iterable[Optional[fencing.Device]]) -> None:
    """For the values of --fence."""
    for problem in filter(None, (_problem(here, device) for device in devices if device)):
        raise UsageError(f"argument --fence: {problem}")


def parse_answer(here: Host, text: str) -> fencing.Device:
    device = fencing.parse_device(text)
    problem = _problem(here, device)
    if problem:
        raise argparse.ArgumentTypeError(problem)
    return device
