# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr setup --service postgresql` detects the version."""
import json

import pytest

from support.setup.setup_hosts import Hosts


@pytest.fixture
def hosts(tmp_path):
    made = Hosts(tmp_path)
    try:
        for machine in made.both:  # The host may have no /usr/lib/postgresql, and must not get one.
            machine.shell("""mkdir /run/upper /run/work
                mount -t overlay -o lowerdir=/usr/lib,upperdir=/run/upper,workdir=/run/work none /usr/lib
                mkdir -p /usr/lib/postgresql""")
        yield made
    finally:
        made.close()


def install(machine, *versions):
    machine.shell(f"""
        mount -t tmpfs none /usr/lib/postgresql; rm -rf /etc/postgresql
        for version in {' '.join(versions)}; do
            install -D /dev/null /usr/lib/postgresql/$version/bin/postgres
            install -D /dev/null /etc/postgresql/$version/main/postgresql.conf
        done""")


def test_both_nodes_need_one_cluster_of_the_same_version(hosts):
    options = f"{hosts.answers} --service postgresql --write {hosts.folder}/out"

    def obstacles():
        return {one["node"]: one["text"] for one in hosts.setup(options, 1)["obstacles"]}

    install(hosts.here, "16", "17")
    install(hosts.peer)
    found = obstacles()
    assert "found 16/main, 17/main" in found["astapor"]
    assert found["braavos"] == "install the package postgresql"
    install(hosts.here, "17")
    install(hosts.peer, "16")
    assert "it has PostgreSQL 16, and astapor has 17" in obstacles()["braavos"]
    install(hosts.peer, "17")
    hosts.peer.shell("mkdir -p /var/lib/postgresql/17/main/base/16384")
    assert "databases of its own" in obstacles()["braavos"]
    hosts.peer.shell("rm -r /var/lib/postgresql")
    plan = json.dumps(hosts.setup(options, 0)["steps"])
    assert "postgresql@17-main" in plan and "/etc/postgresql/17/main/pg_hba.conf" in plan
    config = (hosts.folder / "out" / "zcsmgr.conf").read_text()
    assert '"postgresql@17-main.service"' in config and '"/etc/postgresql/17/main/*.conf"' in config
    assert "15-main" not in plan + config and "15/main" not in plan + config
