# SPDX-License-Identifier: GPL-2.0-or-later
"""verifying_drbd.py FOLDER TOOL ARGUMENT...: drbdadm, drbdsetup and modinfo for test_verify.py.

The state is in FOLDER/drbd.json. Each verification of a volume takes the next entry of its "runs"; the last
one repeats. As in DRBD, a run without --start continues the previous one, and only a resync clears marks.
It also fills the standby's disk with zeros."""
import json
import os
import sys
import time

BLOCKS = 1 << 24
folder, tool, *arguments = sys.argv[1:]
options = dict(word.partition("=")[::2] for word in arguments if word.startswith("--"))
words = [word for word in arguments if not word.startswith("--")] or [""]
with open(f"{folder}/drbd.json") as file:
    drbd = json.load(file)
IS_8 = drbd["version"].startswith("8.")


def save():
    drbd["calls"].append(" ".join([tool, *arguments]))
    with open(f"{folder}/drbd.new", "w") as file:
        json.dump(drbd, file)
    os.rename(f"{folder}/drbd.new", f"{folder}/drbd.json")


def log(volume, text):
    """The lines have one length, so that no read ends within a line."""
    device = "block drbd{minor}" if IS_8 else "drbd {resource}/{number} drbd{minor} braavos"
    with open(f"{folder}/dev/kmsg", "a") as file:
        print(f"6,1,1,-;{device.format(**volume)}: {text}".ljust(127), file=file)


def chosen():
    address = "{minor}" if IS_8 else "{resource}:braavos/{number}"
    return [one for one in drbd["volumes"] if words[-1] in (one["resource"], address.format(**one))]


def events():
    head = f"name:{words[-1]}"
    print(f"exists resource {head} role:Primary")
    for name in drbd.get("third_replicas", []):
        third = f"{head} peer-node-id:2 conn-name:{name}"
        print(f"exists connection {third} connection:Connected")
        print(f"exists peer-device {third} volume:0 peer-disk:UpToDate replication:Established out-of-sync:0")
    print(f"exists connection {head} peer-node-id:0 conn-name:{'peer' if IS_8 else 'braavos'} "
          f"connection:{drbd['connection']}")
    for one in chosen():
        print(f"exists device {head} volume:{one['number']} disk:UpToDate size:{BLOCKS * 4}")
        print(f"exists peer-device {head} peer-node-id:0 volume:{one['number']} peer-disk:UpToDate "
              f"replication:{one['replication']} out-of-sync:{sum(one['marks'].values()) * 4} pending:0")
    print("exists -")


def dump_xml():
    volume = '<volume vnr="{number}"><device minor="{minor}"/><disk>/var/lib/disk</disk></volume>'
    volumes = "".join(volume.format(**one) for one in chosen())
    print(f'<resource><host name="astapor">{volumes}</host><host name="braavos">{volumes}</host></resource>')


def verify():
    volume, = chosen()
    if not drbd["verify-alg"]:
        sys.exit("0: State change failed: (-14) Need a verify algorithm to start online verify")
    start = int(options.get("--start", str(volume["position"] * 8)).rstrip("s")) // 8
    stop = int(options.get("--stop", str(BLOCKS * 8)).rstrip("s")) // 8
    run = volume["runs"].pop(0) if volume["runs"][1:] else volume["runs"][0]
    volume["replication"] = "VerifyS" if run.get("hangs") and stop > 0 else "Established"
    for kind, text in ("differ", "Out of sync"), ("skip", "Skipped verify, too busy"), ("unlogged", ""):
        for first, count in run.get(kind, []):
            blocks = range(max(first, start), min(first + count, stop))
            if blocks and text:
                log(volume, f"{text}: start={blocks.start * 8}, size={len(blocks) * 8} (sectors)")
            if blocks and kind != "skip":
                volume["marks"][str(first)] = count
    volume["position"] = run.get("reached", stop) % BLOCKS
    if not run.get("aborted") and not run.get("hangs"):
        log(volume, "Online verify done (total 1 sec; paused 0 sec; 4 K/sec)")
    if volume["position"]:
        log(volume, f"Online Verify reached sector {volume['position'] * 8}")
    save()


def disconnect():
    drbd["connection"] = "StandAlone"
    save()
    time.sleep(0.5)


def resync():
    drbd["connection"] = "Connected"
    for volume in chosen() if drbd["resyncs"] else []:
        with open(f"{folder}/peer/disk", "r+b") as disk:
            disk.truncate(0)
            disk.truncate(BLOCKS * 4096)
        volume.update(marks={}, runs=[{}])
    save()


VERBS = {"events2": events, "dump-xml": dump_xml, "verify": verify, "disconnect": disconnect,
         "connect" if IS_8 else "invalidate-remote": resync, "adjust": lambda: print(drbd["adjust"]),
         "status": lambda: print("    replication:VerifyS peer-disk:UpToDate done:41.30")}
if tool == "modinfo":
    print(drbd["version"])
else:
    VERBS.get(words[0], lambda: sys.exit(1))()
