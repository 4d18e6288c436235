# SPDX-License-Identifier: GPL-2.0-or-later
"""What an interrupted installer of Zimbra leaves behind, and how it must be continued."""
from typing import List

from base.host import Host
from base.outcome import Failure, Refusal

SAVED_CONFIG = ".saveconfig"  # made before the first question
CONFIGURE = "libexec/zmsetup.pl"
NAMES_SHOWN = 5


def entries(host: Host, home: str) -> List[str]:
    """Those of Zimbra's directory that may hold data."""
    return [name for name in host.entries(home) if name != SAVED_CONFIG or host.entries(f"{home}/{name}")]


def require_no_data(host: Host, home: str) -> None:
    """Names what is there, since plain `ls` may show nothing."""
    names = sorted(entries(host, home))
    if names:
        shown = ", ".join(names[:NAMES_SHOWN] + ["..."] * (len(names) > NAMES_SHOWN))
        raise Refusal(f"{home} is not empty ({shown}), and may hold mail. Only the node on which you type "
                      f"the command may have data. If nobody needs the files, move them away on {host.name}")


def failure(host: Host, code: int) -> Failure:
    """For an installer that has ended without finishing. After a declined question, its code may be 0."""
    return Failure(f"Zimbra's installer has not finished on {host.name}: exit code {code}. Read the newest "
                   "/tmp/install.log.* or /tmp/zmsetup.*.log there")


def lacks_only_configuration(host: Host, home: str) -> bool:
    """install.sh would now take the packages for an older release, and fail to upgrade them."""
    last_session = host.text(f"{home}/.install_history").rpartition("INSTALL SESSION ")[2]
    return last_session.startswith("COMPLETE") and bool(host.which(f"{home}/{CONFIGURE}"))
