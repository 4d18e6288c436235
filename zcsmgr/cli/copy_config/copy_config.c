/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The verb copy-config: compares the files that must be identical on all nodes with those of
 * another node, and copies them there. It needs no daemon, since it prepares the first start.
 * With --apply, zcsmgr/admin/verbs/copy_config/ does the work, and asks this file for the
 * comparison.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli.h"
#include "client.h"
#include "config_difference.h"
#include "config_files.h"
#include "config_list.h"
#include "config_qdevice.h"
#include "corosync_nodes.h"
#include "field.h"
#include "output.h"
#include "ssh.h"
#include "text.h"

struct copy {
	const struct cli_options *options;
	struct corosync_node node; /* the peer */
	struct config_list list;
	json_t *here, *there; /* the listed files, on this node and on the peer */
	json_t *files;	      /* the state of each file, for the answer */
	json_t *writes;	      /* the files to write on the peer */
	json_t *next;	      /* commands that apply them on the peer */
	json_t *then;	      /* later commands, each with its node */
	bool is_written;
	int drbd_here, drbd_there; /* DRBD's major versions; 0: none */
	char withheld[512]; /* why DRBD's files are not copied; "" if they are, or are the same */
};

/* ---- which node ----------------------------------------------------------------------------- */

static enum cli_exit refuse_node(const struct copy *copy, const char *name,
				 const struct corosync_node *nodes, unsigned count)
{
	char others[512] = "";

	for (unsigned i = 0; i < count; i++)
		if (!nodes[i].self)
			text_join(others, sizeof(others), ", ", "%s", nodes[i].name);
	if (!*others)
		return client_fail(copy->options, CLI_REFUSED, "NO_OTHER_NODE",
				   CONFIG_LIST_COROSYNC
				   " lists no other node; add all nodes to its nodelist, each with "
				   "name and ring0_addr");
	if (!name)
		return client_fail(copy->options, CLI_USAGE, "UNKNOWN_NODE",
				   "copy-config: specify a node: %s", others);
	return client_fail(copy->options, CLI_REFUSED, "UNKNOWN_NODE",
			   "%s is not a peer in " CONFIG_LIST_COROSYNC "; the peers are: %s", name,
			   others);
}

/* name NULL: the only peer. */
static enum cli_exit find_node(struct copy *copy, const char *name)
{
	const json_t *file = json_array_get(copy->here, 0);
	struct corosync_node nodes[COROSYNC_NODES];
	unsigned count = 0, found = 0;
	size_t size;
	char *text = config_files_content(file, &size);

	if (!text)
		return client_fail(copy->options, CLI_REFUSED, "NO_COROSYNC_CONF",
				   CONFIG_LIST_COROSYNC
				   " is missing: adapt the example in " ZCSMGR_DOC_DIR
				   "/examples first");
	count = corosync_nodes_parse(text, nodes);
	free(text);
	for (unsigned i = 0; i < count; i++)
		if (!nodes[i].self && (!name || strcmp(nodes[i].name, name) == 0 ||
				       strcmp(nodes[i].address, name) == 0)) {
			copy->node = nodes[i];
			found++;
		}
	return found == 1 ? CLI_DONE : refuse_node(copy, name, nodes, count);
}

/* ---- comparison ----------------------------------------------------------------------------- */

/* Any file may hold a secret, so other users get only the access that they have on both nodes. */
static unsigned mode_for(const json_t *here, const json_t *there, bool is_command)
{
	unsigned mode = (unsigned)field_number(here, "mode");

	if (!*field_text(there, "missing"))
		mode &= S_IRWXU | (unsigned)field_number(there, "mode");
	if (field_is(here, "path", CONFIG_LIST_AUTHKEY))
		return mode & 0400;
	return mode & (field_is(here, "path", CONFIG_LIST_ZCSMGR) ? 0600
		       : is_command				  ? 0755
								  : 0644);
}

static bool is_exposed(const json_t *here, const json_t *there)
{
	bool is_private = ((unsigned)field_number(here, "mode") & (S_IRWXG | S_IRWXO)) == 0;
	unsigned most = field_is(there, "path", CONFIG_LIST_AUTHKEY)  ? 0600
			: field_is(there, "path", CONFIG_LIST_ZCSMGR) ? 0600
			: is_private				      ? 0700
								      : 0755;

	return ((unsigned)field_number(there, "mode") & ~most) != 0 ||
	       field_number(there, "owner") != 0;
}

static const char *state_of(const json_t *here, const json_t *there, bool is_command)
{
	if (*field_text(there, "missing"))
		return "missing there";
	if (strcmp(field_text(here, "content"), field_text(there, "content")) != 0)
		return field_number(there, "changed") > field_number(here, "changed")
			       ? "different, newer there"
			       : "different";
	if (is_command && !((unsigned)field_number(there, "mode") & S_IXUSR))
		return "not executable there";
	return is_exposed(here, there) ? "not for root alone there" : "same";
}

