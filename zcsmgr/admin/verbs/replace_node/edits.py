# SPDX-License-Identifier: GPL-2.0-or-later
"""Changes one node's disk or fence device in a configuration file, and keeps the rest as it was written."""
import re
from typing import Optional

from base import conf, settings
from node import drbd, fencing

DRBD_TOKEN = re.compile(r'#[^\n]*|("(?:[^"\\]|\\.)*"|[{};]|[^\s{};"#]+)', re.S)


def with_disk(text: str, uname: str, old: str, new: str) -> Optional[str]:
    """For a DRBD resource file. None unless the node's own section names the old disk once."""
    tokens = [token for token in DRBD_TOKEN.finditer(text) if token[1]]
    words = [token[0].strip('"') for token in tokens]
    found, depth = [], 0  # within the node's section
    for index, token in enumerate(tokens):
        if depth or words[index - 2:index] == ["on", uname]:
            depth += (token[0] == "{") - (token[0] == "}")
        if depth and words[index - 1:index + 2] == ["disk", old, ";"]:
            found.append(token)
    return text[:found[0].start()] + drbd.literal(new) + text[found[0].end():] if len(found) == 1 else None


def with_fence_device(text: str, node: str, device: fencing.Device) -> Optional[str]:
    """For a valid zcsmgr.conf. None unless the node has one entry, with an agent and options."""
    listed = settings.find(settings.libconfig(text), ("fencing",))
    entries = [one.members for one in (listed.items if listed else ()) if one.value["node"] == f'"{node}"']
    if len(entries) != 1 or "options" not in entries[0]:
        return None
    new = {entries[0][name].value_span: value for name, value in device._asdict().items()}
    for (start, end), value in sorted(new.items(), reverse=True):
        indentation = re.split(r"\S", text[:start].rpartition("\n")[2])[0]
        text = text[:start] + conf.write(value).replace("\n", "\n" + indentation) + text[end:]
    return text
