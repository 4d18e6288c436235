# SPDX-License-Identifier: GPL-2.0-or-later
"""zimbra-common-mbox-conf overwrites localconfig.xml, which has all passwords, with a file without keys."""
import re

from base.host import Host
from base.outcome import Refusal
from zimbra.zimbra import HOME, PACKAGE_FILES, USER, as_user

FILE = f"{HOME}/conf/localconfig.xml"
COPY = f"{FILE}.zcsmgr"  # The daemon keeps it too; see zimbra_localconfig.h.


def _read(host: Host, path: str) -> str:
    text = host.attempt(*as_user("cat", path)).output
    return text if '"zimbra_server_hostname"' in text and "</localconfig>" in text else ""


def require_unconfigured(host: Host) -> None:
    """With a server's passwords, the standby's scripts and installer could change the shared LDAP."""
    path = FILE.replace(HOME, PACKAGE_FILES)
    if re.search(r'"ldap_(master_)?url">\s*<value>\s*ldap', host.text(path)):
        raise Refusal(f"the standby's packages would reach the servers of a configured Zimbra. Move {path} "
                      "away, and repeat the command")


def preserve(host: Host) -> str:
    """Renews the copy of a complete file, or else puts the copy back. Returns the text."""
    host.run("chown", "--no-dereference", USER, f"{HOME}/conf")  # rpm gives it to root, until zmfixperms runs
    texts = {path: _read(host, path) for path in (FILE, COPY)}
    text = texts[FILE] or texts[COPY]
    if not text:
        raise Refusal(f"{FILE} is damaged, and has no copy. Restore it from a backup, and repeat the command")
    script = 'umask 027; rm -f "$0.new"; dd of="$0.new" conv=fsync; mv -fT "$0.new" "$0"; sync "${0%/*}"'
    for path in texts:
        if texts[path] != text:
            host.run(*as_user("sh", "-ec", script, path), stdin=text)
    return text
