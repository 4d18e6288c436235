# SPDX-License-Identifier: GPL-2.0-or-later
"""Who keeps a file system busy when it must be unmounted: found, named, and ended."""
import os
import pty
import signal
import subprocess
import time

import pytest

from support.drivers.netfs_util import command
from support.drivers.place import _ext4, _place  # noqa: F401
from support.waiting import until


def ended(process, name="python3", user="root"):
    """What the record has of it."""
    return f"killed: {name} ({process.pid}, {user})"


def stop(driver, seconds=60, most=6.0, least=0.0):
    """Stops it with that timeout, and in a time within these limits. Its outcome and text."""
    begun = time.monotonic()
    result = driver.outcome("stop", "--timeout", str(seconds))
    assert least <= time.monotonic() - begun <= most, result
    return result


def read(process, name):
    with open(f"/proc/{process.pid}/{name}", encoding="ascii") as file:
        return file.read()


def is_called(process, name):
    return read(process, "comm") == f"{name}\n"


# ---- processes ----------------------------------------------------------------------------------

@pytest.mark.parametrize("way", ["directory", "file", "memory", "socket"])
def test_a_holder_is_asked_to_end(place, way):
    driver = place.up()
    holder = place.hold(way)
    assert stop(driver) == ("ok", ended(holder))
    assert holder.wait(1) == -15
    assert place.disk.is_free()


@pytest.mark.parametrize("way", ["first_thread_ended", "thread_apart", "in_a_socket",
                                 "in_a_socket_in_a_socket"])
def test_a_hidden_holder_is_asked_to_end(ext4, way):
    driver = ext4.up()
    holder = ext4.hold(way)
    assert stop(driver) == ("ok", ended(holder))
    assert holder.wait(1) == -15
    assert ext4.disk.is_free()


def test_a_program_that_runs_from_there_is_asked_to_end(ext4):
    driver = ext4.up()
    ext4.host.run("cp", "/bin/sleep", f"{ext4.directory}/sleep")
    holder = ext4.host.start(f"{ext4.directory}/sleep", "1000")
    until("it runs", lambda: os.path.basename(os.readlink(f"/proc/{holder.pid}/exe")) == "sleep", 5)
    assert stop(driver) == ("ok", ended(holder, "sleep"))
    assert holder.wait(1) == -15


def test_who_has_a_file_open_and_does_not_listen_is_killed_at_half_time(ext4):
    driver = ext4.up()
    holder = ext4.hold("busy_and_stubborn")
    assert stop(driver, 6, least=2) == ("ok", ended(holder))
    assert holder.wait(1) == -9


def test_who_only_stands_there_and_does_not_listen_is_killed_after_a_second(ext4):
    driver = ext4.up()
    holder = ext4.hold("stubborn")
    assert stop(driver, least=1) == ("ok", ended(holder))
    assert holder.wait(1) == -9


def test_a_shell_on_a_terminal_ends_at_once(ext4):
    """It ignores SIGTERM."""
    driver = ext4.up()
    terminal, end = pty.openpty()
    shell = ext4.host.start("setsid", "--ctty", "bash", "--norc", "-i", cwd="/", stdin=end,
                            stdout=end, stderr=end)
    os.write(terminal, f"cd {ext4.directory} && echo in$((1))side\n".encode())
    said = b""
    while b"in1side" not in said:
        said += os.read(terminal, 4096)
    assert stop(driver) == ("ok", ended(shell, "bash"))
    assert shell.wait(1) in (-1, 129)
    os.close(end)
    os.close(terminal)


def test_a_suspended_program_ends_at_once(ext4):
    driver = ext4.up()
    holder = ext4.hold("file")
    holder.send_signal(signal.SIGSTOP)
    assert stop(driver) == ("ok", ended(holder))
    assert holder.wait(1) == -15


