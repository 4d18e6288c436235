# SPDX-License-Identifier: GPL-2.0-or-later
"""A sample of test_saved_mail_ways.py and test_saved_mail_faults.py, for the regular suite."""

from support.zimbra.saved_mail import pairs, recovery  # noqa: F401


def test_an_interrupted_recovery_after_an_accepted_loss_brings_every_mail_back(recovery):
    case = recovery("accepted_loss", "cut")
    case.check_preview(case.kept)
    case.interrupt("ctrl_c", case.kept, ["copying"])
    case.interrupt("lost_ssh", case.discarded, ["zmmailbox-import"])
    case.finish(case.kept)
    case.check_outcome()
