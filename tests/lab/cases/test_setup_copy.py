# SPDX-License-Identifier: GPL-2.0-or-later
"""An adoption by copy loses nothing and reads no holes, whatever writes meanwhile."""

import re
import sys

import pytest

from setup_server import HOME, MAILDROP, Server

OLD = f"{HOME}.before-zcsmgr"
SEND = "if echo hi | /run/sendmail root; then echo accepted; else echo refused; fi >>/run/sent 2>/dev/null"
STOP_THERE = "touch /run/reached; sleep 1000"
# As slapd does. Only the first write to a clean page changes the file's times.
WRITE_TO_MAPPING = """
import mmap, os, sys, time
with open(sys.argv[1], "r+b") as file:
    mapping = mmap.mmap(file.fileno(), 4096)
for word in ("first", "later"):
    while not os.path.exists(f"/run/write-{word}"):
        time.sleep(0.02)
    mapping[:5] = word.encode()
    open(f"/run/wrote-{word}", "w").close()
"""


@pytest.fixture
def server(tmp_path):
    made = Server(tmp_path)
    yield made
    made.close()


def inventory(server, directory):
    return server.shell(f"cd {directory}; find . -type f -printf '%p %U:%G %m %n %s %T@\\n' "
                        "-size -100M -exec md5sum {} + | sort")


def assert_copied(server):
    assert inventory(server, HOME) == inventory(server, OLD)


def queued(server):
    return len(server.shell(f"ls {HOME}/{MAILDROP}").split())


def test_every_mail_that_sendmail_has_accepted_is_on_the_new_disk(server):
    server.put("/run/after-rsync", SEND)
    server.apply("copy")
    server.cut_over()
    server.shell(SEND)
    answers = server.shell("cat /run/sent").split()
    assert queued(server) == answers.count("accepted")
    assert answers == ["accepted", "refused", "accepted"]


def test_a_mail_whose_submission_has_begun_is_waited_for(server):
    server.apply("copy")
    server.background("{ echo hello; until grep -q stop /run/zmcontrol; do sleep 0.1; done; "
                      "sleep 1; echo end; } | /run/sendmail root && touch /run/accepted")
    server.shell(f"until [ $(ls {HOME}/{MAILDROP}) ]; do sleep 0.1; done")
    server.cut_over()
    server.wait_for("/run/accepted")
    server.shell(f"grep -q end {HOME}/{MAILDROP}/*")


def test_cron_jobs_neither_break_the_last_pass_nor_write_behind_it(server):
    """The jobs overlap, so that one is always running, and their files come and go."""
    job = f"setpriv --reuid zimbra {HOME}/libexec/zmstatuslog"
    server.put(f"{HOME}/libexec/zmstatuslog",
               f"#!/bin/sh\ncd {HOME}/log; touch $$.pid; sleep $1; rm $$.pid; echo $$ >>status\n")
    server.background(f"until [ -e {OLD} ]; do {job} 2 & sleep 0.1; done")
    server.put("/run/after-rsync", f"{job} 0 || true")
    server.apply("copy")
    server.cut_over()
    assert server.shell(f"head -c $(stat -c %s {OLD}/log/status) {HOME}/log/status") == server.shell(
        f"cat {OLD}/log/status")


def test_no_pass_reads_the_holes_of_a_database(server):
    server.shell(f"""cd {HOME}; for file in data/ldap/data.mdb 'db/a [copy]*'; do
        echo begin >"$file"; truncate -s 80G "$file"; echo end >>"$file"; chown zimbra "$file"; done
        ln data/ldap/data.mdb db/link""")
    for output in (server.apply("copy"), server.cut_over()):
        assert int(re.search(r"rchar: (\d+)", output)[1]) < 200 << 20
    assert_copied(server)
    assert server.shell(f"cd {HOME}; head -c 6 db/link; tail -qc 4 db/*") == "begin\nend\nend\n"


