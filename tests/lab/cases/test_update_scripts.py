# SPDX-License-Identifier: GPL-2.0-or-later
"""`zcsmgr zimbra-update` with packages whose scripts fail, copy files, or restart Zimbra."""

from support.zimbra.package_cluster import UPDATE
from support.zimbra.release import MAIN_CF, Package, postfix
from support.zimbra.updates import (FILES, UPGRADE, VERSIONS, installed, kind,  # noqa: F401
                                    record_as_setup_does)

PAGE, FIXED = "/opt/zimbra/webclient/page", "/opt/zimbra/lib/patches/page"


def on_both(lab, line=UPDATE):
    for node in (2, 1):
        lab.type(node, line)


def test_a_script_that_fails_on_the_replica_is_no_success(lab):
    """The package only brings the fix to lib/patches. Its script puts it in place."""
    version = lab.publish_patch()
    lab.type(2, UPDATE)
    output = lab.type(1, f"touch /run/lab/postinst-fails; {UPDATE}", 2)
    assert "zimbra-update --undo" in output and lab.service(1)["until"]
    assert f'"zimbra-patch": "{version}' not in lab.type(1, f"cat {VERSIONS}")
    assert lab.problems() != {}
    assert "Zimbra is patched" in lab.type(1, f"rm /run/lab/postinst-fails; {UPDATE}")
    assert lab.type(1, "cat /opt/zimbra/lib/patch-level") == version and lab.problems() == {}


def test_a_patch_of_postfix_never_resets_its_configuration(lab):
    lab.publisher.publish(postfix("1"))
    on_both(lab, f"{UPDATE} --package zimbra-postfix")
    settings = lab.type(1, f"echo 'lmtp_host_lookup = native' >>{MAIN_CF}; cat {MAIN_CF}")
    lab.publisher.publish(postfix("2"))
    lab.type(2, UPDATE)
    with lab.stuck(1, point="configrewrite") as update:
        meanwhile = lab.type(1, f"cat {MAIN_CF}; rm /run/lab/configrewrite-hang")
        assert update.wait(120) == 0, update.stdout.read()
    assert meanwhile == settings == lab.type(1, "cat /opt/zimbra/common/conf/*")
    assert lab.problems() == {}
    assert lab.type(1, "cat /var/lib/dpkg/diversions /etc/rpm/macros.* 2>/dev/null; true") == ""


def test_the_scripts_on_a_standby_cannot_reach_the_system_bus(lab):
    lab.publisher.publish(Package("zimbra-bus", "1", scripts={"postinst": "ls /run/dbus >/run/lab/bus; :\n"}))
    lab.type(2, "mkdir -p /run/dbus; touch /run/dbus/system_bus_socket")
    on_both(lab, f"{UPDATE} --package zimbra-bus")
    assert lab.type(2, "cat /run/lab/bus && rm /run/dbus/system_bus_socket") == ""


def test_a_standby_with_a_servers_configuration_runs_no_script(lab):
    """The scripts would reach the LDAP server that it names."""
    file = "/opt/zimbra.packages/conf/localconfig.xml"
    lab.put(2, "/run/lab/localconfig", '<key name="ldap_url">\n<value>ldap://edge.got.com:389</value></key>')
    lab.type(2, f"cp {file} /run/lab/keyless; cp /run/lab/localconfig {file}")
    try:
        for line in (UPDATE, UPGRADE):
            assert f"Move {file} away" in lab.type(2, line, 1)
    finally:
        lab.type(2, f"cp /run/lab/keyless {file}")


def test_a_fix_that_a_script_has_copied_with_its_time_stays(lab):
    """A patched server is adopted. Later, only the package that the fix belongs to is installed again."""
    lab.publisher.publish(
        Package("zimbra-mbox-webclient-war", "1", {PAGE: "vulnerable", f"{PAGE}2": "other"}),
        Package("zimbra-proxy-patch", "1", {FIXED: "fixed"}, ["zimbra-mbox-webclient-war"],
                {"postinst": f"cp -af {FIXED} {PAGE}\n"}))
    on_both(lab, f"{UPDATE} --package zimbra-proxy-patch")
    lab.type(1, f"touch -d yesterday {PAGE}; rm {VERSIONS} {FILES}")
    record_as_setup_does(lab, 1)
    assert lab.problems() == {}

    lab.type(1, f"rm {PAGE}2 {VERSIONS} {FILES}; {UPDATE}")
    assert lab.type(1, f"cat {PAGE} {PAGE}2") == "fixedother"


def test_a_file_that_a_script_has_copied_is_not_obsolete(lab):
    """The next version of the package no longer has the page, but the patch still puts it there."""
    lab.publisher.publish(Package("zimbra-mbox-webclient-war", "2", {f"{PAGE}2": "other"}),
                          Package("zimbra-proxy-patch", "2", {FIXED: "fixed again"},
                                  ["zimbra-mbox-webclient-war (>= 2)"],
                                  {"postinst": f"cp -af {FIXED} {PAGE}\n"}))
    lab.type(2, f"{UPDATE} && zcsmgr move --force zimbra braavos && {UPDATE}")
    assert lab.type(2, f"cat {PAGE}") == "fixed again"
    lab.type(1, UPDATE)


def test_a_script_may_restart_zimbra(lab):
    script = "[ ! -x /opt/zimbra/bin/zmcontrol ] || su - zimbra -c 'zmcontrol stop; zmcontrol start'\n"
    lab.publisher.publish(Package("zimbra-ldap-patch", "1", scripts={"postinst": script}))
    before = lab.suite(1)
    on_both(lab, f"{UPDATE} --package zimbra-ldap-patch")
    assert lab.suite(1) != before and lab.facts(1)["mail"] and lab.problems() == {}
    lab.zcsmgr(1, "move", "zimbra", "braavos")
    assert lab.facts(2)["mail"]


def test_zimbra_core_from_a_repository_is_refused_before_anything_changes(lab):
    lab.publisher.publish_core()
    for node in (2, 1):
        assert "directory of that release's installer" in lab.type(node, UPDATE, 1)
    assert lab.problems() == {} and not lab.service(1)["until"]
