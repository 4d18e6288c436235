# SPDX-License-Identifier: GPL-2.0-or-later
"""Types the manual's lines as a reader does: as root in /root, on a terminal, with the installed paths."""

import functools
import os
import pty
import shutil
import subprocess

from support.lab.cluster import BUILD, SOURCE, read, write
from support.manual import command_lines
from support.waiting import LabError

PATIENCE_S = 300


@functools.cache
def _manual():
    return {line.text for line in command_lines.in_manual()}


def printed(beginning):
    """The manual's only line with that beginning. A final newline asks for exactly that line."""
    found = [line for line in _manual() if f"{line}\n".startswith(beginning)]
    assert len(found) == 1, f"the manual's lines that begin with `{beginning}`: {found}"
    return found[0]


class Reader:
    """Mixed into a cluster."""

    def enter(self, node, line, answer="", codes=(0,), timeout=PATIENCE_S):
        """Returns the output. codes: the exit codes that are expected."""
        keyboard, terminal = pty.openpty()
        try:
            os.write(keyboard, f"{answer}\n\x04\x04".encode())  # Ctrl-D declines further questions
            done = subprocess.run(self.command(node, ["bash", "-c", f"cd /root || exit\n{line}"]), text=True,
                                  stdin=terminal, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  timeout=timeout, check=False)
        except subprocess.TimeoutExpired as late:
            raise LabError(f"{line}: still runs after {timeout} s\n{(late.stdout or b'').decode()}") from None
        finally:
            os.close(keyboard)
            os.close(terminal)
        assert done.returncode in codes, f"{line}: exit code {done.returncode}\n{done.stdout[-6000:]}"
        return done.stdout


class Installed(Reader):
    """For nodes without systemd: the package's helpers and examples, and a /root and /mnt of their own."""

    def _write_node(self, node):
        super()._write_node(node)
        write(self.node_path(node, "own-trees"), "root\nmnt\n")
        usr, layers = self.node_path(node, "installed"), self.node_path(node, "usr-layers")
        examples = shutil.copytree(f"{SOURCE}/conf/alerts", f"{usr}/share/doc/zcsmgr/examples")
        shutil.copy(f"{SOURCE}/conf/backup", examples)
        os.mkdir(f"{usr}/libexec")
        os.symlink(f"{BUILD}/bin", f"{usr}/libexec/zcsmgr")
        write(layers, ":".join(filter(None, [usr, read(layers)])))
