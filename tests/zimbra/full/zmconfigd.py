# SPDX-License-Identifier: GPL-2.0-or-later
"""zmconfigd.py [SECTION...]: writes configuration from templates, LDAP and localconfig.xml.

With sections it writes those and exits. Otherwise it writes all, opens its port, and then looks for
changed values and a dead clamd at each interval, or on SIGHUP."""

import os
import re
import signal
import socket
import subprocess
import sys
from pathlib import Path

import directory
import localconfig
from description import listener
from standin import HOST, ROOT, Stream, burn, obey_knobs, pause, profile, record, send, serve, used_ms

Values = dict[str, str]
Rules = list[list[str]]
PROGRAMS = {"amavis": "zmamavisdctl", "antivirus": "zmclamdctl", "opendkim": "zmopendkimctl",
            "mta": "postfix", "sasl": "zmsaslauthdctl"}


def read_ldap() -> Values:
    while not (entry := directory.server_entry()):
        record("pass", "postponed")
        pause(60)
    values = dict(re.findall(r"(\w+): (.*)", entry))
    services = re.findall(r"zimbraServiceEnabled: (.*)", entry)
    has_policy = "cbpolicyd" in services
    return {**localconfig.read(), **values, "address": socket.gethostbyname(HOST),
            "services": " ".join(services),
            "policy": "check_policy_service inet:127.0.0.1:10031" if has_policy else "",
            "milter": "inet:127.0.0.1:7026" if values["zimbraMilterServerEnabled"] == "TRUE" else ""}


def read_sections() -> dict[str, Rules]:
    blocks = [text.strip().splitlines() for text in Path("conf/zmconfigd.cf").read_text().split("SECTION ")]
    return {head.split()[0]: [line.split() for line in lines if line] for head, *lines in blocks[1:]}


def expand(template: str, values: Values) -> str:
    return re.sub(r"%%(\w+)%%", lambda found: values[found[1]], Path(template).read_text())


def render(rules: Rules, values: Values) -> dict[str, str]:
    """The text of each file that the rules generate."""
    files = {}
    for verb, *words in rules:
        if verb == "REWRITE":
            files[words[1]] = expand(words[0], values)
        elif verb == "POSTCONF":
            files["common/conf/main.cf"] = expand(words[-1], values)
        elif verb == "PROXYGEN":
            for template in Path("conf/nginx/templates").glob("*.template"):
                folder = "conf" if template.stem == "nginx.conf" else "conf/nginx/includes"
                files[f"{folder}/{template.stem}"] = expand(str(template), values)
    return files


def replace(path: Path, text: str) -> None:
    """As in Zimbra, the file is missing for a moment, and is not synced."""
    path.unlink(missing_ok=True)
    obey_knobs(f"rewrite-{path.name}")
    path.write_text(text)


def edit_main_cf(path: Path, text: str) -> None:
    """The cost of the pass is spread over the edits, each of which makes Postfix's programs wait."""
    def postconf(*settings: str) -> None:
        subprocess.run(["common/sbin/postconf", "-e", *settings], check=True)

    lines, since_ms, calls = text.splitlines(), used_ms(), profile("postconf_calls")
    path.touch()
    postconf(*lines)
    for call in range(1, calls):
        burn("pass", since_ms, call / (calls - 1))
        postconf(lines[call % len(lines)])
    obey_knobs("postconf", lambda: postconf(lines[0]))


def set_ldap_flags(values: Values) -> None:
    """As in Zimbra, it compares only the attribute's first value, and writes all flags as one value."""
    entry, flags = "olcDatabase={2}mdb,cn=config", values["ldap_db_envflags"]
    login = ["-x", "-H", "ldapi:///", "-D", "cn=config", "-w", values["ldap_root_password"]]
    found = subprocess.run(["ldapsearch", *login, "-LLL", "-b", entry, "olcDbEnvFlags"],
                           capture_output=True, text=True).stdout
    if re.findall(r"olcDbEnvFlags: (.*)", found)[:1] != [flags]:
        change = f"dn: {entry}\nchangetype: modify\nreplace: olcDbEnvFlags\n"
        subprocess.run(["ldapmodify", *login], input=change + (flags and f"olcDbEnvFlags: {flags}\n"),
                       text=True)


def rewrite(names: list[str], values: Values) -> None:
    enabled = values["services"].split()
    names = [name for name in names if ("mta" if name == "sasl" else name) in enabled]
    record("pass", "begin")
    for name, rules in read_sections().items():
        if name in names:
            for path, text in render(rules, values).items():
                (edit_main_cf if path.endswith("/main.cf") else replace)(Path(path), text)
    if "ldap" in names:
        set_ldap_flags(values)
    record("pass", "end")


def answer(stream: Stream) -> None:
    words = stream.readline().decode().split()
    if words[:1] == ["REWRITE"]:
        rewrite(words[1:], read_ldap())
    send(stream, b"SUCCESS ACTIVE\n")


def control(program: str, verb: str) -> bool:
    def unblock() -> None:
        signal.pthread_sigmask(signal.SIG_SETMASK, [])
    return subprocess.run([f"{ROOT}/bin/{program}", verb, "norewrite"], preexec_fn=unblock).returncode == 0


def watch(values: Values) -> None:
    has_seen_clamd = False
    while True:
        signal.sigtimedwait([signal.SIGHUP], profile("configd_interval_s"))
        old, values = values, read_ldap()
        for name, rules in read_sections().items():
            if render(rules, old) != render(rules, values):
                rewrite([name], values)
                if name in PROGRAMS and "mta" in values["services"].split():
                    control(PROGRAMS[name], "reload")
        if old["ldap_db_envflags"] != values["ldap_db_envflags"]:
            rewrite(["ldap"], values)
        if control("zmclamdctl", "status"):
            has_seen_clamd = True
        elif has_seen_clamd:
            control("zmclamdctl", "start")
        record("pass", "watched")


def main(names: list[str]) -> None:
    os.chdir(ROOT)
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGHUP])
    record("jvm", "zmconfigd")
    record("launch", "zmconfigd")
    burn("zmconfigd", used_ms())
    if not names:
        Path("log/zmconfigd.pid").write_text(f"{os.getpid()}\n")
    obey_knobs("zmconfigd")
    values = read_ldap()
    rewrite(names or list(read_sections()), values)
    if not names:
        serve(socket.create_server(listener("ZMCONFIGD")), answer)
        record("loaded", "zmconfigd")
        watch(values)


if __name__ == "__main__":
    main(sys.argv[1:])
