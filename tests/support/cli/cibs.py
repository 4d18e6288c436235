# SPDX-License-Identifier: GPL-2.0-or-later
"""Builds small CIBs, and calls the modules of `zcsmgr import`, which is far faster than the command."""
import pathlib
from typing import Any, Dict, List, NamedTuple, Sequence

from support.cli.command import ZCSMGR, run

from verbs.importer import command
from verbs.importer.command import text_of
from verbs.importer.daemon_rules import DaemonRules
from verbs.importer.notes import taken

NODES = ("lys", "myr")
RULES = DaemonRules(str(ZCSMGR))


def convert(path: str) -> Dict[str, Any]:
    return command.convert(RULES, path)


def tag(name: str, content: str = "", /, **attributes: object) -> str:
    """An underscore in the name of an attribute stands for a hyphen. None omits the attribute."""
    pairs = "".join(f' {key.replace("_", "-")}="{value}"' for key, value in attributes.items()
                    if value is not None)
    return f"<{name}{pairs}>{content}</{name}>"


def pairs(owner: str, values: Dict[str, object]) -> str:
    return "".join(tag("nvpair", id=f"{owner}-{key}", name=key, value=value) for key, value in values.items())


def meta(owner: str, **values: object) -> str:
    renamed = {key.replace("_", "-"): value for key, value in values.items()}
    return tag("meta_attributes", pairs(f"{owner}-m", renamed), id=f"{owner}-m")


def primitive(id: str, agent: str, more: str = "", /, **parameters: object) -> str:
    kind, *provider, agent = agent.split(":")
    return tag("primitive", tag("instance_attributes", pairs(id, parameters), id=f"{id}-i") + more, id=id,
               **{"class": kind}, provider="".join(provider) or None, type=agent)


def unit(name: str, more: str = "") -> str:
    return primitive(name, f"systemd:{name}", more)


def disk(name: str, **metas: object) -> str:
    """A DRBD resource in the promotable clone NAME-clone."""
    return tag("clone", meta(f"{name}-clone", promotable="true", **metas)
               + primitive(name, "ocf:linbit:drbd", drbd_resource=name), id=f"{name}-clone")


def cib(resources: str, constraints: str = "", properties: str = "", more: str = "",
        nodes: Sequence[str] = NODES, schema: str = "pacemaker-3.9") -> str:
    """The first node has the attribute site=east, the others site=west."""
    members = "".join(
        tag("node",
            tag("instance_attributes", pairs(name, {"site": "west" if number > 1 else "east"}), id=name),
            id=number, uname=name) for number, name in enumerate(nodes, 1))
    return f"""<cib validate-with="{schema}" epoch="1" num_updates="0" admin_epoch="0"><configuration>
      <crm_config><cluster_property_set id="p">{properties}</cluster_property_set></crm_config>
      <nodes>{members}</nodes><resources>{resources}</resources><constraints>{constraints}</constraints>{more}
      </configuration><status/></cib>"""


class Imported(NamedTuple):
    conf: Dict[str, Any]
    todos: List[str]  # "ids: text"
    differences: List[str]


def imported(folder: pathlib.Path, text: str) -> Imported:
    (folder / "cib.xml").write_text(text)
    taken()
    conf = convert(str(folder / "cib.xml"))
    notes = taken()
    return Imported(conf,
                    *([f"{', '.join(note.about)}: {note.text}" for note in notes if note.todo == is_todo]
                      for is_todo in (True, False)))


def assert_is_read(folder: pathlib.Path, configuration: Any) -> None:
    """zcsmgr's own parser accepts the text, or the settings, of a zcsmgr.conf."""
    text = configuration if isinstance(configuration, str) else text_of(configuration)
    (folder / "zcsmgr.conf").write_text(text)
    (folder / "scenario").write_text("run 1s\n")
    result = run("simulate", folder / "scenario", "--config", folder / "zcsmgr.conf")
    errors = [line for line in result.stderr.splitlines() if "built without libsystemd" not in line]
    assert not errors and (result.returncode == 0 or "libsystemd" in result.stderr), result.stderr + text
