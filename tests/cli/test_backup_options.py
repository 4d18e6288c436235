# SPDX-License-Identifier: GPL-2.0-or-later
"""The options file of a schedule as people save it, the clock of a schedule, and a backup's coverage."""
import pytest

from base.outcome import UsageError
from snapshot import coverage, options_file, record

DAY_S = 86400


def parse(text):
    return options_file.parse(text, "FILE")


@pytest.mark.parametrize("text", [
    'OPTIONS="--size 80G"\n', 'OPTIONS="--size 80G"', 'OPTIONS="--size 80G" # checked\n',
    "OPTIONS='--size 80G'# it's \"checked\n", 'OPTIONS="--size 80G # checked"\n',
    "OPTIONS=--size 80G # checked\n", '\ufeffOPTIONS="--size 80G"\r\n', '# room\rOPTIONS="--size 80G"\r',
    '  export OPTIONS = "--size\t80G" \n\n',
    'OPTIONS="--size\u00a080G"\n', 'OPTIONS="--size \\\n 80G"\n', 'OPTIONS="--size # it\'s enough\n 80G"\n',
    'OPTIONS="--force"\n; old\nRESTIC_PASSWORD="a\nb"\nOPTIONS="--size 80G"\n#OPTIONS="--size 1G"\n'])
def test_a_file_as_people_save_it_gives_the_same_options(text):
    assert parse(text) == (["--size", "80G"], [])


def test_a_comment_within_the_quotes_ends_with_them():
    assert parse('OPTIONS="--size 80G # checked" --force\n').words == ["--size", "80G", "--force"]


def test_quotes_and_a_hash_within_a_value_stay_text():
    for quote in ("'", '\\"'):
        text = f'OPTIONS="--password-file {quote}/root/my pw#1{quote}"'
        assert parse(text).words == ["--password-file", "/root/my pw#1"]


@pytest.mark.parametrize("text, cause", [
    ('OPTIONS="--size 80G\n', "closing quote"), ("OPTIONS=\u201c--size 80G\u201d\n", "typographic"),
    ('OPTIONS="--force"'.encode("utf-16").decode("latin-1"), "UTF-8"), ("#" * 100000, "short text")])
def test_a_damaged_file_is_refused_with_the_cause(text, cause):
    with pytest.raises(UsageError, match=cause):
        parse(text)


@pytest.mark.parametrize("text", ["--size 80G\n", 'options="--size 80G"\n', 'OPTION="--size 80G"\n'])
def test_a_line_without_effect_is_named_and_stops_no_backup(text):
    found = parse(text)
    assert found.words == [] and len(found.ignored) == 1 and "80G" not in found.ignored[0]


def test_the_clock_starts_once_and_a_run_by_hand_before_it_does_not_count():
    by_hand = {"result": "ok", "time": 50, "success_time": 50, "duration_s": 1, "node": "b"}
    started = record._with_clock(by_hand, DAY_S, "a", 100)
    assert (started["result"], started["due_time"]) == ("scheduled", 100 + 36 * 3600)
    assert record._with_clock(started, DAY_S, "b", 200) == started
    assert record._with_clock({**by_hand, "result": "failed"}, DAY_S, "a", 100)["result"] == "failed"
    forgotten = {"result": "forgotten", "time": 300}
    assert record._with_clock(forgotten, DAY_S, "a", 100)["due_time"] == 300 + 36 * 3600


def test_every_other_file_system_may_have_data_unless_the_service_can_do_without_it():
    def mount(directory, device, options="", fstype="ext4"):
        return {"type": "filesystem", "name": directory, "directory": directory, "device": device,
                "options": options, "fstype": fstype}

    stack = [mount("/srv", "/dev/drbd0"), mount("/srv/archive", "nas:/archive"),
             mount("/var/www", "/srv/www"), mount("/srv/dumps", "nas:/dumps", "soft,nofail"),
             mount("/srv/tmp", "tmpfs", fstype="tmpfs")]
    assert list(coverage._other_filesystems({"stack": stack}, "/srv")) == ["/srv/archive"]
