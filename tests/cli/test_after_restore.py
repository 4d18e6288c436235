# SPDX-License-Identifier: GPL-2.0-or-later
"""zimbra-after-restore in a mount namespace, on a restored Zimbra whose programs do nothing."""
import pathlib
import subprocess

from support.cli.machine import require

PROGRAM = pathlib.Path(__file__).resolve().parents[2] / "zcsmgr/helpers/restore/zimbra-after-restore"
SERVER = """
    cp "$0" program
    printf '%s\\n' root:x:0:0::/:/bin/sh zimbra:x:6997:6997::/opt/zimbra:/bin/sh >passwd
    printf '%s\\n' root:x:0: zimbra:x:6997: >group
    mkdir pam.d
    printf '%s required pam_permit.so\\n' auth account session >pam.d/other
    for name in passwd group pam.d; do mount --bind $name /etc/$name; done
    mount -t tmpfs -o mode=755 opt /opt
    facts=restored/var/lib/zcsmgr-snapshot/facts db=/opt/zimbra/data/ldap/mdb/db
    mkdir -p $facts restored/etc $db /opt/zimbra/{bin,conf,libexec} /opt/roots
    touch $facts/packages /opt/zimbra/conf/localconfig.xml
    for name in bin/zm{control,hostname} libexec/zm{fixperms,syslogsetup}; do
        install <(printf '#!/bin/sh\\necho mail\\n') /opt/zimbra/$name
    done
    echo zimbra:x:555:555 >restored/etc/passwd
    echo accounts >$db/data.mdb
    chown -R 555:555 /opt/zimbra/data
    tar -cf $facts/ldap.tar -C / --remove-files ${db#/}/data.mdb
"""


def on_restored_server(folder: pathlib.Path, script: str) -> str:
    require("namespaces")
    return subprocess.check_output(["unshare", "--mount", "bash", "-ec", SERVER + script, PROGRAM],
                                   cwd=folder, text=True, timeout=60)


def test_ldap_is_unpacked_for_the_new_zimbra_user(tmp_path: pathlib.Path) -> None:
    script = "./program restored >&2; stat -c %U $db/*; cat $db/data.mdb"
    assert on_restored_server(tmp_path, script) == "zimbra\naccounts\n"


# Notes the calls of chown and zmfixperms.
NOTED = """
    mkdir tools; PATH=$PWD/tools:$PATH; install -D -o 555 /dev/null /opt/zimbra/store2/1.msg
    install <(printf '#!/bin/sh\\necho chown >>calls; exec /bin/chown "$@"\\n') tools/chown
    install <(printf '#!/bin/sh\\necho zmfixperms $1 >>calls; [ ! -e fail ]\\n') \\
        /opt/zimbra/libexec/zmfixperms
"""


def test_unchanged_ids_need_no_pass_over_the_mail(tmp_path: pathlib.Path) -> None:
    script = "cp passwd restored/etc; /bin/chown -R zimbra: $db; ./program restored >&2; cat calls"
    assert on_restored_server(tmp_path, NOTED + script) == "zmfixperms\n"


def test_a_changed_group_alone_needs_the_passes(tmp_path: pathlib.Path) -> None:
    script = """echo zimbra:x:6997:555 >restored/etc/passwd; /bin/chown -R 6997:555 /opt/zimbra
        ./program restored >&2; stat -c %G /opt/zimbra/store2/1.msg"""
    assert on_restored_server(tmp_path, NOTED + script) == "zimbra\n"


def test_an_interrupted_change_of_ids_is_completed(tmp_path: pathlib.Path) -> None:
    script = """touch fail; ./program restored >&2 || rm fail calls; /bin/chown 555 /opt/zimbra/store2/1.msg
        ./program restored >&2; cat calls; stat -c %U /opt/zimbra/store2/1.msg"""
    assert on_restored_server(tmp_path, NOTED + script) == "chown\nzmfixperms --extended\nzimbra\n"


def test_a_restored_link_does_not_lead_into_a_directory_of_root(tmp_path: pathlib.Path) -> None:
    script = "rmdir $db; ln -s /opt/roots $db; ./program restored >&2 || echo failed; ls /opt/roots"
    assert on_restored_server(tmp_path, script) == "failed\n"
