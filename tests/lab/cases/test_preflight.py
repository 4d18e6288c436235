# SPDX-License-Identifier: GPL-2.0-or-later
"""The drivers' preflight: it names an obstacle and its fix, and changes nothing."""
import json
import os
import subprocess
import sys

import pytest

from support.drivers.lan import IP4, IP6, _lan, driver as vip_driver  # noqa: F401
from support.drivers.netfs_util import Driver, Namespace, addresses_of, mac_of
from support.drivers.place import _ext4, _place  # noqa: F401
from support.lab import obstacles
from support.manual import advice
from support.waiting import until

PASSED = ("ok", "")


def obstacle(driver, *options):
    outcome, text = driver.outcome("preflight", *options)
    assert outcome == "busy" and len(text) < 255, text
    return text


def follow(host, text):
    host.run("sh", "-ec", advice.script(text))


def stack_above(place, resource):
    """The place's driver, with one more resource."""
    return place.driver(options=f"}}, {{ {resource}")


def optional_driver(host, folder, resource):
    """The first resource of a stack cannot be optional, so this one has a disk below it."""
    driver = Driver(host, folder / "optional", 'type = "drbd"; resource = "r0";',
                    f"}}, {{ {resource} optional = true;")
    driver.type = resource.split('"')[1]
    return driver


def start_shell(host, script, *wrapper):
    process = host.start(*wrapper, "sh", "-ec", f"{script}; echo; exec sleep 1000", stdout=subprocess.PIPE)
    assert process.stdout.readline() == b"\n"
    return process


def loop_on(place):
    image = f"{place.directory}/image"
    place.host.run("truncate", "-s", "1M", image)
    place.host.run("mkfs.ext4", "-q", image)
    return place.host.run("losetup", "--find", "--show", image).strip()


def assert_clear(driver):
    assert driver.outcome("preflight", "--active") == PASSED
    assert driver.outcome("stop")[0] == "ok"


# ---- a file system on the active node -----------------------------------------------------------

def test_what_the_stop_removes_is_no_obstacle_and_is_left_alone(place):
    driver, disk = place.up(), place.directory
    loop = loop_on(place)
    os.mkdir(f"{place.folder}/image")
    place.host.run("mount", loop, f"{place.folder}/image")
    place.host.run("mkdir", f"{disk}/below")
    place.host.run("mount", "-t", "tmpfs", "none", f"{disk}/below")
    with obstacles.overlay(place.host.run, disk, f"{disk}/merged"):
        users = [place.hold("file"), place.hold("directory", f"{disk}/below")]
        mounts = place.host.run("findmnt")
        assert driver.outcome("preflight", "--active") == PASSED
        assert place.host.run("findmnt") == mounts
        assert [user.poll() for user in users] == [None, None]
        assert driver.outcome("stop")[0] == "ok"


def test_a_container_is_no_obstacle(ext4):
    driver = ext4.up()
    container = ext4.container("private")
    assert driver.outcome("preflight", "--active") == PASSED
    assert not ext4.disk.is_free() and container.poll() is None
    assert ext4.directory in ext4.host.run("cat", f"/proc/{container.pid}/mountinfo")


def test_a_broken_mount_does_not_prevent_its_restart(ext4):
    driver = ext4.up()
    ext4.host.run("mount", "-o", "remount,ro", ext4.directory)
    assert driver.outcome("preflight", "--active") == PASSED
    ext4.host.run("mount", "-t", "tmpfs", "none", ext4.directory)
    assert_clear(driver)
    assert driver.outcome("preflight", "--active") == PASSED


def test_a_swap_file(ext4):
    driver, swap = ext4.up(), f"{ext4.directory}/swap"
    ext4.host.run("sh", "-ec", f"dd if=/dev/zero of={swap} bs=1M count=2; chmod 600 {swap}; mkswap {swap}")
    ext4.host.run("swapon", "--priority", "0", swap)
    try:
        assert f"swap file {swap} (swapoff)" in obstacle(driver, "--active")
    finally:
        ext4.host.run("swapoff", swap)
    assert_clear(driver)


def test_an_nfs_export_unless_the_stack_may_remove_it(ext4):
    """The kernel's table is a file here, since not every kernel has nfsd."""
    driver = ext4.up()
    ext4.host.run("sh", "-ec", "mount -t tmpfs none /proc/fs; mkdir /proc/fs/nfsd\n"
                  f"printf '# Version 1.1\\n{ext4.directory}\\t*(rw)\\n' >/proc/fs/nfsd/exports")
    assert f"NFS export {ext4.directory} (exportfs -u)" in obstacle(driver, "--active")
    server = stack_above(ext4, 'type = "ocf"; agent = "ocf:lab:server";')
    install_agent(ext4.host)
    assert server.outcome("preflight", "--active") == PASSED


