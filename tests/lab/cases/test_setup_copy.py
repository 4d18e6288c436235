# SPDX-License-Identifier: GPL-2.0-or-later
"""An adoption by copy loses nothing and reads no holes, whatever writes meanwhile."""

import json
import os
import re
import sys
import time
from typing import Iterator

import pytest

from support.setup.setup_server import HOME, MAILDROP, STAGING, Server

OLD = f"{HOME}.before-zcsmgr"
RECORD = "/var/lib/zcsmgr/setup.json"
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
# Day-old blobs, two in each of nine mailboxes on two volumes, and a link between two mailboxes.
OLD_MAIL = f"""cd {HOME}
    for directory in store/0/1 store/0/2 store/0/3 store/0/4 store/0/5 store/0/6 store/0/7 hsm/0/1 hsm/0/2; do
        mkdir -p $directory/msg/0
        for item in 1 2; do echo $directory $item >$directory/msg/0/$item-1.msg; done
    done
    ln hsm/0/1/msg/0/1-1.msg hsm/0/2/msg/0/3-1.msg; touch -d yesterday */0/*/msg/0/*"""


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
    assert answers == ["accepted", "accepted", "refused", "accepted"]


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


def adopt(server: Server, meanwhile: str, before: str = "") -> None:
    """One run, in which the last pass may skip what the earlier ones have compared."""
    server.shell(f"{OLD_MAIL}\n{before}\nsleep 3")
    server.put("/run/meanwhile", f"cd {HOME}\n{meanwhile}")
    server.cut_over("both")
    assert_copied(server)
    others = "find . -name lost+found -o ! -type f -printf '%p %y %U:%G %m %l\\n' | sort"
    assert server.shell(f"cd {HOME}; {others}") == server.shell(f"cd {OLD}; {others}")


def test_the_last_pass_looks_only_at_the_changed_mailboxes(server: Server) -> None:
    server.put("/run/before-rsync", 'exec >/run/compared; set -- -ii "$@"')
    adopt(server, "echo new >store/0/1/msg/0/3-1.msg; ln store/0/2/msg/0/1-1.msg store/0/1/msg/0/4-1.msg")
    assert set(re.findall(r"(\w+/0/\d)/msg/0/(\d)-1.msg", server.shell("cat /run/compared"))) == {
        *(("store/0/1", item) for item in "1234"), ("store/0/2", "1")}


def test_no_change_in_the_store_is_missed(server: Server) -> None:
    adopt(server, """rm store/0/1/msg/0/1-1.msg; rm -r store/0/2
        mv store/0/3/msg/0/1-1.msg store/0/3/msg/0/1-2.msg
        mv store/0/4 swapped; mv store/0/5 store/0/4; mv swapped store/0/5; chown -R zimbra store/0/6
        mkdir store/0/7/msg/1; ln store/0/7/msg/0/1-1.msg store/0/7/msg/1/4096-1.msg; mv hsm/0/2 hsm/0/8
        mkdir '#new' 'a b'; echo new >'#new/file'; rm -r libexec; ln -s conf libexec""")


def test_links_to_an_unchanged_directory_survive_a_deletion(server: Server) -> None:
    adopt(server, "rm hsm/0/2/msg/0/4-1.msg", before="ln hsm/0/1/msg/0/1-1.msg hsm/0/2/msg/0/4-1.msg")


def test_only_finished_blobs_are_taken_as_unchanging(server: Server) -> None:
    files = ("store/0/1/msg/0/notes store/0/2/msg/0/sub/1-1.msg index/0/1/index/0/1-1.msg "
             "store/0/3/msg/0/3-1.msg")
    adopt(server, f"for file in {files}; do echo more >>$file; done; chown root store/0/4/msg/0/1-1.msg",
          before=f"""mkdir -p store/0/2/msg/0/sub index/0/1/index/0; touch -d yesterday {files}
              echo begun >store/0/3/msg/0/3-1.msg; chown postfix store/0/4/msg/0/1-1.msg""")


def test_changes_during_the_previous_pass_are_copied(server: Server) -> None:
    """A blob arrives behind each pass. One mailbox is away while rsync runs, and so loses its copy."""
    server.put("/run/before-rsync", f"[ ! -e /run/second ] || mv {HOME}/store/0/2 {HOME}/away")
    server.put("/run/after-rsync", f"""[ -e {HOME}/store ] || exit 0; cd {HOME}; touch /run/second
        echo $$ >store/0/1/msg/0/$$-1.msg; [ ! -e away ] || mv away store/0/2""")
    adopt(server, "rm /run/before-rsync")


