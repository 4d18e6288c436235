# SPDX-License-Identifier: GPL-2.0-or-later
"""cn=config of one LDAP server among several, in the layout that Zimbra's zmldapenablereplica and
zmldapenable-mmr leave: delta replication from an access log, which is database 2 on a master."""

import os
from typing import Optional

from support.lab.cluster import FULL_ZIMBRA, PACKAGES, read

CORE_SCHEMA = f"{PACKAGES}/zimbra-servers/etc/ldap/schema/core.ldif"
ADMIN = ("-x", "-D", "uid=zimbra,cn=admins,cn=zimbra", "-w", "lab-ldap-password")
# Zimbra's replicas try again after 60 s, and probe an idle connection after 240 s.
PATIENCE = 'retry="2 +" keepalive=5:10:3'
MAIN = "dn: olcDatabase={2}mdb,cn=config\n"

ACCESS_LOG = """dn: olcDatabase={2}mdb,cn=config
objectClass: olcMdbConfig
olcDatabase: {2}mdb
olcSuffix: cn=accesslog
olcRootDN: cn=config
olcSizeLimit: unlimited
olcDbDirectory: /opt/zimbra/data/ldap/accesslog/db
olcDbMaxSize: 85899345920
olcDbIndex: entryCSN,objectClass,reqEnd,reqResult,reqStart eq
olcDbEnvFlags: writemap
olcDbEnvFlags: nometasync
olcDbNoSync: TRUE

dn: olcOverlay={0}syncprov,olcDatabase={2}mdb,cn=config
objectClass: olcSyncProvConfig
olcOverlay: {0}syncprov
olcSpNoPresent: TRUE
olcSpReloadHint: TRUE

"""
PROVIDER = """
dn: olcOverlay={0}syncprov,olcDatabase={2}mdb,cn=config
objectClass: olcSyncProvConfig
olcOverlay: {0}syncprov
"""
LOGGING = """olcSpCheckpoint: 20 10
olcSpSessionlog: 10000000

dn: olcOverlay={1}accesslog,olcDatabase={2}mdb,cn=config
objectClass: olcAccessLogConfig
olcOverlay: {1}accesslog
olcAccessLogDB: cn=accesslog
olcAccessLogOps: writes
olcAccessLogSuccess: TRUE
olcAccessLogPurge: 01+00:00 00+04:00
"""


def _consumer(provider: str) -> str:
    return (f"olcSyncrepl: rid=100 provider={provider} bindmethod=simple binddn={ADMIN[2]} "
            f'credentials={ADMIN[4]} searchbase="" logbase=cn=accesslog syncdata=accesslog '
            'logfilter="(&(objectClass=auditWriteObject)(reqResult=0))" schemachecking=off '
            f"type=refreshAndPersist {PATIENCE}\n")


def config(home: str, is_master: bool = True, provider: Optional[str] = None, server_id: int = 0) -> str:
    """The LDIF for a server whose files are below `home`, as they are below /opt/zimbra. provider: the URL
    that a replica or a further master follows; server_id: of one among several masters."""
    head, main = read(os.path.join(FULL_ZIMBRA, "conf", "config.ldif")).split(MAIN)
    head = head.replace("/opt/zimbra/lab/core.ldif", CORE_SCHEMA).replace(
        "back_mdb\n", "back_mdb\nolcModuleLoad: syncprov\nolcModuleLoad: accesslog\n")
    main = MAIN + main + (_consumer(provider) if provider else "")
    if server_id:
        head = head.replace("cn: config\n", f"cn: config\nolcServerID: {server_id}\n")
        main += "olcMirrorMode: TRUE\n"
    if is_master:
        main = ACCESS_LOG + (main + PROVIDER + LOGGING).replace("{2}mdb", "{3}mdb")
    else:
        main += f"olcUpdateRef: {provider}\n{PROVIDER}"
    return (head + main).replace("/opt/zimbra", home)