/* The command that makes a running program reread the file. NULL: none is needed. */
static const char *reader_of(const struct copy *copy, const char *path, bool missing)
{
	/* A node without a key runs the distribution's sample, and must restart to join. In a
	   running cluster, a restart would give one node a new key, and a reload gives it to all.
	 */
	if (missing)
		return strcmp(path, CONFIG_LIST_AUTHKEY) == 0 ? "systemctl restart corosync" : NULL;
	if (strcmp(path, CONFIG_LIST_COROSYNC) == 0 || strcmp(path, CONFIG_LIST_AUTHKEY) == 0)
		return "corosync-cfgtool -R";
	return strcmp(path, CONFIG_LIST_ZCSMGR) == 0 ? "zcsmgr reload" : copy->list.adjust;
}

/* corosync-qdevice reads its settings only when it starts. The peer's is stopped first, so that the
   nodes never use two quorum servers at once. */
static json_t *qdevice_steps(const char *peer)
{
	return json_pack("[{s:s, s:s}, {s:n, s:s}, {s:s, s:s}]", "node", peer, "command",
			 "systemctl stop corosync-qdevice", "node", "command",
			 "systemctl restart corosync-qdevice", "node", peer, "command",
			 "systemctl start corosync-qdevice");
}

static void prepare(struct copy *copy, const json_t *here, const json_t *there, bool is_command)
{
	const char *path = field_text(here, "path");
	const char *command =
		is_command ? NULL : reader_of(copy, path, *field_text(there, "missing") != '\0');

	json_array_append_new(copy->writes, json_pack("{s:s, s:i, s:O}", "path", path, "mode",
						      (int)mode_for(here, there, is_command),
						      "content", json_object_get(here, "content")));
	if (strcmp(path, CONFIG_LIST_COROSYNC) == 0 && config_qdevice_differs(here, there))
		copy->then = qdevice_steps(copy->node.name);
	json_each(known, copy->next) {
		if (command && strcmp(json_string_value(known), command) == 0)
			return;
	}
	if (command)
		json_array_append_new(copy->next, json_string(command));
}

/* DRBD 8.4 and 9 reject each other's files. A node that cannot read its resource file cannot call
   the fence-peer handler either, so its writes freeze when it loses the peer. */
static bool is_for_other_drbd(const struct copy *copy, size_t index)
{
	return index >= CONFIG_LIST_DRBD && index < copy->list.commands && copy->drbd_here &&
	       copy->drbd_there && copy->drbd_here != copy->drbd_there;
}

static void withhold(struct copy *copy, const char *path)
{
	snprintf(copy->withheld, sizeof(copy->withheld),
		 "DRBD's files are not copied while its major version is %d on this node and %d on "
		 "%s. Edit them on each node, or finish the upgrade as described in " ZCSMGR_DOC_DIR
		 "/changes.md",
		 copy->drbd_here, copy->drbd_there, copy->node.name);
	json_array_append_new(copy->files,
			      json_pack("{s:s, s:s, s:s}", "path", path, "state", "not copied",
					"text", "the peer has another major version of DRBD"));
}

static enum cli_exit compare_file(struct copy *copy, size_t index)
{
	const json_t *here = json_array_get(copy->here, index),
		     *there = json_array_get(copy->there, index);
	bool is_command = index >= copy->list.commands;
	const char *path = field_text(here, "path"), *node = copy->node.name;
	const char *problem = field_text(there, "problem"),
		   *state = state_of(here, there, is_command);
	json_t *file;

	if (*field_text(here, "problem"))
		return client_fail(copy->options, CLI_FAILED, "UNREADABLE",
				   "nothing was copied: cannot read %s on this node: %s; put a "
				   "readable file there",
				   path, field_text(here, "problem"));
	if (*problem)
		return client_fail(copy->options, CLI_FAILED, "UNREADABLE",
				   "cannot read %s on %s: %s; make sure that ssh logs in as root",
				   path, node, problem);
	if (field_is(there, "missing", "folder") && is_command)
		return client_fail(
			copy->options, CLI_REFUSED, "NO_FOLDER",
			"nothing was copied: %s has no directory for %s; create it there", node,
			path);
	if (field_is(there, "missing", "folder"))
		return client_fail(
			copy->options, CLI_REFUSED, "NO_FOLDER",
			"nothing was copied: %s has no directory for %s; install %s there", node,
			path,
			strncmp(path, "/etc/corosync/", 14) == 0 ? "corosync"
			: strcmp(path, CONFIG_LIST_ZCSMGR) == 0	 ? "zcsmgr"
								 : "drbd-utils");
	if (strcmp(state, "same") != 0 && is_for_other_drbd(copy, index)) {
		withhold(copy, path);
		return CLI_DONE;
	}
	file = json_pack("{s:s, s:s, s:b}", "path", path, "state", state, "copied", 0);
	/* Any word of a script may be a token. */
	if (strncmp(state, "different", 9) == 0 && !is_command &&
	    strcmp(path, CONFIG_LIST_AUTHKEY) != 0)
		json_object_set_new(
			file, "lines",
			config_difference(here, there, strcmp(path, CONFIG_LIST_ZCSMGR) == 0));
	if (strcmp(state, "same") != 0)
		prepare(copy, here, there, is_command);
	json_array_append_new(copy->files, file);
	return CLI_DONE;
}

