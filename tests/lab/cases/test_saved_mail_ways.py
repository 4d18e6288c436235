# SPDX-License-Identifier: GPL-2.0-or-later
"""However a pair has come to a choice between its replicas, the recovery loses no mail and doubles none."""

import pytest

from support.zimbra.parting import PATIENCE_S, WAYS
from support.zimbra.saved_mail import pairs, recovery  # noqa: F401


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("ending", ("stop", "cut"))
def test_every_mail_of_both_replicas_is_in_its_mailbox_once(recovery, way, ending):
    case = recovery(way, ending)
    node = case.kept if ending == "stop" else case.discarded
    if (way, ending) == ("standby_restored", "stop"):
        assert "`zcsmgr stop zimbra`" in case.ask(node, *case.command, "--yes", code=1)["text"]
        case.lab.zcsmgr(node, "stop", "zimbra", timeout=PATIENCE_S)
    case.check_preview(3 - node)
    answer = case.finish(node)
    if way in ("standby_restored", "both_rolled_back") and ending == "stop":
        assert "`zcsmgr recover-mail zimbra`" in answer["text"]
        case.lab.zcsmgr(node, "start", "zimbra", timeout=PATIENCE_S)
        case.ask(node, "recover-mail", "zimbra", "--yes")
    case.check_outcome()
