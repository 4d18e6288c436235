# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets root log in from each node without systemd to the others, with Debian's ssh and sshd. node_init starts
the server."""

import subprocess
from pathlib import Path

from support.paths import PACKAGES

ACCOUNT = "sshd:x:6001:6001::/run/sshd:/bin/false"
KEY = "ssh/lab/key"  # of all hosts, and of root

# The default key exchange takes a third of a second.
CLIENT = f"""IdentityFile /etc/{KEY}
IdentitiesOnly yes
GlobalKnownHostsFile /etc/ssh/lab/known_hosts
UserKnownHostsFile /dev/null
KexAlgorithms curve25519-sha256
"""
# Without PAM, sshd would refuse a root whose password is locked on the host.
SERVER = f"""HostKey /etc/{KEY}
AuthorizedKeysFile /etc/{KEY}.pub
AuthenticationMethods publickey
StrictModes no
UsePAM yes
"""


def files(key: str) -> dict[str, str]:
    """By their paths below /etc. The file `key` is made at the first call. The demo and the short suite do
    not install the server, and get no files."""
    if not (PACKAGES / "openssh-server.done").exists():
        return {}
    if not Path(key).exists():
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True)
    private, public = (Path(path).read_text(encoding="ascii") for path in (key, f"{key}.pub"))
    return {KEY: private, f"{KEY}.pub": public, "ssh/lab/known_hosts": f"* {public}",
            "ssh/ssh_config": CLIENT, "ssh/lab/sshd_config": SERVER,
            "pam.d/sshd": "".join(f"{kind} required pam_permit.so\n"
                                  for kind in ("auth", "account", "session"))}
