# SPDX-License-Identifier: GPL-2.0-or-later
"""Users and groups. A disk stores only their ids, so these must be equal on both nodes."""
from typing import Dict, List, Sequence, Set

from base.changes import Changes
from base.host import Host, lies_in
from base.plan import Action
from base.review import Review
from node import daemon, systemd
from node.replica import HAS_DATA

FIRST_ID = 7100  # above those that packages and `adduser` choose
ID, GROUP_ID, MEMBERS, HOME, SHELL = 2, 3, 3, 5, 6  # columns of getent's output
TOOLS = {"group": ("group", "-g"), "passwd": ("user", "-u")}
OWN_GROUPS = ("zcsadm", "zcsview")  # They own no files, and zcsmgrd looks them up when it starts.
Table = Dict[str, List[str]]


def table(host: Host, database: str) -> Table:
    rows = (line.split(":") for line in host.run("getent", database).splitlines())
    return {row[0]: row for row in rows}


class Accounts:
    """Finds an id for each name: the one that a node has given it, or else one that is free on both."""

    def __init__(self, review: Review, changes: Changes, hosts: Sequence[Host]) -> None:
        self.actions: List[Action] = []
        self._review, self._changes, self._hosts = review, changes, hosts
        self._tables = {database: [table(host, database) for host in hosts] for database in TOOLS}
        self._chosen: Dict[str, Dict[str, str]] = {database: {} for database in TOOLS}

    def _free_id(self, database: str) -> str:
        used: Set[str] = {row[ID] for rows in self._tables[database] for row in rows.values()}
        used.update(self._chosen[database].values())
        return next(str(number) for number in range(FIRST_ID, 1 << 31) if str(number) not in used)

    def _create(self, host: Host, database: str, name: str, options: Sequence[str]) -> Action:
        kind, lookup = TOOLS[database][0], ["getent", database, name]
        return self._changes.command(host, [f"{kind}add", *options, name], lambda: host.succeeds(*lookup),
                                     run=[f"{kind}del", name], when=lookup, unless=HAS_DATA)

    def _renumber(self, host: Host, name: str, old: str) -> Action:
        """zcsmgr's package takes the next system ids, which Zimbra's has taken on the other node."""
        new = self._chosen["group"][f"{host.name}:{name}"] = self._free_id("group")
        return self._changes.command(host, ["groupmod", "-g", new, name],
                                     lambda: table(host, "group")[name][ID] != old,
                                     run=["groupmod", "-g", old, name], unless=HAS_DATA)

    def _add(self, database: str, name: str, options: Sequence[str]) -> None:
        if name in self._chosen[database]:
            return
        tables, (kind, flag) = self._tables[database], TOOLS[database]
        wanted = next((rows[name][ID] for rows in tables if name in rows), "") or self._free_id(database)
        self._chosen[database][name] = wanted
        for host, rows in zip(self._hosts, tables):
            owner = next((other for other, row in rows.items() if row[ID] == wanted), "")
            if name in rows and rows[name][ID] == wanted:
                continue
            if database == "group" and owner in OWN_GROUPS and not systemd.look(host, daemon.UNIT).is_active:
                self.actions.append(self._renumber(host, owner, wanted))
                owner = ""
            if owner:
                self._review.obstacle("ids", host, f"the {kind} {name} needs the id {wanted} as on the peer, "
                                      f"but {owner} has that id. Run `{kind}mod {flag} NEW-ID {owner}`, and "
                                      "give its files the new id")
            elif name in rows:
                self._review.obstacle("ids", host, f"the {kind} {name} has the id {rows[name][ID]}, and "
                                      f"{wanted} on the peer. Run `{kind}mod {flag} {wanted} {name}`, and "
                                      "give its files the new id")
            else:
                self.actions.append(self._create(host, database, name, [flag, wanted, *options]))

    def add_group(self, name: str) -> None:
        self._add("group", name, [])

    def add_user(self, name: str, group: str, home: str, shell: str, further: Sequence[str] = ()) -> None:
        """If the first host has the user, the further groups are the ones there that both hosts have."""
        self.add_group(group)
        if name in self._tables["passwd"][0]:
            own, other = self._tables["group"]
            further = [one for one, row in own.items()
                       if name in row[MEMBERS].split(",") and (one in other or one in self._chosen["group"])]
        options = ["-G", ",".join(further)] if further else []
        self._add("passwd", name, ["-g", group, *options, "-M", "-d", home, "-s", shell])

    def add_residents(self, directories: Sequence[str]) -> None:
        """The first host's users whose home is in one of the directories."""
        users, groups = self._tables["passwd"][0], self._tables["group"][0]
        for name, row in users.items():
            group = next((group for group in groups if groups[group][ID] == row[GROUP_ID]), "")
            if group and lies_in(row[HOME], directories):
                self.add_user(name, group, row[HOME], row[SHELL])
        if "postfix" in self._chosen["passwd"]:
            self.add_group("postdrop")  # owns parts of the queue