def test_many_holders_all_end(ext4):
    driver = ext4.up()
    script = f"cd {ext4.directory}; for i in $(seq 150); do sleep 1000 & done; echo ready; wait"
    holders = ext4.host.start("sh", "-c", script, stdout=subprocess.PIPE, text=True)
    assert holders.stdout.readline() == "ready\n"
    outcome, text = stop(driver)
    named = text.split("; ")[0].count(", root)")
    assert outcome == "ok" and text.endswith(f"; {151 - named} more killed")
    assert holders.wait(1) == -15


def test_nobody_else_is_harmed(ext4):
    driver = ext4.up()
    bystander = ext4.hold("stubborn", ext4.folder)
    listener = ext4.hold("socket", ext4.folder)
    waiting = ext4.hold("in_a_socket", ext4.folder)
    holder = ext4.hold("busy_and_stubborn")
    assert stop(driver, 3, 3)[0] == "ok"
    assert holder.wait(1) == -9
    assert [one.poll() for one in (bystander, listener, waiting)] == [None] * 3


def test_an_ancestor_is_never_killed_but_named(ext4):
    driver = ext4.up()
    words = " ".join(driver.words("stop", "--timeout", "4"))
    begun = time.monotonic()
    daemon = ext4.host.start("sh", "-c", f"cd {ext4.directory}; {words}; true",
                             stdout=subprocess.PIPE, text=True)
    said = daemon.communicate(timeout=10)[0]
    assert time.monotonic() - begun < 4, "it says so before it is killed itself"
    assert daemon.returncode == 0
    assert '"outcome": "busy"' in said
    assert f"sh ({daemon.pid}: current directory; never killed)" in said


def test_corosync_is_never_killed_but_named(ext4):
    """And soon: nothing else can come of it."""
    driver = ext4.up()
    os.symlink("/bin/sleep", f"{ext4.folder}/corosync")
    corosync = ext4.host.start("sh", "-c", f"cd {ext4.directory}; exec {ext4.folder}/corosync 1000")
    until("exec", lambda: is_called(corosync, "corosync"), 5)
    outcome, text = stop(driver, most=12)
    assert outcome == "busy"
    assert f"corosync ({corosync.pid}: current directory; never killed)" in text
    assert corosync.poll() is None


def test_a_user_who_calls_his_program_corosync_is_not_spared(ext4):
    driver = ext4.up()
    program = f"{ext4.directory}/corosync-mine"
    ext4.host.run("cp", "/bin/sleep", program)
    ext4.host.run("chmod", "755", ext4.directory)
    user = "setpriv --reuid=65534 --regid=65534 --clear-groups"
    holder = ext4.host.start("sh", "-c",
                             f"cd {ext4.directory}; exec {user} ./corosync-mine 1000")
    until("exec", lambda: is_called(holder, "corosync-mine"), 5)
    assert stop(driver) == ("ok", ended(holder, "corosync-mine", "nobody"))
    assert holder.wait(1) == -15


# ---- mounts below -------------------------------------------------------------------------------

def test_mounts_below_go_first(ext4):
    driver = ext4.up()
    ext4.host.run("mkdir", "-p", f"{ext4.directory}/tmp")
    ext4.host.run("mount", "-t", "tmpfs", "outer", f"{ext4.directory}/tmp")
    ext4.host.run("mkdir", f"{ext4.directory}/tmp/inner")
    ext4.host.run("mount", "-t", "tmpfs", "inner", f"{ext4.directory}/tmp/inner")
    ext4.host.run("mkdir", f"{ext4.directory}/store")
    ext4.host.run("mount", "--bind", f"{ext4.directory}/store", f"{ext4.directory}/tmp/inner")
    holder = ext4.hold("directory", f"{ext4.directory}/tmp")
    assert stop(driver)[0] == "ok"
    assert holder.wait(1) == -15
    assert ext4.mounts() == [] and ext4.disk.is_free()
    assert ext4.folder not in ext4.host.run("findmnt", "-rn", "-o", "TARGET")


def test_a_mount_below_of_the_systems_own_disk_goes_without_harm(ext4):
    """Its holders hold the system's disk, as everybody does."""
    driver = ext4.up()
    ext4.host.run("mkdir", f"{ext4.directory}/log")
    os.mkdir(f"{ext4.folder}/log")
    ext4.host.run("mount", "--bind", f"{ext4.folder}/log", f"{ext4.directory}/log")
    holder = ext4.hold("directory", f"{ext4.directory}/log")
    outcome, text = stop(driver)
    assert outcome == "ok" and f" on {ext4.directory}/log" in text
    assert holder.poll() is None


