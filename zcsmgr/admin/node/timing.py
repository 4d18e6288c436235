# SPDX-License-Identifier: GPL-2.0-or-later
"""The one table of times for new configurations. The daemon's own defaults are shorter, and must stay so,
because existing files rely on them. tests/cli/test_default_times.py compares the examples and `zcsmgr check`
with this table."""
from typing import NamedTuple, Optional


class Timing(NamedTuple):
    token_ms: int
    qdevice_ms: int
    qdevice_sync_ms: int
    watchdog_s: int
    # None: the setting is left out.
    stall_grace_s: Optional[int] = None
    carrier_grace_s: Optional[int] = None
    lease_s: Optional[int] = None
    # With one Corosync link, the lease must outlast a restart of the switch. Without fence agents every
    # failover waits for the lease, so it is shorter there.
    one_link_lease_s: Optional[int] = None
    one_link_unfenced_lease_s: Optional[int] = None

    def lease_for(self, has_second_link: bool, has_agents: bool) -> Optional[int]:
        if has_second_link:
            return self.lease_s
        return self.one_link_lease_s if has_agents else self.one_link_unfenced_lease_s

    def lengthened(self, stall_s: int) -> "Timing":
        """Returns times that ride out at least stall_s. The watchdog and the leases keep their margins."""
        extra_s = max(0, stall_s - (self.stall_grace_s or 0))
        names = ("stall_grace_s", "watchdog_s", "lease_s", "one_link_lease_s", "one_link_unfenced_lease_s")
        return self._replace(**{name: getattr(self, name) + extra_s for name in names if getattr(self, name)})


TIMINGS = {"patient": Timing(1000, 3000, 6000, 35, stall_grace_s=30, carrier_grace_s=60, lease_s=45,
                             one_link_lease_s=150, one_link_unfenced_lease_s=75),
           "fast": Timing(1000, 3000, 6000, 5),
           "tolerant": Timing(3000, 10000, 30000, 10)}