static enum cli_exit compare(struct copy *copy)
{
	const json_t *here;
	size_t i;

	json_array_foreach(copy->here, i, here) {
		const char *path = field_text(here, "path");
		enum cli_exit result = CLI_DONE;

		if (*field_text(here, "missing"))
			config_list_leave_out(copy->files, path,
					      strcmp(path, CONFIG_LIST_AUTHKEY) == 0
						      ? "create it with corosync-keygen"
						      : "adapt the example in " ZCSMGR_DOC_DIR
							"/examples");
		else
			result = compare_file(copy, i);
		if (result != CLI_DONE)
			return result;
	}
	return CLI_DONE;
}

static void show(const struct copy *copy)
{
	json_each(file, copy->files) {
		const char *state = field_text(file, "state"), *text = field_text(file, "text");
		bool same = strcmp(state, "same") == 0;

		printf("  %-32s  ", field_text(file, "path"));
		output_text(stdout, same ? OUTPUT_GOOD : OUTPUT_WARNING, state);
		printf("%s", *text ? ": " : "\n");
		if (*text)
			output_wrap(stdout, OUTPUT_PLAIN, text, 38 + strlen(state), 6);
		json_each(line, json_object_get(file, "lines")) {
			fputs("      ", stdout);
			output_text(stdout, OUTPUT_PLAIN, json_string_value(line));
			putchar('\n');
		}
	}
	fflush(stdout);
}

/* ---- copying -------------------------------------------------------------------------------- */

static void show_later_steps(const struct copy *copy)
{
	if (copy->then)
		printf("The quorum device's settings have changed. Afterwards run, in this "
		       "order:\n");
	json_each(step, copy->then)
		printf("  on %s: %s\n", *field_text(step, "node") ? copy->node.name : "this node",
		       field_text(step, "command"));
}

static enum cli_exit conclude(const struct copy *copy, enum cli_exit result, const char *code,
			      const char *text)
{
	json_auto_t *answer = json_pack(
		"{s:s, s:s, s:s, s:s, s:O, s:o}", "result", result == CLI_DONE ? "done" : "refused",
		"code", code, "text", text, "node", copy->node.name, "files", copy->files, "next",
		copy->is_written ? json_incref(copy->next) : json_array());

	if (copy->is_written && copy->then)
		json_object_set(answer, "then", copy->then);
	client_conclude(copy->options, answer);
	if (copy->options->json || !copy->is_written || json_array_size(copy->next) == 0)
		return result;
	printf("Programs that are already running on %s still use the old files. Run there:\n",
	       copy->node.name);
	json_each(command, copy->next)
		printf("  %s\n", json_string_value(command));
	show_later_steps(copy);
	return result;
}

static enum cli_exit write_there(struct copy *copy, struct ssh *ssh)
{
	size_t count = json_array_size(copy->writes);
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *answer = ssh_ask(ssh, json_pack("{s:O}", "write", copy->writes), &failure);
	char text[1024];

	if (!answer)
		return failure;
	if (*field_text(answer, "text"))
		return client_fail(copy->options, CLI_FAILED, "NOT_WRITTEN",
				   "%s failed to write %s. The files listed before it were copied; "
				   "fix the error and repeat the command",
				   copy->node.name, field_text(answer, "text"));
	json_each(file, copy->files) {
		if (json_object_get(file, "copied") && !field_is(file, "state", "same"))
			json_object_set_new(file, "copied", json_true());
	}
	copy->is_written = true;
	snprintf(text, sizeof(text), "%zu file%s copied to %s", count,
		 count == 1 ? " was" : "s were", copy->node.name);
	if (!*copy->withheld)
		return conclude(copy, CLI_DONE, "DONE", text);
	text_append(text, sizeof(text), ", but %s", copy->withheld);
	return conclude(copy, CLI_REFUSED, "OTHER_DRBD", text);
}