def test_a_dead_server_below_holds_nothing_up(ext4):
    """Another machine's disk, for backups. Whoever looks at it waits for ever."""
    driver = ext4.up()
    ext4.host.run("mkdir", f"{ext4.directory}/nas")
    ext4.hold("dead_server", f"{ext4.directory}/nas")
    waiting = ext4.host.start("ls", f"{ext4.directory}/nas")
    until("it waits", lambda: "fuse" in read(waiting, "wchan"), 5)
    assert stop(driver) == (
        "ok", f"also removed (restore manually): nas:/backup on {ext4.directory}/nas")
    assert ext4.disk.is_free()
    assert waiting.poll() is None


# ---- other mount namespaces ---------------------------------------------------------------------

def test_it_is_unmounted_in_other_mount_namespaces(ext4):
    """Where mounts follow those of the host, as with the services of systemd, there is nothing to
    do."""
    ext4.host.run("mount", "--make-rshared", "/")
    bystander = ext4.container("slave")
    driver = ext4.up()
    follower = ext4.container("slave")
    container = ext4.container("private")
    assert stop(driver) == (
        "ok", f"unmounted in the mount namespace of sleep ({container.pid}, root)")
    assert ext4.disk.is_free()
    assert [one.poll() for one in (bystander, follower, container)] == [None] * 3


def test_a_users_own_mount_namespace_ends(ext4):
    """Any local user can make one, and nothing can be unmounted there."""
    driver = ext4.up()
    container = ext4.container("private", "--user", "--map-root-user")
    assert stop(driver) == ("ok", ended(container, "sleep"))
    assert container.wait(1) == -15
    assert ext4.disk.is_free()


def test_only_who_uses_it_in_another_mount_namespace_ends(ext4):
    driver = ext4.up()
    container = ext4.container("private")
    user = subprocess.Popen(["nsenter", "--target", str(container.pid), "--mount", "--wd=/", "sh",
                             "-c", f"cd {ext4.directory}; echo; exec sleep 1000"],
                            stdout=subprocess.PIPE)
    user.stdout.readline()
    outcome, text = stop(driver)
    assert outcome == "ok" and ended(user, "sleep") in text
    assert user.wait(1) == -15
    assert container.poll() is None
    assert ext4.disk.is_free()


@pytest.mark.parametrize("kept", ["descriptor", "mount"])
def test_it_is_unmounted_in_a_mount_namespace_without_a_process(ext4, kept):
    driver = ext4.up()
    name = f"{ext4.folder}/namespace"
    with open(name, "w", encoding="ascii"):
        pass

    def keep():
        """The kernel takes some namespaces for older than the host's, and refuses to mount them."""
        container = ext4.container("private")
        source = f"/proc/{container.pid}/ns/mnt"
        if kept == "mount":
            done = subprocess.run(ext4.host.words("mount", "--bind", source, name), check=False,
                                  capture_output=True).returncode == 0
        else:
            keeper = ext4.host.start("sh", "-c", f"exec 9<{source}; echo; exec sleep 1000",
                                     stdout=subprocess.PIPE)
            done = keeper.stdout.readline() == b"\n"
        container.kill()
        container.wait()
        return done
    until("a namespace is kept", keep, 30)
    assert stop(driver)[0] == "ok"
    assert ext4.disk.is_free()
    if kept == "mount":
        ext4.host.run("umount", name)


# ---- users within the kernel --------------------------------------------------------------------

def loops_on(disk):
    """The loop devices on the disk or on its files. A name identifies none of them: a test that runs in
    parallel may get the same one as soon as it is free."""
    number = os.stat(disk.device).st_rdev
    wanted = {disk.device, f"{os.major(number)}:{os.minor(number)}"}
    lines = command("losetup", "--list", "--noheadings", "--output", "NAME,BACK-MAJ:MIN,BACK-FILE")
    return [line.split()[0] for line in lines.splitlines() if wanted & set(line.split()[1:])]