def test_an_overlay(place):
    driver = place.up()
    with obstacles.overlay(place.host.run, place.directory, f"{place.folder}/merged") as target:
        text = obstacle(driver, "--active")
        assert advice.commands(text) == [f"umount {target}"]
        follow(place.host, text)
        assert_clear(driver)


def test_an_overlay_in_another_mount_namespace(ext4):
    driver, disk, target = ext4.up(), ext4.directory, f"{ext4.folder}/with space"
    os.mkdir(target)
    container = start_shell(ext4.host, f"mkdir '{disk}/up per' {disk}/work; mount -t overlay none '{target}' "
                            f"-o 'lowerdir=/usr,upperdir={disk}/up per,workdir={disk}/work'",
                            "unshare", "--mount")
    follow(ext4.host, obstacle(driver, "--active"))
    assert_clear(driver)
    assert container.poll() is None


@pytest.mark.parametrize("use", ["exec 9<{loop}", "mount {loop} {folder}; cd {folder}",
                                 "exec unshare -m sh -c 'mount {loop} {folder}; echo; exec sleep 1000'"],
                         ids=["open", "mounted and used", "mounted in a container"])
def test_a_loop_device_in_use(ext4, use):
    driver, folder = ext4.up(), f"{ext4.folder}/image"
    os.mkdir(folder)
    loop = loop_on(ext4)
    user = start_shell(ext4.host, use.format(loop=loop, folder=folder))
    try:
        text = obstacle(driver, "--active")
        assert f"loop device {loop} is in use" in text and user.poll() is None
    finally:
        user.kill()
        user.wait()
    follow(ext4.host, text)
    assert_clear(driver)


def test_a_process_that_is_never_killed(ext4):
    driver = ext4.up()
    os.symlink("/bin/sleep", f"{ext4.folder}/corosync")
    corosync = ext4.host.start("sh", "-c", f"exec {ext4.folder}/corosync 1000 >{ext4.directory}/log")
    until("exec", lambda: ext4.host.run("cat", f"/proc/{corosync.pid}/comm") == "corosync\n", 5)
    assert f"corosync (process {corosync.pid}) uses {ext4.directory}" in obstacle(driver, "--active")
    assert corosync.poll() is None
    corosync.kill()
    corosync.wait()
    assert_clear(driver)


def test_a_freeze_unless_it_is_brief(ext4):
    def frozen_preflight():
        ext4.host.run("fsfreeze", "-f", ext4.directory)
        return ext4.host.start(*driver.words("preflight", "--active"), stdout=subprocess.PIPE)

    driver = ext4.up()
    try:
        brief = frozen_preflight()
        until("it waits", lambda: ext4.host.run("pgrep", "-P", str(brief.pid), check=False), 5)
        ext4.host.run("fsfreeze", "-u", ext4.directory)
        assert brief.wait(10) == 0
        text = json.loads(frozen_preflight().stdout.readline())["text"]
        assert "is frozen" in text
        follow(ext4.host, text)
    finally:
        ext4.host.run("fsfreeze", "-u", ext4.directory, check=False)
    assert_clear(driver)


# ---- a file system on a standby -----------------------------------------------------------------

def test_the_mount_point_is_missing_or_taken(ext4):
    driver = ext4.driver()
    os.rmdir(ext4.directory)
    follow(ext4.host, obstacle(driver))
    assert driver.outcome("preflight") == PASSED
    ext4.host.run("mount", "-t", "tmpfs", "other", ext4.directory)
    assert f"other is already mounted on {ext4.directory}; unmount it" in obstacle(driver)
    ext4.host.run("umount", ext4.directory)
    assert driver.outcome("preflight") == PASSED
    assert ext4.disk.is_free()


def test_the_kernel_lacks_the_type(ext4):
    ext4.fstype = "nosuchfs"
    assert "the kernel does not support file system type nosuchfs" in obstacle(ext4.driver())


def test_a_bind_mount_needs_only_its_mount_point(ext4):
    def with_bind(options):
        return stack_above(ext4, f'type = "filesystem"; name = "queue"; device = "{ext4.directory}/queue"; '
                           f'directory = "{ext4.folder}/spool"; fstype = "none"; options = "{options}";')

    assert with_bind("bind,nofail").outcome("preflight") == PASSED
    driver = with_bind("bind")
    follow(ext4.host, obstacle(driver))
    assert driver.outcome("preflight") == PASSED


# ---- a VIP --------------------------------------------------------------------------------------

