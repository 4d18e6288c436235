# SPDX-License-Identifier: GPL-2.0-or-later
"""The daemon's rules about fence agents and secrets, as zcsmgr answers them, and the memory limit that must
not apply to those queries."""
import resource
from contextlib import contextmanager
from typing import Dict, Iterable, Iterator, Optional

from base.host import Host
from node import query

MEMORY = 512 << 20  # references can expand a small file enormously


def limit_memory() -> None:
    soft, hard = resource.getrlimit(resource.RLIMIT_AS)
    if soft == resource.RLIM_INFINITY or soft > MEMORY:
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY, hard))


@contextmanager
def _without_memory_limit() -> Iterator[None]:
    """A child inherits the limit, and a build with the address sanitizer reserves terabytes."""
    soft, hard = resource.getrlimit(resource.RLIMIT_AS)
    resource.setrlimit(resource.RLIMIT_AS, (hard, hard))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_AS, (soft, hard))


class DaemonRules:
    """Asks once for each name."""

    def __init__(self, zcsmgr: str) -> None:
        self.host = Host(zcsmgr)
        self.flaws: Dict[str, Optional[str]] = {}
        self.options: Dict[str, query.Option] = {}

    def flaw(self, agent: str) -> Optional[str]:
        """What the agent does instead of a power-off."""
        if agent not in self.flaws:
            self._ask(agent, [])
        return self.flaws[agent]

    def withheld(self, agent: str, options: Iterable[str]) -> Dict[str, str]:
        """The options whose absence changes what the agent does, each with the reason for withholding it."""
        names = list(options)
        unknown = [name for name in names if name not in self.options]
        if unknown:
            self._ask(agent, unknown)
        return {name: why for name in names for why in [self.options[name].withheld] if why}

    def config(self, text: str) -> query.Config:
        with _without_memory_limit():
            return query.config(self.host, text)

    def _ask(self, agent: str, options: Iterable[str]) -> None:
        with _without_memory_limit():
            answer = query.fence_agent(self.host, agent, options)
        self.flaws[agent] = answer.flaw
        self.options.update(answer.options)