def test_a_database_and_a_replaced_link_are_copied_beside_skipped_blobs(server: Server) -> None:
    adopt(server, "echo end >>'db/a [copy]*'; rm index; cp -a /run/index index; echo new >index/new",
          before="truncate -s 80G 'db/a [copy]*'; install -D /dev/null /run/index/file; ln -s /run/index")
    assert server.shell("ls /run/index") == "file\n"


def test_a_repeated_command_compares_every_blob(server: Server) -> None:
    server.shell(f"{OLD_MAIL}; sleep 3")
    server.apply("copy")
    server.power_cut()
    server.shell(f"echo edited >{HOME}/store/0/1/msg/0/1-1.msg")
    server.put("/run/meanwhile", "")
    server.cut_over("both")
    assert_copied(server)


def test_a_change_is_copied_after_the_clock_was_set_back(server: Server) -> None:
    """The clock is the host's. So the record is changed, as if it had been written an hour ahead."""
    change = f"echo $0 >{HOME}/db/queue; touch -d 2020-01-01 {HOME}/db/queue"
    server.shell(f"sh -c '{change}' old")
    server.apply("copy")
    record = json.loads(server.shell(f"cat {RECORD}"))
    for key in ("began", "copy_began", "copy_synced"):
        record["answers"][key] += 3600
    server.put(RECORD, json.dumps(record))
    server.shell(f"sh -c '{change}' new")
    server.cut_over()
    assert server.shell(f"cat {HOME}/db/queue") == "new\n"


def test_a_long_pass_shows_its_expected_end(server: Server) -> None:
    """A log gets a line every 30 s, and the first comes too early for an estimate."""
    server.shell(f"head -c 90M /dev/urandom >{HOME}/db/large")
    server.put("/run/before-rsync", 'rm /run/before-rsync; set -- --bwlimit=1800K "$@"')
    assert re.search(r"copying: [\d.]+ MiB left, ends in about \d+ (s|min)", server.apply("copy"))


class Dialogue:
    """An adoption on a terminal. An answer is late after 3 s, and an estimate may be wrong by as much."""

    def __init__(self, server: Server) -> None:
        self.keyboard, terminal = os.openpty()
        self.process = server.begin("ask", terminal)
        os.close(terminal)

    def read_question(self) -> str:
        text = ""
        while not text.endswith("Stop Zimbra now? [y/N] "):
            character = self.process.stdout.read(1)
            assert character, text
            text += character
        return text

    def type(self, answer: str) -> None:
        os.write(self.keyboard, f"{answer}\n".encode())

    def finish(self, answer: str) -> str:
        self.type(answer)
        assert self.process.wait(timeout=120) in (1, 2)
        return self.process.stdout.read()


@pytest.fixture
def dialogue(server: Server) -> Iterator[Dialogue]:
    made = Dialogue(server)
    yield made
    os.close(made.keyboard)


def test_after_a_no_mail_flows_and_the_copy_is_kept(server: Server, dialogue: Dialogue) -> None:
    dialogue.type("y")  # too early to count
    assert re.search(r"Expected downtime: .* about \d+ s for the last pass", dialogue.read_question())
    assert "NOT_CONFIRMED: not confirmed. Mail is still served. The copy is kept." in dialogue.finish("n")
    assert server.shell(f"{SEND}; cat /run/sent /run/zmcontrol; ls {STAGING}/bin") == "accepted\nzmcontrol\n"
    output = server.cut_over("yes")
    assert "Expected downtime" in output and "Stop Zimbra now?" not in output
    assert queued(server) == 1


def test_a_late_answer_is_followed_by_checks_a_pass_and_a_new_question_if_that_is_slow(
        server: Server, dialogue: Dialogue) -> None:
    estimate_s = int(re.search(r"about (\d+) s for", dialogue.read_question())[1])
    server.shell(SEND)
    server.put("/run/after-rsync", f"sleep {estimate_s + 5}")
    time.sleep(4)
    dialogue.type("y")
    assert int(re.search(r"about (\d+) s for", dialogue.read_question())[1]) >= estimate_s + 5
    server.shell("rm /run/after-rsync /run/checked-again; test ! -s /run/zmcontrol")
    assert server.shell(f"ls {STAGING}/{MAILDROP}")
    assert "no DRBD here" in dialogue.finish("y")
    assert_copied(server)


def test_a_shell_that_has_entered_the_directory_meanwhile_costs_no_downtime(
        server: Server, dialogue: Dialogue) -> None:
    dialogue.read_question()
    server.background(f"script -c 'cd {HOME}; touch /run/entered; exec tail -f /dev/null' /dev/null")
    server.wait_for("/run/entered")
    time.sleep(4)
    assert f"{HOME} is used by tail" in dialogue.finish("y")
    assert server.shell("cat /run/zmcontrol") == ""
