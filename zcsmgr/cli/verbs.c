/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of verbs: their names, arguments, options and help texts. */
#include "cli.h"

#include <stddef.h>

const struct cli_verb cli_verbs[] = {
	{"status", "[SERVICE]", 0, 1, "show nodes, problems, and whether users are served",
	 "Shows the cluster, its nodes, each service that is in trouble, and all problems.\n"
	 "The last lines say whether the users are served. With SERVICE it shows all of\n"
	 "that service: its resources, and the disks of all nodes.\n\n"
	 "The exit code is 1 if a service is not served, or something needs attention.\n\n"
	 "Example\n"
	 "  zcsmgr status || mail -s 'look at the mail server' root </dev/null\n",
	 status_verb},
	{"why", "[SERVICE]", 0, 1, "show what a service waits for, or why it is there",
	 "Shows what each service waits for, and what you can do about it.\n\n"
	 "Example\n"
	 "  zcsmgr why zimbra\n",
	 why_verb},
	{"monitor", "[SERVICE]", 0, 1, "show the status, renewed all the time",
	 "Shows on a terminal what each node does now, how long that usually takes, and\n"
	 "how much of a copy is renewed. Rows that have changed are marked with > for\n"
	 "10 s. Ctrl-C ends it, and nothing else.\n\n"
	 "Elsewhere it prints the status whenever it changes; with --json: one object a\n"
	 "line. With --timeout it ends when the daemon has sent nothing for that long.\n\n"
	 "Example\n"
	 "  zcsmgr monitor\n",
	 monitor_verb},
	{"history", "[SERVICE]", 0, 1, "show the last takeover or move, or the journal",
	 "Shows the last failover, move or start as a timeline: its cause, the proof that\n"
	 "no other node ran the service, and how long each step took; all from the\n"
	 "journal of this node. With SERVICE it leaves out what is about others.\n\n"
	 "Options\n"
	 "  --all              all records of the journal\n"
	 "  --since TIME       records since then: 30m, 12h, 3d; 03:15; 2025-11-26 or\n"
	 "                     '2025-11-26 03:15:00'\n"
	 "  --last N           the last N records\n\n"
	 "Example\n"
	 "  zcsmgr history --since 2h\n",
	 history_verb},
	{"metrics", "", 0, 0, "print the status as metrics for Prometheus",
	 "Prints the status in the text format of Prometheus, for the textfile collector\n"
	 "of its node exporter. zcsmgr-web(8) serves the same by HTTP.\n\n"
	 "Example\n"
	 "  zcsmgr metrics | sponge /var/lib/prometheus/node-exporter/zcsmgr.prom\n",
	 metrics_verb},
	{"start", "SERVICE", 1, 1, "start a service that was stopped",
	 "Starts a service that the operator stopped; the cluster chooses the node.\n\n"
	 "With --until, it starts only the resources up to RESOURCE and leaves the others\n"
	 "to you, so that you can install or upgrade the mail suite. If the suite runs,\n"
	 "it is left running, and whatever you or an installer do with it does not count\n"
	 "as a failure. If the node is lost, no other node takes over. `zcsmgr start\n"
	 "SERVICE` starts the rest, or adopts what runs.\n\n"
	 "Options\n"
	 "  --until RESOURCE   the last resource to start, by its name in zcsmgr.conf\n"
	 "  --on NODE          the node for --until; default: where it is, or this one\n\n"
	 "Example\n"
	 "  zcsmgr start zimbra --until address && ./install.sh && zcsmgr start zimbra\n",
	 start_verb},
	{"stop", "SERVICE", 1, 1, "stop a service on every node",
	 "Stops a service. It stays stopped until `zcsmgr start`, even if nodes reboot.\n\n"
	 "Example\n"
	 "  zcsmgr stop zimbra\n",
	 act_verb},
	{"move", "SERVICE [NODE]", 1, 2, "move a service to another node",
	 "Moves a service to NODE, or to the best other node. The cluster does not\n"
	 "remember NODE as a preference afterwards. The move is refused, and the service\n"
	 "keeps running, if the service is known not to start there.\n\n"
	 "Options\n"
	 "  --force            even if `zcsmgr check` has found an error on that node\n\n"
	 "Example\n"
	 "  zcsmgr move zimbra braavos\n",
	 act_verb},
	{"standby", "[NODE]", 0, 1, "move all services off a node and keep it free",
	 "Puts NODE, or this node, in standby: it hands its services over to other nodes,\n"
	 "and takes none until `zcsmgr online`. It is refused if no other node could serve\n"
	 "one of them, and taken back if one does not start elsewhere.\n\n"
	 "Options\n"
	 "  --force            even if users are without a service until `zcsmgr online`\n\n"
	 "Example\n"
	 "  zcsmgr standby && apt upgrade && zcsmgr online\n",
	 standby_verb},
	{"online", "[NODE]", 0, 1, "end the standby of a node",
	 "Lets NODE, or this node, take services again. No service moves just because of\n"
	 "that.\n\n"
	 "Example\n"
	 "  zcsmgr online astapor\n",
	 standby_verb},
	{"maintenance", "on|off [SERVICE]", 1, 2, "leave a service alone while you work on it",
	 "While maintenance is on, zcsmgr neither starts, stops nor moves the service,\n"
	 "whatever happens to it. Without SERVICE this is so for every service.\n\n"
	 "Options\n"
	 "  --force            end it even if nobody could serve afterwards\n\n"
	 "Example\n"
	 "  zcsmgr maintenance on zimbra\n",
	 maintenance_verb},
	{"cleanup", "[SERVICE]", 0, 1, "forget failures and let barred nodes try again",
	 "Forgets the failures of the service, or of every service, and lets nodes try\n"
	 "again that were barred because they had used up their restarts.\n\n"
	 "Example\n"
	 "  zcsmgr cleanup zimbra\n",
	 act_verb},
	{"confirm-down", "NODE", 1, 1, "confirm that an absent node is powered off",
	 "Tells the cluster that NODE is off, so that another node may take over its\n"
	 "services. Say so only if you have seen it yourself: if NODE still runs, its\n"
	 "services run twice and mail is destroyed. You are shown what is known of the\n"
	 "node, and asked.\n\n"
	 "Options\n"
	 "  --accept-loss      take over although the copy here may lack acknowledged mail\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr confirm-down astapor\n",
	 confirm_verb},
	{"fence", "NODE", 1, 1, "cut the power of a node, and switch it on again",
	 "Has the fence agent of NODE switch it off, and then on again. Services that run\n"
	 "there are interrupted until another node has taken over. You are shown which\n"
	 "these are, and asked. Give this command on another node than NODE. If two nodes\n"
	 "have lost each other, it waits while NODE may be cutting the power here.\n\n"
	 "Options\n"
	 "  --force            with --yes: even if no other node can take over\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr fence astapor\n",
	 fence_verb},
	{"crash-test", "[SERVICE]", 0, 1, "prove a takeover: cut the power of the active node",
	 "Has the fence agent cut the power of the node that has the service, waits until\n"
	 "another node has taken over and the first one is back, and shows how long users\n"
	 "were without the service, what took how long, and what you can set for less.\n"
	 "You are shown what stops, and asked. It is refused if no node could take over.\n"
	 "Give this command on another node than the active one.\n\n"
	 "Options\n"
	 "  --move             move the service in order instead, and then back\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr crash-test --move && zcsmgr crash-test\n",
	 crash_test_verb},
	{"recover-split-brain", "[SERVICE] --discard NODE", 0, 1,
	 "after a split brain: discard one node's changes",
	 "In a split brain, both copies of a service's disk were written to while they\n"
	 "were not connected: each has mail that the other lacks, and one copy must give\n"
	 "up its changes. You are shown what would be lost on NODE: the mails, newest\n"
	 "first, and the number of other files. If you agree, that copy is renewed from\n"
	 "the other one; the service keeps running.\n\n"
	 "Options\n"
	 "  --discard NODE     the node whose changes are discarded\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr recover-split-brain --discard astapor\n",
	 recover_verb},
	{"reload", "", 0, 0, "put a changed zcsmgr.conf in force on every node",
	 "Makes every node read its zcsmgr.conf. If all nodes have the same file and none\n"
	 "refuses it, it is put in force everywhere; otherwise the old one stays in force\n"
	 "everywhere.\n\n"
	 "Example\n"
	 "  zcsmgr check && zcsmgr reload\n",
	 act_verb},
	{"check", "", 0, 0, "check zcsmgr.conf and the hosts",
	 "Checks zcsmgr.conf, or FILE, and whether this host is set up for it. Changes\n"
	 "nothing. If the daemon runs, the other nodes check their hosts, too, and you\n"
	 "are shown what differs between the nodes; this may take two minutes.\n\n"
	 "Options\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n\n"
	 "Example\n"
	 "  zcsmgr check --config /root/zcsmgr.conf.new\n",
	 check_verb},
	{"alert-test", "", 0, 0, "try the alert commands of zcsmgr.conf",
	 "Tells each alert command of zcsmgr.conf, or of FILE, of a record that is called\n"
	 "a test, and shows what it says. It does so on this node, and needs no running\n"
	 "daemon. The exit code is 2 if one fails.\n\n"
	 "Options\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n\n"
	 "Example\n"
	 "  zcsmgr alert-test\n",
	 alert_test_verb},
	{"copy-config", "[NODE]", 0, 1, "put the configuration on the other node, too",
	 "Compares the files that must be alike on all nodes with those of NODE, shows\n"
	 "what differs, asks, and copies them there: corosync.conf and its authkey,\n"
	 "zcsmgr.conf, and the files of its DRBD resources. What they replace stays there\n"
	 "as FILE.old. It uses ssh, as root, and the addresses in corosync.conf. Nothing\n"
	 "needs to run yet. NODE may be left out if there is only one other.\n\n"
	 "Options\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr copy-config braavos\n",
	 copy_config_verb},
	{"import", "[FILE]", 0, 1, "make a zcsmgr.conf from Pacemaker's configuration",
	 "Prints a zcsmgr.conf with the services of a Pacemaker cluster, and on standard\n"
	 "error what that file cannot say, with what to do about it. Changes nothing.\n\n"
	 "FILE is what `cibadmin --query` prints; \"-\" is standard input. Without FILE\n"
	 "the running cluster is asked. The exit code is 1 if you have to look at\n"
	 "something. Passwords of fence agents get into the configuration, so keep it\n"
	 "readable by root alone.\n\n"
	 "Example\n"
	 "  (umask 077; zcsmgr import >zcsmgr.conf); zcsmgr check --config zcsmgr.conf\n",
	 import_verb},
	{"report", "", 0, 0, "gather what a bug report needs",
	 "Writes an archive into the current folder, with what all nodes tell: status,\n"
	 "journal, logs, versions, and configuration without passwords. It shows first\n"
	 "what will be in it, and asks. Other nodes are asked by ssh, as root; without\n"
	 "one that does not answer, the report has the others.\n\n"
	 "Options\n"
	 "  --yes              do not ask\n\n"
	 "Example\n"
	 "  zcsmgr report\n",
	 report_verb},
	{"simulate", "FILE", 1, 1, "try out what the cluster does in a scenario",
	 "Plays a scenario file with this zcsmgr.conf: a simulated cluster, in virtual\n"
	 "time, takes the same decisions as the real one. Touches nothing, and needs no\n"
	 "running daemon. The exit code is 1 if something that the file expects does not\n"
	 "happen.\n\n"
	 "Scenario files are described in\n"
	 "  " ZCSMGR_DOC_DIR "/scenarios.md\n\n"
	 "Options\n"
	 "  --config FILE      instead of /etc/zcsmgr/zcsmgr.conf\n"
	 "  --all              show every step\n\n"
	 "Example\n"
	 "  printf 'boot all\\nat 1m crash 1\\nrun 2m\\nwhy 1\\n' >x && zcsmgr simulate x\n",
	 simulate_verb},
	{"version", "", 0, 0, "show the version of this command",
	 "Prints the version of this command, its wire protocol and its commit.\n"
	 "`zcsmgr status --json` has the version of each node's daemon.\n\n"
	 "Example\n"
	 "  zcsmgr version\n",
	 version_verb},
	{NULL, NULL, 0, 0, NULL, NULL, NULL},
};
