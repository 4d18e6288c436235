# SPDX-License-Identifier: GPL-2.0-or-later
"""What the daemons tell an alert command, on all nodes."""
import contextlib
import json

from support.lab.cluster import read
from support.waiting import until

CONF = "/etc/zcsmgr/zcsmgr.conf"


class Told:
    def __init__(self, lab):
        self.lab = lab

    def by(self, node):
        """What that node has told so far."""
        path = self.lab.node_path(node, "var", "upper", "lib", "told")
        return [json.loads(line) for line in read(path, "").splitlines()]

    def in_the_end(self, code):
        """Records of that code, when each node has told something that came later."""
        for node in self.lab.nodes:
            text = self.lab.exec(node, "cat", CONF).stdout
            self.lab.put(node, CONF, "nonsense")
            self.lab.zcsmgr(node, "reload", check=False)
            self.lab.put(node, CONF, text)  # `status` warns of a file that stays invalid
        for node in self.lab.nodes:
            until("it tells its own", lambda n=node: any(
                record["code"] == "CONFIG_REFUSED" for record in self.by(n)))
        return [record for node in self.lab.nodes for record in self.by(node)
                if record["code"] == code]


@contextlib.contextmanager
def telling(lab):
    text = read(lab.node_path(1, "etc", "upper", "zcsmgr", "zcsmgr.conf"))
    for node in lab.nodes:
        lab.put(node, "/etc/zcsmgr/tell", "#!/bin/sh\nexec cat >>/var/lib/told\n")
        lab.exec(node, "chmod", "755", "/etc/zcsmgr/tell")
        lab.put(node, CONF, text + 'alerts = ( { command = "/etc/zcsmgr/tell"; } );\n')
    lab.zcsmgr(1, "reload")
    yield Told(lab)
    for node in lab.nodes:
        lab.put(node, CONF, text)
    lab.zcsmgr(2, "reload")