@pytest.mark.parametrize("path", ["data/ldap/data.mdb", "store/index"])
def test_a_write_to_a_mapped_file_is_copied(server, path):
    server.put("/run/write.py", WRITE_TO_MAPPING)
    server.shell(f"head -c 4096 /dev/zero >{HOME}/{path}; touch /run/write-first")
    server.background(f"{sys.executable} /run/write.py {HOME}/{path}")
    server.wait_for("/run/wrote-first")
    server.shell("sleep 3")  # The first write is now clearly older than the copy.
    server.apply("copy")
    server.shell("touch /run/write-later")
    server.wait_for("/run/wrote-later")
    server.cut_over()
    assert server.shell(f"head -c 5 {HOME}/{path}") == "later"


def test_a_change_that_keeps_size_and_time_is_copied(server):
    """Postfix marks a recipient as done in place, and then sets the time of the next attempt."""
    change = f"echo $0 >{HOME}/store/$1; touch -d 2020-01-01 {HOME}/store/$1"
    server.shell(f"sh -c '{change}' old early; sh -c '{change}' old late")
    server.shell(f"ln {HOME}/store/late {HOME}/db/link")
    server.apply("copy")
    server.shell(f"sh -c '{change}' new early; sleep 3")
    server.apply("copy")
    server.shell(f"sh -c '{change}' new late")
    server.cut_over()
    assert server.shell(f"cat {HOME}/store/*") == "new\nnew\n"
    assert_copied(server)


def test_the_last_pass_copies_only_what_has_changed(server):
    server.shell(f"head -c 100M /dev/urandom >{HOME}/db/large; sleep 3")
    server.apply("copy")
    assert int(re.search(r"rchar: (\d+)", server.cut_over())[1]) < 50 << 20


def test_nothing_is_removed_through_a_link_that_has_become_a_directory(server):
    server.shell(f"mkdir /run/index; echo mine >/run/index/file; ln -s /run/index {HOME}/index")
    server.apply("copy")
    server.shell(f"rm {HOME}/index; cp -a /run/index {HOME}/index")
    server.cut_over()
    assert server.shell(f"cat /run/index/file {HOME}/index/file") == "mine\nmine\n"
    assert_copied(server)


def test_files_that_a_power_cut_has_left_incomplete_are_copied_again(server):
    """The size and the time of the copy reach the disk with the journal, before its contents."""
    server.shell(f"echo mail >{HOME}/store/1; truncate -s 1M {HOME}/store/1; sleep 3")
    server.put("/run/after-rsync", STOP_THERE)
    interrupted = server.begin("copy")
    server.wait_for("/run/reached")
    server.power_cut()
    interrupted.communicate()
    server.apply("copy")
    server.cut_over()
    assert_copied(server)


def test_a_failed_last_pass_brings_the_old_directory_back(server):
    server.apply("copy")
    before = inventory(server, HOME)
    server.put("/run/after-rsync", f"mkdir -p {HOME}/backup; exit 23")
    assert "ROLLED_BACK" in server.apply("cutover", 2)
    assert inventory(server, HOME) == before
    assert server.shell(f"{SEND}; cat /run/sent; tail -n 2 /run/zmcontrol") == "accepted\nstart\nstatus\n"


@pytest.mark.parametrize("way", ["continue", "undo"])
def test_a_power_cut_in_the_last_pass_loses_nothing(server, way):
    server.apply("copy")
    server.shell(SEND)
    before = inventory(server, HOME)
    server.put("/run/after-rsync", STOP_THERE)
    interrupted = server.begin("cutover")
    server.wait_for("/run/reached")
    server.power_cut()
    interrupted.communicate()
    if way == "undo":
        server.apply("undo")
        assert server.shell("ls /opt; tail -n 2 /run/zmcontrol") == "lost+found\nzimbra\nstart\nstatus\n"
    else:
        server.apply("copy")
        server.cut_over()
    assert inventory(server, HOME) == before and queued(server) == 1
