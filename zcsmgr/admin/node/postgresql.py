# SPDX-License-Identifier: GPL-2.0-or-later
"""PostgreSQL as Debian's packages install it: with one cluster, which is named main."""
import os

from base.host import Host
from base.outcome import Refusal

FORMER_VERSION = "15"  # A record of zcsmgr 0.2.0 names no version.
DATA = "/var/lib/postgresql"


def unit(version: str) -> str:
    return f"postgresql@{version}-main"


def settings_directory(version: str) -> str:
    return f"/etc/postgresql/{version}/main"


def data_directory(version: str) -> str:
    return f"{DATA}/{version}/main"


def find_version(host: Host) -> str:
    """All of DATA is replicated, so a second cluster would lose its files whenever the service moves."""
    if not host.matches("/usr/lib/postgresql/*/bin/postgres"):
        raise Refusal("install the package postgresql")
    clusters = [os.path.relpath(os.path.dirname(path), "/etc/postgresql")
                for path in host.matches("/etc/postgresql/*/*/postgresql.conf")]
    if len(clusters) != 1 or not clusters[0].endswith("/main"):
        raise Refusal("setup needs exactly one PostgreSQL cluster, named main, but found "
                      f"{', '.join(clusters) or 'none'}. See `pg_lsclusters`, and the commands "
                      "pg_createcluster, pg_renamecluster and pg_upgradecluster")
    version = os.path.dirname(clusters[0])
    if not host.exists(f"/usr/lib/postgresql/{version}/bin/postgres"):
        raise Refusal(f"the cluster {clusters[0]} has no server. Install the package postgresql-{version}")
    return version
