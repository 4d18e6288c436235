/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks the node ids of DRBD 9. The first attach writes the node's id into the metadata, and DRBD
 * refuses any later attach with another id. If the resource file has no ids, drbdadm derives them
 * from the addresses, so that new addresses may swap them.
 *
 * Only this node's id is compared. The peer's check compares the other.
 */
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "drbd.h"
#include "drbd_options.h"
#include "drbd_validate.h"
#include "text.h"

enum { NO_ID = -1 };

struct host {
	char name[256];
	int in_file; /* written, or derived by drbdadm */
	int right;   /* that of the metadata; in_file if they have none */
};

/* The number after the first occurrence of key, or NO_ID. */
static int number_after(const char *text, const char *key)
{
	int number;

	return sscanf(text_after(text, key), "%d", &number) == 1 ? number : NO_ID;
}

/* The dump begins with "# resource optzimbra on astapor: ". A third host is a tie-breaker. */
static void read_dump(const char *dump, const char *near_node, struct host *own, struct host *peer)
{
	struct host host;

	sscanf(text_after(dump, "# resource "), "%*s on %255[^:]", own->name);
	for (const char *at = dump; (at = strstr(at, " on ")) != NULL; at++) {
		if (sscanf(at, " on %255s { node-id %d", host.name, &host.in_file) != 2)
			continue;
		host.right = host.in_file;
		if (strcmp(host.name, own->name) == 0)
			*own = host;
		else if (!*peer->name || drbd_events_name_fit(host.name, near_node) > 0)
			*peer = host;
	}
}

/* Returns the kernel's id. An attached disk has that id too, and need not be read. */
static int read_right_ids(const char *name, const char *near_node, struct host *own,
			  struct host *peer)
{
	/* It only reads. --force: also metadata that are "unclean", as after a crash. */
	const char *const dump_md[] = {"drbdadm", "dump-md", "--force", name, NULL};
	struct drbd_result result;
	int in_kernel, id, bitmap;

	drbd_tool_call("drbdsetup", "show", name, DRBD_QUERY_MS, &result);
	drbd_options_keep_connection(result.output, near_node);
	in_kernel = number_after(result.output, "node-id");
	if (strstr(result.output, "meta-disk")) {
		own->right = in_kernel;
		sscanf(text_after(result.output, "_peer_node_id"), "%d", &peer->right);
		return in_kernel;
	}
	/* The ids come first, so it does no harm if a large bitmap runs into the timeout. */
	drbd_tool_run(dump_md, DRBD_QUERY_MS, &result);
	id = number_after(result.output, "\nnode-id");
	if (id != NO_ID) /* -1 until the first attach */
		own->right = id;
	for (const char *at = result.output; (at = strstr(at, "\npeer[")) != NULL; at++)
		if (sscanf(at, " peer[%d] { bitmap-index %d", &id, &bitmap) == 2 && bitmap >= 0)
			peer->right = id;
	return in_kernel;
}

/* Every output of drbdadm shows a derived id like a written one, so this reads the resource's part
   of the file. drbdadm insists on ids for all hosts or for none. */
static bool lacks_ids(const char *dump, char path[PATH_MAX])
{
	const char *place = text_after(dump, "# defined at ");
	int first = number_after(place, ":");
	char line[1024], next;
	bool lacks = true;
	FILE *file;

	snprintf(path, PATH_MAX, "%s%.*s", *place == '/' ? "" : "/etc/", (int)strcspn(place, ":"),
		 place);
	file = fopen(path, "re");
	if (!file)
		return false;
	for (int number = 1; lacks && fgets(line, sizeof(line), file); number++) {
		line[strcspn(line, "#")] = '\0';
		if (number > first && sscanf(line, " resource%*[ \t]%c", &next) == 1)
			break;
		lacks = number < first || !strstr(line, "node-id");
	}
	fclose(file);
	return lacks;
}

bool drbd_validate_node_ids(const char *name, const char *near_node, bool before_change,
			    const char *dump, char problem[DRBD_PROBLEM_SIZE])
{
	struct host own = {.in_file = NO_ID}, peer = own;
	char path[PATH_MAX];
	bool lacks = lacks_ids(dump, path);
	int in_kernel;

	read_dump(dump, near_node, &own, &peer);
	if (own.in_file == NO_ID)
		return false;
	in_kernel = read_right_ids(name, near_node, &own, &peer);
	if (own.right != own.in_file)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "node-id is %d in the metadata but %d by the resource file, so the disk "
			 "cannot be attached",
			 own.right, own.in_file);
	else if (lacks)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "node-id is not set, so new addresses may leave both nodes Diskless");
	if (*problem) {
		text_append(problem, DRBD_PROBLEM_SIZE,
			    ". Set `on %s { node-id %d; }` and `on %s { node-id %d; }` in %s, and "
			    "run `zcsmgr copy-config`",
			    own.name, own.right, peer.name, peer.right, path);
		return own.right != own.in_file;
	}
	/* `drbdadm adjust` does not change the id of a resource that the kernel has. */
	if (!before_change && in_kernel != NO_ID && in_kernel != own.right)
		snprintf(problem, DRBD_PROBLEM_SIZE,
			 "node-id is correct in the resource file, but the kernel still uses "
			 "another. Run `drbdadm down %s && drbdadm up %s`",
			 name, name);
	return *problem != '\0';
}
