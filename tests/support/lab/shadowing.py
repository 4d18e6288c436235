# SPDX-License-Identifier: GPL-2.0-or-later
"""Replaces a node's program by a script."""

import os

from support.lab.cluster import BUILD


def shadow(lab, node, program, script):
    """A script that comes before one of the node's programs (and its links), there alone."""
    path = lab.node_path(node, "shadow-" + program)
    with open(path, "w", encoding="ascii") as file:
        file.write(f'#!/bin/bash\n{script}\nexec -a "${{0##*/}}" /run/lab/real-{program} "$@"\n')
    os.chmod(path, 0o755)
    real = os.path.join(BUILD, "lab", program)
    lab.exec(node, "sh", "-ec", f"cp {real} /run/lab/real-{program}; "
             f"mount --bind {path} {real}")


def unshadow(lab, node, program):
    lab.exec(node, "umount", os.path.join(BUILD, "lab", program))
