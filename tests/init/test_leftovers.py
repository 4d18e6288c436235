# SPDX-License-Identifier: GPL-2.0-or-later
"""Units that were started on a standby, with a real systemd: noticed, and restarted by a new stack."""


import pytest

from support.init.box import Box
from support.init.unit_monitor import SLEEPER, watch  # noqa: F401
from support.waiting import until

WRITER = "[Service]\nExecStart=sh -c 'exec sleep 1000 >>/srv/mail/app.db'\n"
MOUNT = """{ type = "filesystem"; name = "mount"; device = "tmpfs"; directory = "/srv/mail";
    fstype = "tmpfs"; }"""


@pytest.fixture(scope="module")
def box(tmp_path_factory):
    box = Box(tmp_path_factory.mktemp("systemd"))
    box.exec("mkdir", "-p", "/srv/mail", "/run/zcsmgr")
    yield box
    box.close()


def call(box, resource, function="start-in-stack", *options):
    return box.outcome(function, *options, resource=resource)


def daemon_is_idle(box):
    box.exec("rm", "-f", "/run/zcsmgr/new-stack-mail")


def pid_of(box, unit):
    return int(box.exec("systemctl", "show", "--value", "-p", "MainPID", unit).stdout)


def writes_to_the_mount(box):
    return box.exec("test", f"/proc/{pid_of(box, 'app')}/fd/1", "-ef", "/srv/mail/app.db",
                    check=False).returncode == 0


@pytest.fixture
def stack(box):
    """A mount, and the units app and web above it."""
    box.unit("app.service", WRITER)
    box.unit("web.service", SLEEPER)
    units = ", ".join(f'{{ type = "systemd"; name = "{name}"; unit = "{name}"; }}' for name in ("app", "web"))
    box.write("/root/zcsmgr.conf",
              f'services = ( {{ name = "mail"; nodes = [ "astapor" ]; stack = ( {MOUNT}, {units} ); }} );')
    yield box
    for resource in ("web", "app", "mount"):
        assert call(box, resource, "stop")[0] == "ok"
    daemon_is_idle(box)


def test_units_that_ran_before_are_stopped_before_the_mount(stack):
    stack.exec("systemctl", "restart", "app", "web")
    assert call(stack, "mount") == ("ok", "stopped leftover resources first: web, app")
    assert stack.active("app") == stack.active("web") == "inactive"
    assert call(stack, "app") == ("ok", "")
    until("it writes to the mount", lambda: writes_to_the_mount(stack), 20)


def test_a_unit_that_is_started_during_the_mount_is_restarted(stack):
    assert call(stack, "mount") == ("ok", "")
    stack.exec("systemctl", "start", "app")
    before = pid_of(stack, "app")
    assert call(stack, "app") == ("ok", "stopped leftover resources first: app")
    assert pid_of(stack, "app") not in (0, before)


def test_a_unit_that_a_lower_one_pulls_in_is_no_leftover(stack):
    stack.unit("app.service", "[Unit]\nRequires=web.service\n" + WRITER)
    assert call(stack, "mount") == call(stack, "app") == ("ok", "")
    before = pid_of(stack, "app"), pid_of(stack, "web")
    assert call(stack, "web") == ("ok", "")
    assert (pid_of(stack, "app"), pid_of(stack, "web")) == before


def test_what_the_operator_starts_on_a_part_of_the_stack_is_kept(stack):
    assert call(stack, "mount") == ("ok", "")
    daemon_is_idle(stack)
    stack.exec("systemctl", "start", "app", "web")
    before = pid_of(stack, "app"), pid_of(stack, "web")
    assert call(stack, "app") == call(stack, "web") == ("ok", "")
    assert (pid_of(stack, "app"), pid_of(stack, "web")) == before


def test_nothing_is_mounted_over_a_leftover_that_cannot_be_stopped(stack):
    # With a start limit, the stop's repeated SIGKILL would end the unit for good.
    stack.unit("web.service", "[Unit]\nRefuseManualStop=yes\nStartLimitIntervalSec=0\n" + SLEEPER +
               "Restart=always\nRestartSec=0\n")
    stack.exec("systemctl", "start", "web")
    outcome, text = call(stack, "mount", "start-in-stack", "--timeout", "8")
    stack.unit("web.service", SLEEPER)
    assert outcome == "failed" and "web was running before this start, and failed to stop" in text
    assert call(stack, "mount", "probe")[0] == "down"


def test_a_writer_with_private_tmp_does_not_outlast_a_bind_mount(box):
    box.exec("mkdir", "-p", "/srv/queue")
    box.unit("private.service", WRITER + "PrivateTmp=yes\n")
    box.unit("bystander.service", WRITER.replace("/srv/mail", "/srv/queue") + "PrivateTmp=yes\n")
    box.write("/root/zcsmgr.conf", """services = ( { name = "mail"; nodes = [ "astapor" ]; stack = (
        { type = "filesystem"; name = "bind"; device = "/srv/queue"; directory = "/srv/mail"; fstype = "none";
          options = "bind"; } ); } );""")
    assert call(box, "bind", "start") == ("ok", "")
    box.exec("systemctl", "start", "private", "bystander")
    for unit in ("private", "bystander"):
        until("its file is open", lambda unit=unit: "app.db" in box.exec(
            "readlink", f"/proc/{pid_of(box, unit)}/fd/1", check=False).stdout, 20)
    outcome, text = call(box, "bind", "stop")
    assert outcome == "ok" and "private.service" in text
    until("it has ended", lambda: box.active("private") == "inactive", 20)
    assert box.active("bystander") == "active"
    box.exec("systemctl", "stop", "bystander")


def test_a_standby_sees_a_unit_start_and_stop(box, watch):  # noqa: F811
    box.unit("hooked.service", SLEEPER)
    box.configure("hooked")
    seen = watch(box, "watch-leftover")
    for before in ("daemon-reload", "daemon-reexec", "restart dbus.service"):
        box.exec("systemctl", *before.split())
        box.exec("systemctl", "restart", "hooked")
        seen.until("ok", "hooked.service was started outside of zcsmgr: `systemctl stop 'hooked.service'`",
                   40)
        box.exec("systemctl", "stop", "hooked")
        until("the stop is seen", lambda: seen.told and seen.told[-1][1] == "", 20)
        seen.told.clear()


def test_a_standby_sees_a_part_that_systemd_had_not_loaded(box, watch):  # noqa: F811
    """As Debian's postfix@-.service is a part of postfix.service."""
    box.unit("whole.service", "[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=true\n")
    box.unit("whole@.service", "[Unit]\nPartOf=whole.service\n" + SLEEPER)
    box.configure("whole")
    seen = watch(box, "watch-leftover")
    box.exec("systemctl", "start", "whole@main")
    seen.until("ok", "whole@main.service was started outside of zcsmgr")
    box.exec("systemctl", "stop", "whole@main")