static enum cli_exit decide(struct copy *copy, struct ssh *ssh)
{
	size_t count = json_array_size(copy->writes);
	char text[256];

	if (count == 0 && *copy->withheld)
		return conclude(copy, CLI_REFUSED, "OTHER_DRBD", copy->withheld);
	if (count == 0) {
		snprintf(text, sizeof(text), "%s has the same files", copy->node.name);
		return conclude(copy, CLI_DONE, "DONE", text);
	}
	if (!copy->options->yes && (copy->options->json || !isatty(STDIN_FILENO)))
		return conclude(copy, CLI_REFUSED, "NOT_CONFIRMED",
				"nothing was copied: no terminal for confirmation; add --yes to "
				"replace the files that differ");
	if (!copy->options->yes) {
		fprintf(stderr, "Copy %zu file%s to %s? Replaced files are kept as FILE.old.",
			count, count == 1 ? "" : "s", copy->node.name);
		if (!output_agrees())
			return conclude(copy, CLI_REFUSED, "NOT_CONFIRMED", "nothing was copied");
	}
	return write_there(copy, ssh);
}

/* ---- the verb ------------------------------------------------------------------------------- */

/* answer: the peer's, to a request to read the listed files. */
static enum cli_exit compare_with(struct copy *copy, const json_t *answer)
{
	const char *version = field_text(answer, "version");

	copy->there = json_incref(json_object_get(answer, "files"));
	copy->drbd_here = config_files_drbd_version();
	copy->drbd_there = (int)field_number(answer, "drbd");
	if (strcmp(version, ZCSMGR_VERSION) == 0)
		return compare(copy);
	return client_fail(copy->options, CLI_REFUSED, "OTHER_RELEASE",
			   "nothing was copied: %s has zcsmgr %s, and this node has %s; "
			   "install the same release on both",
			   copy->node.name, version, ZCSMGR_VERSION);
}

static enum cli_exit read_here(struct copy *copy)
{
	struct config_error refused;

	if (!config_list_find(&copy->list, &refused))
		return client_fail(copy->options, CLI_REFUSED, "BAD_CONFIG",
				   "nothing was copied: %s", refused.text);
	copy->files = json_incref(copy->list.left_out);
	copy->here = config_files_read(copy->list.paths);
	return CLI_DONE;
}

static enum cli_exit run(struct copy *copy, const char *name)
{
	enum cli_exit result = read_here(copy), failure = CLI_FAILED;
	json_auto_t *answer = NULL;
	struct ssh *ssh;

	if (result == CLI_DONE)
		result = find_node(copy, name);
	if (result != CLI_DONE)
		return result;
	fprintf(stderr, "Comparing files with %s (ssh to %s).\n", copy->node.name,
		copy->node.address);
	ssh = ssh_open(copy->options, &copy->node);
	if (!ssh)
		return client_fail(copy->options, CLI_FAILED, "NO_SSH", "cannot start ssh: %m");
	answer = ssh_ask(ssh, json_pack("{s:O}", "read", copy->list.paths), &failure);
	result = answer ? compare_with(copy, answer) : failure;
	if (result == CLI_DONE) {
		if (!copy->options->json)
			show(copy);
		result = decide(copy, ssh);
	}
	ssh_close(ssh);
	return result;
}

static void release(struct copy *copy)
{
	json_decref(copy->list.paths);
	json_decref(copy->list.left_out);
	json_decref(copy->files);
	json_decref(copy->here);
	json_decref(copy->there);
	json_decref(copy->writes);
	json_decref(copy->next);
	json_decref(copy->then);
}

enum cli_exit copy_config_verb(const struct cli_options *options, char **arguments)
{
	struct copy copy = {.options = options, .writes = json_array(), .next = json_array()};
	enum cli_exit result;

	if (geteuid() != 0)
		result = client_fail(options, CLI_NO_DAEMON, "NOT_PERMITTED",
				     "copy-config must be run as root");
	else
		result = run(&copy, arguments[1]);
	release(&copy);
	return result;
}

enum cli_exit copy_config_compare(const char *node)
{
	const struct cli_options options = {.json = true};
	struct copy copy = {.options = &options, .writes = json_array(), .next = json_array()};
	json_auto_t *theirs = json_loadf(stdin, 0, NULL), *answer = NULL;
	enum cli_exit result = read_here(&copy);

	snprintf(copy.node.name, sizeof(copy.node.name), "%s", node);
	if (result == CLI_DONE)
		result = compare_with(&copy, theirs);
	if (result == CLI_DONE) {
		answer = json_pack("{s:O, s:O, s:s}", "files", copy.files, "writes", copy.writes,
				   "withheld", copy.withheld);
		field_print(stdout, answer, false);
	}
	release(&copy);
	return result;
}
