# SPDX-License-Identifier: GPL-2.0-or-later
"""The pairs of conf/ as `zcsmgr setup` describes them, on mock hosts."""

import fnmatch

from support.paths import SOURCE

from base.host import Host, quote
from verbs.setup.spec import Node, Spec


def example_pair(**changes):
    spec = Spec([Node(name, name) for name in ("astapor", "braavos")])
    for number, node in enumerate(spec.nodes, 1):
        vars(node).update(interface="eth0", address=f"172.17.18.19{number}", disk="/dev/vdb1",
                          link_address=f"192.168.10.{number}",
                          fence=f"fence_ipmilan,ip=192.168.20.{number},username=zcsmgr,password=-,lanplus=1")
    vars(spec).update(name="zcs", vip="172.17.18.190", network="172.17.18.0/24", link="192.168.10.0/24",
                      gateway="172.17.18.1", qdevice="q", qdevice_address="172.17.18.9",
                      handler="/usr/sbin/zcsmgr")
    vars(spec).update(changes)
    return spec


def example(name):
    return (SOURCE / "conf" / name).read_text()


class Machine(Host):
    """answers: the output of the commands that begin so, or a function that returns it. Others print nothing.
    All succeed."""

    def __init__(self, name, files=(), answers=()):
        super().__init__("zcsmgr")
        self.uname, self.files, self.answers = name, dict(files), dict(answers)
        self.commands, self.modes = [], {}

    def _run(self, argv, *_):
        self.commands.append(quote(argv))
        answer = next((one for begin, one in self.answers.items() if quote(argv).startswith(begin)), "")
        return 0, (answer() if callable(answer) else answer) or "", ""

    def _write(self, path, text, mode):
        self.files[path], self.modes[path] = text, mode

    def _describe(self, path):
        return dict(path=path, mode=self.modes.get(path, 0o644), block="") if path in self.files else None

    def call(self, operation, *arguments, timeout_s=None):
        return {"run": self._run, "read": self.files.get, "write": self._write, "describe": self._describe,
                "matches": lambda pattern: fnmatch.filter(self.files, pattern),
                "which": lambda program: self.files.get(f"/usr/bin/{program}")}[operation](*arguments)