@pytest.mark.parametrize("ip, prefix", [(IP4, 24), (IP4, 32), (IP6, 64)])
def test_a_third_host_has_the_vip(lan, tmp_path, ip, prefix):
    active, standby = (vip_driver(lan, tmp_path, node, f"{ip}/{prefix}") for node in "ab")
    runs = [(active, "--active", "--peer-macs", mac_of(lan.hosts["b"])), (active, "--active"),
            (standby, "--peer-macs", mac_of(lan.hosts["a"]))]
    assert active.outcome("start", "--peer-fenced") == PASSED
    with obstacles.duplicate_vip(lan.hosts["client"].run, ip):
        for run in runs:
            assert f"{mac_of(lan.hosts['client'])} on eth0 answers for VIP {ip}; find that" in obstacle(*run)
    for driver, *options in runs:
        assert driver.outcome("preflight", *options) == PASSED
    assert standby.outcome("preflight") == PASSED, "it cannot tell who answers"
    assert active.outcome("monitor") == PASSED and ip not in addresses_of(lan.hosts["b"])


def test_an_answering_switch_is_no_obstacle(lan, tmp_path):
    active, standby = (vip_driver(lan, tmp_path, node) for node in "ab")
    assert active.outcome("start") == PASSED
    with obstacles.answering_switch(lan.switch.run, IP4, "br0", ("to-a", "to-b")):
        assert active.outcome("preflight", "--active") == PASSED
        assert standby.outcome("preflight", "--peer-macs", mac_of(lan.hosts["a"])) == PASSED


def test_a_broken_link_is_an_obstacle_only_on_a_standby(lan, tmp_path):
    host = lan.hosts["a"]
    missing = vip_driver(lan, tmp_path, ip="10.77.0.101/24", interface="eth7")
    assert "interface eth7 does not exist" in obstacle(missing)
    assert missing.outcome("preflight", "--active") == PASSED
    driver = vip_driver(lan, tmp_path)
    host.run("ip", "link", "set", "eth0", "down")
    follow(host, obstacle(driver))
    until("the link is up", lambda: driver.outcome("preflight") == PASSED, 5)
    lan.unplug("a")
    until("the carrier is lost", lambda: "has no carrier" in driver.outcome("preflight")[1], 5)
    assert driver.outcome("preflight", "--active") == PASSED
    optional = optional_driver(host, tmp_path, f'type = "address"; ip = "{IP4}/24"; interface = "eth0";')
    assert optional.outcome("preflight") == PASSED


def test_the_standby_has_the_vip(lan, tmp_path):
    host, driver = lan.hosts["a"], vip_driver(lan, tmp_path)
    host.run("ip", "addr", "add", f"{IP4}/24", "dev", "eth0")
    follow(host, obstacle(driver))
    assert driver.outcome("preflight") == PASSED


# ---- Zimbra and agents --------------------------------------------------------------------------

@pytest.fixture(name="host")
def _host():
    host = Namespace("--net", "--mount")
    yield host
    host.close()


def install_agent(host):
    host.run("sh", "-ec", "install -D /bin/false $OCF_ROOT/resource.d/lab/server")


@pytest.fixture(autouse=True)
def _ocf_root(monkeypatch, tmp_path):
    monkeypatch.setenv("OCF_ROOT", f"{tmp_path}/ocf")


def test_zimbra_lacks_its_user_or_a_port(host, tmp_path):
    def zimbra(user):
        return Driver(host, tmp_path / "conf", f'type = "zimbra"; directory = "{tmp_path}"; user = "{user}";')

    assert "user nosuchuser does not exist; install" in obstacle(zimbra("nosuchuser"))
    driver = zimbra("nobody")
    server = host.start(sys.executable, "-c", "import signal, socket; s = socket.socket(); s.bind(('', 25)); "
                        "s.listen(); print(flush=True); signal.pause()", stdout=subprocess.PIPE)
    server.stdout.readline()
    assert f"(process {server.pid}) listens on port 25" in obstacle(driver)
    assert driver.outcome("preflight", "--active") == PASSED
    server.kill()
    server.wait()
    assert driver.outcome("preflight") == PASSED


def test_an_agent_is_missing(host, tmp_path):
    resource = 'type = "ocf"; agent = "ocf:lab:server";'
    required = Driver(host, tmp_path / "required", resource)
    optional = optional_driver(host, tmp_path, resource)
    assert "no OCF agents found" in obstacle(required)
    assert optional.outcome("preflight") == PASSED
    assert "no OCF agents found" in obstacle(optional, "--active"), "its stop would fail"
    install_agent(host)
    assert required.outcome("preflight") == PASSED