@pytest.mark.parametrize("mounted", [False, True])
def test_a_loop_device_on_it_is_detached(ext4, mounted):
    driver = ext4.up()
    image, place = f"{ext4.directory}/image", f"{ext4.folder}/place"
    ext4.host.run("truncate", "-s", "1M", image)
    ext4.host.run("mkfs.ext4", "-q", image)
    loop = ext4.host.run("losetup", "--find", "--show", image).strip()
    if mounted:
        os.mkdir(place)
        ext4.host.run("mount", loop, place)
    told = f"{loop} on {place}, loop device {loop}" if mounted else f"loop device {loop}"
    assert loops_on(ext4.disk) == [loop]
    assert stop(driver) == ("ok", f"also removed (restore manually): {told}")
    assert ext4.disk.is_free()
    assert loops_on(ext4.disk) == []


def test_an_image_that_was_mounted_with_the_loop_option_is_reported(ext4):
    """The kernel frees such a loop device at the unmount."""
    driver = ext4.up()
    image, place = f"{ext4.directory}/image", f"{ext4.folder}/place"
    ext4.host.run("truncate", "-s", "1M", image)
    ext4.host.run("mkfs.ext4", "-q", image)
    os.mkdir(place)
    ext4.host.run("mount", "-o", "loop", image, place)
    loop, = loops_on(ext4.disk)
    assert stop(driver) == ("ok", f"also removed (restore manually): {loop} on {place}, loop device {loop}")
    assert ext4.disk.is_free()
    assert loops_on(ext4.disk) == []


def test_a_loop_device_in_use_is_named(ext4):
    driver = ext4.up()
    image = f"{ext4.directory}/image"
    ext4.host.run("truncate", "-s", "1M", image)
    loop = ext4.host.run("losetup", "--find", "--show", image).strip()
    user = os.open(loop, os.O_RDONLY | os.O_EXCL)
    try:
        outcome, text = stop(driver, most=12)
        assert outcome == "busy" and f"losetup -d {loop}" in text
    finally:
        os.close(user)
        assert stop(driver)[0] == "ok"


def test_a_loop_device_on_its_disk_is_detached(ext4):
    """It would keep a DRBD device from becoming Secondary."""
    driver = ext4.up()
    loop = ext4.host.run("losetup", "--find", "--show", ext4.disk.device).strip()
    assert loops_on(ext4.disk) == [loop]
    assert driver.outcome("stop") == ("ok", f"also removed (restore manually): loop device {loop}")
    # The kernel detaches at the last close, and each listing of loop devices opens all of them.
    until("the loop device is detached", lambda: not loops_on(ext4.disk), 5)


def test_a_swap_file_on_it_is_named(ext4):
    driver = ext4.up()
    swap = f"{ext4.directory}/swap"
    ext4.host.run("dd", "if=/dev/zero", f"of={swap}", "bs=1M", "count=2", "status=none")
    ext4.host.run("chmod", "600", swap)
    ext4.host.run("mkswap", swap)
    ext4.host.run("swapon", "--priority", "0", swap)
    try:
        outcome, text = stop(driver, most=12)
    finally:
        ext4.host.run("swapoff", swap)
    assert outcome == "busy" and f"swap file {swap}" in text
    assert driver.outcome("stop") == ("ok", "")


def test_who_cannot_be_found_may_be_guessed(ext4):
    """The directories of an overlay are held by nobody's name."""
    driver = ext4.up()
    os.mkdir(f"{ext4.folder}/over")
    ext4.host.run("mount", "-t", "overlay", "none", f"{ext4.folder}/over", "-o",
                  f"lowerdir={ext4.directory}:{ext4.folder}")
    outcome, text = stop(driver, most=12)
    ext4.host.run("umount", f"{ext4.folder}/over")
    assert outcome == "failed" and "findmnt -t overlay" in text
    assert driver.outcome("stop") == ("ok", "")
