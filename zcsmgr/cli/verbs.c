/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of verbs: their names, groups, arguments, options and help texts. */
#include "cli.h"

#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "version.h"

const struct cli_verb cli_verbs[] = {
	{"setup", "PEER", 1, 1, CLI_GROUP_DAILY, "make a pair of this machine and PEER",
	 "Sets up Corosync, DRBD, zcsmgr and a service on this machine and PEER, over ssh\n"
	 "as root. Asks what it cannot detect, lists all obstacles, shows its plan, and\n"
	 "asks for confirmation. It never erases a disk. After an interruption, the same\n"
	 "command continues. Without a terminal it asks nothing. To log in as a user with\n"
	 "sudo instead of root, write USER@PEER, and USER@HOST for --qdevice. A finished\n"
	 "pair takes another --timing, --fence or --qdevice while the service runs.\n\n"
	 "Options\n"
	 "  --adopt            make this server's running Zimbra the service\n"
	 "  --service NAME     zimbra (default), mail, postgresql or nfs\n"
	 "  --name NAME        the service's host name\n"
	 "  --address VIP      its virtual IP; default: the address of NAME\n"
	 "  --peer-address VIP the virtual IP at PEER's site, if that has another network\n"
	 "  --dns-server IP    the DNS server that is to point NAME at the active site\n"
	 "  --dns-key FILE     its TSIG key\n"
	 "  --link NETWORK     for DRBD and Corosync's second link, or none\n"
	 "  --disk [NODE=]DEVICE\n"
	 "                     an empty disk, on both nodes or on NODE\n"
	 "  --volume-group VG  instead of --disk: create a logical volume there\n"
	 "  --size SIZE        the size of that volume, such as 500G\n"
	 "  --meta-disk DEVICE for DRBD's metadata, if an adopted disk cannot grow\n"
	 "  --fence NODE=AGENT,OPTION=VALUE,...\n"
	 "                     the fence device that powers off NODE\n"
	 "  --password-file [NODE=]FILE\n"
	 "                     the password of the fence devices\n"
	 "  --qdevice HOST     the quorum host, or none\n"
	 "  --watchdog MODULE  default: the hardware's watchdog, or else softdog\n"
	 "  --manual           no fencing: every failover waits for an operator\n"
	 "  --timing NAME      patient (default) rides out stalls of 30 s; tolerant 5 s;\n"
	 "                     fast 3 s, for services that start in seconds, on hardware\n"
	 "  --installer DIR    an unpacked Zimbra release, to run its install.sh\n"
	 "  --crash-test       at the end, test a failover by powering off PEER\n"
	 "  --waive CHECK      accept an obstacle that offers this\n"
	 "  --dry-run          only show the plan\n"
	 "  --write DIR        only write the configuration files, to DIR\n"
	 "  --undo             stop and revert; a new setup takes the data back\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr setup braavos --installer /root/zcs-10.1\n",
	 setup_program_verb},
	{"status", "[SERVICE]", 0, 1, CLI_GROUP_DAILY, "show nodes, services and problems",
	 "Shows the nodes, the services with their VIPs, where each resource runs, and all\n"
	 "problems. With SERVICE, shows that service in full, with the reasons for its\n"
	 "state. The last line gives the state, or the worst state of several services:\n\n"
	 "  OK        available, and there is no warning or error\n"
	 "  DEGRADED  running, but there is a warning or error\n"
	 "  DOWN      not available\n"
	 "  UNKNOWN   this node cannot determine the state, or zcsmgrd does not answer\n\n"
	 "The exit code is 1 if a service is unavailable, or something needs attention.\n\n"
	 "Example\n"
	 "  zcsmgr status || mail -s 'check the mail server' root </dev/null\n",
	 status_verb},
	{"why", "[SERVICE]", 0, 1, CLI_GROUP_DAILY, "explain the state and location of a service",
	 "Unless a service is OK, the first line says what happens next, when, and whether\n"
	 "to act. The service's state and the reasons follow, the decisive one first.\n\n"
	 "Example\n"
	 "  zcsmgr why zimbra\n",
	 why_verb},
	{"monitor", "[SERVICE]", 0, 1, CLI_GROUP_MONITOR, "show the status, continuously updated",
	 "On a terminal, shows what each node is doing, how long that usually takes, and\n"
	 "the progress of a resync. Changed rows are marked with > for 10 s. Ctrl-C ends\n"
	 "only the display.\n\n"
	 "Without a terminal, prints the status whenever it changes; with --json, one\n"
	 "object per line. With --timeout it exits when the daemon has sent nothing for\n"
	 "that long.\n\n"
	 "Example\n"
	 "  zcsmgr monitor\n",
	 monitor_verb},
	{"history", "[SERVICE]", 0, 1, CLI_GROUP_DAILY, "show the last outage, or the event log",
	 "Shows the open or the last outage as a timeline: its cause, the proof that\n"
	 "no other node was running the service, and the duration of each step. The source\n"
	 "is this node's event log. With SERVICE, events of other services are left out.\n"
	 "The timeline hides the daemon's internal events; the options below show them.\n\n"
	 "Options\n"
	 "  --all              all kinds of events; at most the newest 1000\n"
	 "  --since TIME       events since TIME: 30m, 12h, 3d; 03:15; 2025-11-26 or\n"
	 "                     '2025-11-26 03:15:00'\n"
	 "  --last N           the last N events\n\n"
	 "Example\n"
	 "  zcsmgr history --since 2h\n",
	 history_verb},
	{"check", "", 0, 0, CLI_GROUP_DAILY, "check zcsmgr.conf and the hosts",
	 "Checks zcsmgr.conf, or FILE, and whether this host is set up for it. Changes\n"
	 "nothing. If the daemon is running, the other nodes check their hosts too, and\n"
	 "the differences between the nodes are shown. This can take two minutes.\n\n"
	 "Options\n"
	 "  --all              also show the checks that passed\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n\n"
	 "Example\n"
	 "  zcsmgr check --config /root/zcsmgr.conf.new\n",
	 check_verb},
	{"metrics", "", 0, 0, CLI_GROUP_MONITOR, "print the status as Prometheus metrics",
	 "Prints the status in the Prometheus text format, for the node exporter's\n"
	 "textfile collector. zcsmgr-web(8) serves the same metrics over HTTP.\n\n"
	 "Example\n"
	 "  zcsmgr metrics | sponge /var/lib/prometheus/node-exporter/zcsmgr.prom\n",
	 metrics_verb},
	{"start", "SERVICE", 1, 1, CLI_GROUP_SERVICES, "start a stopped service",
	 "Starts a service that the operator has stopped. The cluster chooses the node.\n\n"
	 "With --until, only the resources up to RESOURCE are started. The others are left\n"
	 "to you, so that you can reach the logs and files of a service that does not\n"
	 "start, or install Zimbra for the first time. For a patch or an upgrade, use\n"
	 "`zcsmgr zimbra-update` instead. A running Zimbra is left running, and nothing\n"
	 "that you or an installer do with it counts as a failure.\n"
	 "There is no failover if the node is lost. `zcsmgr start SERVICE` starts the\n"
	 "remaining resources, or adopts those that are running.\n\n"
	 "Options\n"
	 "  --until RESOURCE   the last resource to start, by its name in zcsmgr.conf\n"
	 "  --on NODE          the node for --until; default: the active node, or this one\n\n"
	 "Example\n"
	 "  zcsmgr start zimbra --until address --on astapor\n"
	 "  zcsmgr start zimbra\n",
	 start_verb},
	{"stop", "SERVICE", 1, 1, CLI_GROUP_SERVICES, "stop a service on every node",
	 "Stops a service. It stays stopped until `zcsmgr start`, even if nodes reboot.\n\n"
	 "Example\n"
	 "  zcsmgr stop zimbra\n",
	 act_verb},
	{"restart", "SERVICE [RESOURCE]", 1, 2, CLI_GROUP_SERVICES,
	 "restart a service or resource on its node",
	 "Stops and starts RESOURCE and the resources above it, on the active node. An\n"
	 "optional resource is restarted alone. Without RESOURCE, restarts all resources\n"
	 "except DRBD, which stays Primary. Run it on any node.\n\n"
	 "The restart is refused if the preflight check finds an obstacle to the stop or\n"
	 "the start. If a resource then fails to start, the service moves to the standby.\n"
	 "A resource that fails to stop makes the node self-fence.\n\n"
	 "Options\n"
	 "  --force            skip the preflight check, and ignore known obstacles\n\n"
	 "Example\n"
	 "  zcsmgr restart zimbra zimbra\n",
	 restart_verb},
	{"move", "SERVICE [NODE]", 1, 2, CLI_GROUP_DAILY,
	 "move a service to another node (switchover)",
	 "Moves a service to NODE, or to the best other node. The move leaves no\n"
	 "preference for NODE behind. The move is refused if the preflight check finds an\n"
	 "obstacle on either node. If the start on NODE fails, the service returns.\n\n"
	 "Options\n"
	 "  --force            skip the preflight check, and ignore known obstacles\n\n"
	 "Example\n"
	 "  zcsmgr move zimbra braavos\n",
	 act_verb},
	{"standby", "[NODE]", 0, 1, CLI_GROUP_DAILY,
	 "move all services off a node and keep them off",
	 "Puts NODE, or this node, in standby: its services move to other nodes, and it\n"
	 "runs none until `zcsmgr online`. The command is refused if no other node can run\n"
	 "one of the services, or if the preflight check finds an obstacle. It is rolled\n"
	 "back if a service fails to start elsewhere.\n\n"
	 "Options\n"
	 "  --force            even if a service is down until `zcsmgr online`\n\n"
	 "Example\n"
	 "  zcsmgr standby && apt upgrade && zcsmgr online\n",
	 standby_verb},
	{"online", "[NODE]", 0, 1, CLI_GROUP_DAILY, "take a node out of standby",
	 "Allows NODE, or this node, to run services again. This alone moves no service.\n\n"
	 "Example\n"
	 "  zcsmgr online astapor\n",
	 standby_verb},
	{"maintenance", "on|off [SERVICE]", 1, 2, CLI_GROUP_DAILY,
	 "leave a service unmanaged while you work on it",
	 "While maintenance is on, zcsmgr does not start, stop or move the service,\n"
	 "whatever happens to it. Without SERVICE, this applies to every service.\n"
	 "To reboot a node, use `zcsmgr standby` instead: a slow reboot in maintenance\n"
	 "costs a full resync.\n\n"
	 "Options\n"
	 "  --force            end maintenance even if no node can then run the service\n\n"
	 "Example\n"
	 "  zcsmgr maintenance on zimbra\n",
	 maintenance_verb},
	{"cleanup", "[SERVICE]", 0, 1, CLI_GROUP_DAILY, "clear failure counts and lift bans",
	 "Clears the failure counts of SERVICE, or of every service, and lifts the ban on\n"
	 "nodes that had used up their restarts.\n\n"
	 "Example\n"
	 "  zcsmgr cleanup zimbra\n",
	 act_verb},
	{"confirm-down", "NODE", 1, 1, CLI_GROUP_RECOVERY,
	 "confirm that an unreachable node is powered off",
	 "Confirms that NODE is powered off, so that its services can fail over. Confirm\n"
	 "only what you have seen yourself: if NODE is still running, its services run\n"
	 "twice and mail is destroyed. The command shows what is known about the node, and\n"
	 "asks for confirmation.\n\n"
	 "Options\n"
	 "  --accept-loss      fail over even if the local replica may lack acknowledged\n"
	 "                     mail\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr confirm-down astapor\n",
	 confirm_verb},
	{"fence", "NODE", 1, 1, CLI_GROUP_NODES, "power a node off and on again",
	 "Powers NODE off through its fence agent, and then on again. Its services are\n"
	 "down until they have failed over. The command lists them, and asks for\n"
	 "confirmation. Run it on a node other than NODE. In a network partition of two\n"
	 "nodes, it waits while NODE may be powering off this node.\n\n"
	 "Options\n"
	 "  --force            with --yes: even if no other node can take over\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr fence astapor\n",
	 fence_verb},
	{"replace-node", "NODE", 1, 1, CLI_GROUP_NODES,
	 "put a new machine or disk in place of NODE's",
	 "Makes a freshly installed machine, with the name and addresses of NODE and an\n"
	 "empty disk, the standby. Run it on the surviving node; the services keep\n"
	 "running. The command uses ssh as root, shows its plan, and asks for\n"
	 "confirmation. After an interruption, the same command continues. To log in as\n"
	 "a user with sudo instead of root, write USER@NODE.\n\n"
	 "Options\n"
	 "  --disk DEVICE      the new disk, if its path differs from the old one\n"
	 "  --disk-only        the machine stays, and only its disk is new\n"
	 "  --fence AGENT,OPTION=VALUE,...\n"
	 "                     the new machine's fence device, if it differs\n"
	 "  --password-file FILE\n"
	 "                     the password of that device\n"
	 "  --host-key SHA256:...\n"
	 "                     the fingerprint of the machine's new ssh host key\n"
	 "  --watchdog MODULE  default: the hardware's watchdog, or else softdog\n"
	 "  --installer DIR    an unpacked Zimbra release, to run its install.sh\n"
	 "  --crash-test       at the end, test a switchover to NODE and back\n"
	 "  --waive CHECK      accept an obstacle that offers this\n"
	 "  --dry-run          only show the plan\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr replace-node astapor --installer /root/zcs-10.1\n",
	 setup_program_verb},
	{"grow", "SERVICE --to SIZE", 1, 1, CLI_GROUP_SERVICES,
	 "enlarge a service's disk while it runs",
	 "Extends the logical volume on each node, then DRBD, then the ext4 or XFS file\n"
	 "system. Enlarge any other kind of disk yourself first. The command uses ssh as\n"
	 "root, shows its plan, and asks for confirmation. After an interruption, the same\n"
	 "command continues.\n\n"
	 "Options\n"
	 "  --to SIZE          the new size of the disk, such as 800G or 1.5T\n"
	 "  --directory DIR    the mount point, if the service has several disks\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --dry-run          only show the plan\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr grow zimbra --to 800G\n",
	 setup_program_verb},
	{"recover-split-brain", "[SERVICE] --discard NODE", 0, 1, CLI_GROUP_RECOVERY,
	 "save one node's changes, then discard them",
	 "In a split brain, both replicas of a service's disk were written to while they\n"
	 "were disconnected, and DRBD can keep only one. The command shows the mails that\n"
	 "only NODE has. If you confirm, it copies every file that differs to the other\n"
	 "node, resyncs the replica on NODE, and offers to run `zcsmgr recover-mail`.\n"
	 "If it cannot save the files, it discards nothing. The service keeps running.\n\n"
	 "Run it on either node; it uses ssh as root. After an interruption, the same\n"
	 "command continues.\n\n"
	 "Options\n"
	 "  --discard NODE     the node whose changes are saved and discarded\n"
	 "  --save-to DIRECTORY\n"
	 "                     save there, on the other node, instead of on its replica\n"
	 "  --without-saving   destroy the changes unseen; needs neither ssh nor Python\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --yes              do not ask for confirmation, and deliver the saved mail\n\n"
	 "Example\n"
	 "  zcsmgr recover-split-brain --discard astapor\n",
	 recover_verb},
	{"recover-mail", "[SERVICE]", 0, 1, CLI_GROUP_RECOVERY,
	 "deliver saved or archived mail again",
	 "Delivers the mail that `zcsmgr recover-split-brain` has saved. Zimbra's mail\n"
	 "goes into its owner's folder \"Recovered YYYY-MM-DD\", Maildir mail into its\n"
	 "Maildir, and queued mail into the queue. Mail that the mailbox has is skipped,\n"
	 "and so is mail that its owner has deleted since the split. Mail whose owner is\n"
	 "in doubt stays a file, and is listed. It is safe to repeat the command.\n\n"
	 "With --from, it brings back one mailbox's deleted mail from a backup. Run that\n"
	 "on the active node.\n\n"
	 "Options\n"
	 "  --from DIRECTORY   where an archive is mounted or restored; needs --mailbox\n"
	 "  --mailbox MAILBOX  only this one: an address in Zimbra, or a Maildir's path\n"
	 "  --assign ID=ADDRESS\n"
	 "                     the owner of a mailbox id that is in doubt; may be repeated\n"
	 "  --with-deleted     also the mail that was deleted since the split\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --dry-run          only show what would be delivered\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr recover-mail\n"
	 "  zcsmgr recover-mail --from /mnt --mailbox ann@example.com\n",
	 setup_program_verb},
	{"backup", "[SERVICE] -- COMMAND", 0, 1, CLI_GROUP_TESTS,
	 "run a backup program on a snapshot of the replica",
	 "Takes an LVM snapshot of this node's replica, and runs COMMAND with the snapshot\n"
	 "mounted read-only at the service's directory. Run it on the standby. The service\n"
	 "and the replication keep running, and a failover ends the backup.\n"
	 "zcsmgr-backup@SERVICE.timer runs /etc/zcsmgr/backup in this way every night.\n\n"
	 "Options\n"
	 "  --size SIZE        room for changes meanwhile; default: 10 % of the volume\n"
	 "  --saved-elsewhere DIRECTORY\n"
	 "                     you back up this data, which is not on the replica\n"
	 "  --scheduled        only if the backup is due, and is this node's turn\n"
	 "  --timer            with --scheduled: add those of /etc/zcsmgr/backup-options\n"
	 "  --every DAYS       with --scheduled: the interval; default: 1\n"
	 "  --force            also on the active node, or if data is not synced\n"
	 "  --forget           remove the last result from the status\n"
	 "  --verdict          for COMMAND: prints whether its archive is whole\n"
	 "  --clean-up         remove what a killed backup or rehearsal has left\n\n"
	 "Example\n"
	 "  zcsmgr backup -- /etc/zcsmgr/backup\n",
	 setup_program_verb},
	{"rehearse", "[SERVICE] [-- COMMAND]", 0, 1, CLI_GROUP_TESTS,
	 "start an isolated Zimbra from a snapshot",
	 "Starts Zimbra from an LVM snapshot of the standby's replica, in a container\n"
	 "without a network. That shows whether a failover would work, without downtime.\n"
	 "COMMAND runs as root in the container, and the checks are then repeated.\n"
	 "Last, zmblobchk checks the mail of ten mailboxes, or with --from, of all.\n"
	 "zcsmgr-rehearse.timer runs a rehearsal every week.\n\n"
	 "Options\n"
	 "  --mailbox ADDRESS  also deliver a mail to it, log in, and read the mail\n"
	 "  --password-file FILE\n"
	 "                     the mailbox's IMAP password\n"
	 "  --imap-user NAME   the mailbox's login name, if that is not ADDRESS\n"
	 "  --from DIRECTORY   start from a restored backup, and change that directory\n"
	 "  --size SIZE        room for changes meanwhile; default: 10 % of the volume\n"
	 "  --scheduled        only if a rehearsal is due, and this is the standby\n"
	 "  --timer            with --scheduled: add those of /etc/zcsmgr/rehearse-options\n"
	 "  --every DAYS       with --scheduled: the interval; default: 7\n"
	 "  --force            also on the active node, if it has the memory\n"
	 "  --forget           remove the last result from the status\n\n"
	 "Example\n"
	 "  zcsmgr rehearse --mailbox test@example.com --password-file /root/password\n"
	 "  zcsmgr rehearse --from /mnt/opt/zimbra\n",
	 setup_program_verb},
	{"verify", "[SERVICE]", 0, 1, CLI_GROUP_TESTS, "compare the replicas, or repair them",
	 "Runs DRBD's online verification for SERVICE, or for all services. They keep\n"
	 "running, but both disks are read in full, which can take hours. Blocks that\n"
	 "differ are compared again before they count, and both versions are saved. Exits\n"
	 "with 1 if the replicas differ. zcsmgr-verify.timer, if enabled, runs this\n"
	 "command once a month.\n\n"
	 "Options\n"
	 "  --if-active        skip the services that are not active on this node\n"
	 "  --repair           save the standby's differing blocks, and overwrite them\n"
	 "  --from NODE        the node with the good data; it must be the active node\n"
	 "  --login USER       log in to the peer as USER, and use sudo\n"
	 "  --without-saving   repair without saving; needs no ssh\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr verify\n"
	 "  zcsmgr verify zimbra --repair --from astapor\n",
	 setup_program_verb},
	{"crash-test", "[SERVICE]", 0, 1, CLI_GROUP_TESTS,
	 "test a failover: power off the active node",
	 "Powers off the active node through its fence agent, and waits until the service\n"
	 "has failed over and that node is back. Then shows the downtime, the duration of\n"
	 "each step, and the settings that would shorten it. The command first shows what\n"
	 "will stop, and asks for confirmation. It is refused if no node could take over,\n"
	 "if a checked port cannot be reached through the VIP, or if the power-off could\n"
	 "lose acknowledged writes. Run it on a node other than the active node.\n\n"
	 "Options\n"
	 "  --move             test a switchover instead: move the service away and back\n"
	 "  --mailbox ADDRESS  send mails to it during the test, and count the lost ones\n"
	 "  --password-file FILE\n"
	 "                     the mailbox's IMAP password\n"
	 "  --imap-user NAME   the mailbox's login name, if that is not ADDRESS\n"
	 "  --force            power off even if acknowledged writes could be lost\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr crash-test --move\n"
	 "  zcsmgr crash-test --mailbox test@example.com --password-file /root/password\n",
	 crash_test_verb},
	{"zimbra-update", "[INSTALLER]", 0, 1, CLI_GROUP_NODES,
	 "patch or upgrade Zimbra on this node",
	 "Installs Zimbra's patches, or the release that is unpacked in the directory\n"
	 "INSTALLER. Run it on the standby, and then on the active node, where it also\n"
	 "changes the replicated disk. A patch takes effect with the next move or restart.\n"
	 "After an interruption, repeat the command.\n\n"
	 "A copy of the programs is kept. --undo puts it back with one restart, on either\n"
	 "node. Mail, certificates and LDAP stay as they are.\n\n"
	 "Options\n"
	 "  --undo             go back to the programs from before the last update\n"
	 "  --package NAME     also install this package; may be repeated\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --yes              do not ask for confirmation\n"
	 "  -- OPTION...       pass these options to the installer\n\n"
	 "Example\n"
	 "  zcsmgr zimbra-update\n"
	 "  zcsmgr zimbra-update /root/zcs-10.1\n"
	 "  zcsmgr zimbra-update --undo\n",
	 setup_program_verb},
	{"copy-config", "[NODE]", 0, 1, CLI_GROUP_CONFIG,
	 "copy the configuration; --apply also applies it",
	 "Compares the files that must be the same on all nodes with those of NODE:\n"
	 "corosync.conf and its authkey, zcsmgr.conf, its DRBD files and alert commands.\n"
	 "Shows the differences, asks for confirmation, and copies the files to NODE. A\n"
	 "replaced file is kept there as FILE.old.\n\n"
	 "The command uses ssh, and the addresses in corosync.conf. The cluster need not\n"
	 "be running. NODE is optional if there is only one other node.\n\n"
	 "To change a running cluster, edit the files on one node, and use --apply there,\n"
	 "without NODE. It checks the edit, shows its plan, and puts the files into effect\n"
	 "on all nodes. It restarts a service only if the change needs that, and says so\n"
	 "first. If the cluster gets worse, it goes back, and keeps the edit as\n"
	 "FILE.rejected. After an interruption, repeat the command.\n\n"
	 "Options\n"
	 "  --apply            also put the files into effect\n"
	 "  --dry-run          with --apply: only check the edit and show the plan\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr copy-config braavos\n"
	 "  zcsmgr copy-config --apply\n",
	 copy_config_verb},
	{"reload", "", 0, 0, CLI_GROUP_CONFIG, "apply a changed zcsmgr.conf on every node",
	 "Makes every node read its zcsmgr.conf. If all nodes have the same file and none\n"
	 "rejects it, it is applied everywhere. Otherwise every node keeps the old\n"
	 "configuration. After an edit on one node, use `zcsmgr copy-config --apply`.\n\n"
	 "Example\n"
	 "  zcsmgr reload\n",
	 act_verb},
	{"alert-test", "", 0, 0, CLI_GROUP_CONFIG, "test the alert commands of zcsmgr.conf",
	 "Sends a test event to each alert command of zcsmgr.conf, or of FILE, and shows\n"
	 "its output. The commands run on this node; no running daemon is needed. The exit\n"
	 "code is 2 if a command fails.\n\n"
	 "Options\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n\n"
	 "Example\n"
	 "  zcsmgr alert-test\n",
	 alert_test_verb},
	{"import", "[FILE]", 0, 1, CLI_GROUP_CONFIG,
	 "convert a Pacemaker configuration to zcsmgr.conf",
	 "Prints a zcsmgr.conf with the services of a Pacemaker cluster. What cannot be\n"
	 "converted is listed on standard error, with what to do about it. Changes\n"
	 "nothing.\n\n"
	 "FILE is the output of `cibadmin --query`; \"-\" is standard input. Without FILE,\n"
	 "the running cluster is queried. The exit code is 1 if something needs your\n"
	 "review. The result contains the passwords of fence agents, so keep it readable\n"
	 "by root only.\n\n"
	 "Example\n"
	 "  (umask 077; zcsmgr import >zcsmgr.conf); zcsmgr check --config zcsmgr.conf\n",
	 import_verb},
	{"report", "", 0, 0, CLI_GROUP_RECOVERY, "collect logs and configuration for a bug report",
	 "Writes an archive to the current directory, with data from all nodes: status,\n"
	 "event log, logs, versions, and configuration without passwords. The command\n"
	 "first lists the contents, and asks for confirmation. Other nodes are queried\n"
	 "over ssh; a node that does not answer is left out.\n\n"
	 "Options\n"
	 "  --login USER       log in as a user with sudo; default: as in `zcsmgr setup`\n"
	 "  --yes              do not ask for confirmation\n\n"
	 "Example\n"
	 "  zcsmgr report\n",
	 report_verb},
	{"simulate", "FILE", 1, 1, CLI_GROUP_TESTS, "simulate the cluster's response to a scenario",
	 "Runs a scenario file against this zcsmgr.conf. A simulated cluster, in virtual\n"
	 "time, makes the same decisions as the real one. Changes nothing, and needs no\n"
	 "running daemon. The exit code is 1 if an expectation in the file is not met.\n\n"
	 "Scenario files are described in\n"
	 "  " ZCSMGR_DOC_DIR "/scenarios.md\n\n"
	 "Options\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n"
	 "  --all              show every step\n\n"
	 "Example\n"
	 "  printf 'boot all\\nat 1m crash 1\\nrun 2m\\nwhy 1\\n' >x && zcsmgr simulate x\n",
	 simulate_verb},
	{"version", "", 0, 0, CLI_GROUP_MONITOR, "show the version of this command",
	 "Prints the version, wire protocol and commit of this command.\n"
	 "`zcsmgr status --json` shows the version of each node's daemon.\n\n"
	 "Example\n"
	 "  zcsmgr version\n",
	 version_verb},
	{.name = NULL},
};

const struct cli_verb *cli_find_verb(const char *name)
{
	for (const struct cli_verb *verb = cli_verbs; verb->name; verb++)
		if (strcmp(verb->name, name) == 0)
			return verb;
	return NULL;
}

enum cli_exit version_verb(const struct cli_options *options, char **arguments)
{
	const struct version *build = options->build;

	(void)arguments;
	if (!options->json) {
		version_print("zcsmgr", build);
		return CLI_DONE;
	}
	printf("{\"version\": \"%s\", \"protocol\": %d", build->number, build->protocol);
	if (build->commit)
		printf(", \"commit\": \"%s\"", build->commit);
	puts("}");
	return CLI_DONE;
}
