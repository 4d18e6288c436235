# SPDX-License-Identifier: GPL-2.0-or-later
"""Two machines and a witness, a third corosync node that stores nothing, instead of fence agents."""

import pytest

from support.lab.stage import reset
from support.vm.third_vote import configure, daemon_stands_still, gone_before_taken_over, links_are_cut


@pytest.fixture(scope="module")
def built(built):
    before = built.options["mode"]
    reset(built, home=False)
    configure(built, "witness")
    witness = built.start_witness()
    yield built
    built.restore()
    built.wait_settled()
    configure(built, before)
    witness.kill()
    witness.wait()


@pytest.mark.parametrize("fault", (links_are_cut, daemon_stands_still),
                         ids=lambda fault: fault.__name__)
def test_the_loser_is_gone_before_the_other_takes_over(lab, mail, active, passive, fault):
    gone_before_taken_over(lab, mail, active, passive, fault)
