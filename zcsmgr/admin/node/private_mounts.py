# SPDX-License-Identifier: GPL-2.0-or-later
"""A mount namespace for work beside the daemon. A failover neither shows in it nor waits for it."""
import ctypes
import os
from contextlib import contextmanager
from typing import Iterator, List

from base.host import Host
from base.outcome import Failure
from node import cluster

CLONE_NEWNS = 0x20000


def _call(function: str, *arguments: int) -> None:
    if getattr(ctypes.CDLL(None, use_errno=True), function)(*arguments) != 0:
        raise Failure(f"cannot use a private mount namespace: {os.strerror(ctypes.get_errno())}")


@contextmanager
def entered(host: Host, services: List[cluster.Json], follows_node: bool = False) -> Iterator[None]:
    """For this process, which must have one thread, and its new children. The file systems of the services
    are unmounted there, or DRBD could not be demoted. All mounts vanish with the last process.
    follows_node: the node's later mounts appear there too, as an automounter needs, but not the services'."""
    with open("/proc/self/ns/mnt", "rb") as original:
        _call("unshare", CLONE_NEWNS)
        try:
            host.run("mount", "--make-rslave" if follows_node else "--make-rprivate", "/")
            directories = [resource["directory"] for resource in cluster.resources(services, "filesystem")]
            for directory in reversed(directories):
                host.attempt("umount", "--lazy", "--no-canonicalize", "--internal-only", directory)
            # The kernel puts a mount that propagates to a mount point below the mount that is already there.
            for directory in filter(os.path.isdir, directories if follows_node else []):
                host.run("mount", "--bind", "--make-private", directory, directory)
            yield
        finally:
            _call("setns", original.fileno(), CLONE_NEWNS)
