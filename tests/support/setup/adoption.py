# SPDX-License-Identifier: GPL-2.0-or-later
"""An adoption by copy of this machine alone, with the record of earlier calls."""

import time

from base.changes import Changes
from base.console import Console
from base.host import Host
from base.record import Record
from base.review import Review
from verbs.setup.spec import BY_COPY, Node, Pair, Spec


def open_pair(disk):
    here, console = Host("zcsmgr"), Console(False)
    record = Record(here, "setup")
    if not record.resumed:
        spec = Spec([Node(here.name, here.uname)])
        vars(spec.nodes[0]).update(disk=disk, interface="lo")
        vars(spec).update(adoption=BY_COPY, uuid="0a0b0c0d-0000-4000-8000-000000000001", began=time.time(),
                          vip="172.17.18.190", network="172.17.18.0/24")
        record.answers = spec.to_json()
        record.save()
    changes = Changes(console, record, None)
    return Pair(Spec.from_json(record.answers), here, here, Review(console), changes, {})
