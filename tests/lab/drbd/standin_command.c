/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Serves drbdsetup: one thread a command. A client sends its arguments, each ended by a NUL and
 * all by an empty one; it gets frames of a stream byte, a length and text, and last its exit code.
 */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "standin.h"

enum { ARGUMENTS = 8, REQUEST_SIZE = 4096 };

/* A command's words, sorted. */
struct call {
	int client;
	const char *verb;
	const char *object;	   /* as given: minor, resource, all; or NULL */
	const char *peer, *volume; /* 9: of get-gi; the peer also of net-options */
	bool now, statistics, clear_bitmap, discard_my_data, force;
	bool resets_policy;	   /* --after-sb-1pri=disconnect */
	bool show_defaults;	   /* has no effect: the stand-in has no defaults to show */
	struct resource *resource; /* may be NULL */
};

static bool full_write(int fd, const void *data, size_t size)
{
	const char *at = data;

	while (size > 0) {
		ssize_t sent = send(fd, at, size, MSG_NOSIGNAL);

		if (sent <= 0)
			return false;
		at += sent;
		size -= (size_t)sent;
	}
	return true;
}

int client_print(int client, int stream, const char *format, ...)
{
	va_list arguments;
	char head[5];
	char *text;
	int length;
	bool sent;

	va_start(arguments, format);
	length = vasprintf(&text, format, arguments);
	va_end(arguments);
	if (length < 0)
		fatal("no memory");
	head[0] = (char)stream;
	for (int i = 0; i < 4; i++)
		head[1 + i] = (char)((uint32_t)length >> (24 - 8 * i));
	sent = full_write(client, head, sizeof(head)) && full_write(client, text, (size_t)length);
	free(text);
	return sent ? 0 : -1;
}

void client_exit(int client, int code)
{
	char frame[5] = {0, 0, 0, 0, (char)code};

	full_write(client, frame, sizeof(frame));
}

/* drbdsetup's exit code for an outcome of the module. */
static int exit_code(int outcome)
{
	if (outcome > 0 && outcome < 100)
		return 0;
	switch (outcome) {
	case SS_NO_UP_TO_DATE_DISK:
		return 17;
	case SS_LOWER_THAN_OUTDATED:
		return 5;
	case ERR_STANDIN:
		return 20;
	default:
		return outcome > 0 ? 10 : 11;
	}
}

static int report(const struct call *call, int outcome)
{
	int code = exit_code(outcome);

	if (code == 10)
		client_print(call->client, 2, "%s: Failure: (%d) %s\n", call->object, outcome,
			     error_name(outcome));
	else if (code == 20)
		client_print(call->client, 2, "%s: %s\n", call->object, error_name(outcome));
	else if (code != 0)
		client_print(call->client, 2, "%s: State change failed: (%d) %s\n", call->object,
			     outcome, error_name(outcome));
	if (outcome == ERR_MINOR_INVALID)
		client_print(call->client, 2, "additional info from kernel:\nunknown minor\n");
	return code;
}

/* Takes over the resource file as it is now; NULL: the client was told why not. */
static struct resource *configure(const struct call *call, bool create)
{
	struct standin_config configs[STANDIN_RESOURCES];
	char error[STANDIN_PATH * 4];
	int count = standin_config_read(kernel.resource_directory, kernel.node, configs, error,
					sizeof(error));
	struct resource *resource = kernel_resource(call->object);

	for (int i = 0; i < count && i < STANDIN_RESOURCES; i++) {
		unsigned minor;

		if (strcmp(configs[i].name, call->object) != 0 || configs[i].self < 0)
			continue;
		minor = configs[i].hosts[configs[i].self].minor;
		if (minor >= kernel.loop_count) {
			client_print(call->client, 2, "stand-in: no loop device for minor %u\n",
				     minor);
			return NULL;
		}
		if (!resource && create)
			resource = &kernel.resources[minor];
		if (resource)
			resource->config = configs[i];
		if (resource && resource->is_policy_reset)
			standin_config_reset_policy(&resource->config);
		return resource;
	}
	client_print(call->client, 2, "%s\n", count < 0 ? error : "stand-in: resource unknown");
	return NULL;
}

/* Also the first step of `drbdadm adjust`, which brings the file's policy back. */
static int new_resource(const struct call *call)
{
	struct resource *resource;

	if (call->resource)
		call->resource->is_policy_reset = false;
	resource = configure(call, true);
	if (!resource)
		return 20;
	if (!resource->exists)
		role_create(resource);
	return 0;
}

/* The stand-in's new-resource has made the device, and its connect reads the peer's settings. */
static int require_resource(const struct call *call)
{
	return call->resource ? 0 : report(call, ERR_INVALID_REQUEST);
}

static int new_peer(const struct call *call)
{
	if (!call->resource || call->resource->has_peer)
		return report(call, ERR_INVALID_REQUEST);
	events_connection(call->resource, "create");
	return 0;
}

static int attach(const struct call *call)
{
	struct resource *resource = configure(call, false);

	return resource ? report(call, role_attach(resource)) : 20;
}

static int net_options(const struct call *call)
{
	if (!call->resource || kernel.version != 9 || !call->peer || !call->resets_policy ||
	    atoi(call->peer) != call->resource->peer_node_id)
		return report(call, ERR_INVALID_REQUEST);
	call->resource->is_policy_reset = true;
	return configure(call, false) ? 0 : 20;
}

/* 8.4 takes its net options with each connect. 9 keeps them, and its connect knows none. */
static int connect_net(const struct call *call)
{
	struct resource *resource;

	if (kernel.version == 9 && call->resets_policy)
		return report(call, ERR_STANDIN);
	if (kernel.version == 8 && call->resource)
		call->resource->is_policy_reset = call->resets_policy;
	resource = configure(call, false);
	return resource ? report(call, role_connect(resource, call->discard_my_data)) : 20;
}

static int disconnect_net(const struct call *call)
{
	int outcome = !call->resource ? ERR_INVALID_REQUEST
		      : call->force   ? role_disconnect_by_force(call->resource)
				      : role_disconnect(call->resource);
	int code = report(call, outcome);

	if (outcome == ERR_INVALID_REQUEST)
		client_print(call->client, 2, "additional info from kernel:\nunknown connection\n");
	return code;
}

static int on_minor(const struct call *call, int (*action)(struct resource *))
{
	return report(call, call->resource ? action(call->resource) : ERR_MINOR_INVALID);
}

static int primary(const struct call *call)
{
	return report(call, call->resource ? role_primary(call->resource, call->force)
					   : ERR_MINOR_INVALID);
}

static int suspend(struct resource *resource)
{
	return role_suspend(resource, true);
}

static int resume(struct resource *resource)
{
	return role_suspend(resource, false);
}

static int down(const struct call *call)
{
	static const struct {
		const char *failure;
		int (*action)(struct resource *);
	} steps[] = {
		{"failed to demote", role_secondary},
		{"failed to disconnect", role_disconnect},
		{"failed to detach", role_detach},
	};

	if (!call->resource)
		return 0;
	for (size_t i = 0; i < sizeof(steps) / sizeof(*steps); i++) {
		int outcome = steps[i].action(call->resource);

		if (exit_code(outcome) == 0 || outcome == ERR_INVALID_REQUEST)
			continue;
		report(call, outcome);
		client_print(call->client, 2, "additional info from kernel:\n%s\n",
			     steps[i].failure);
		return exit_code(outcome);
	}
	call->resource->is_policy_reset = false;
	role_delete(call->resource);
	return 0;
}

static bool unconfigured(const struct resource *resource)
{
	return resource->state.conn == CONN_STANDALONE && resource->state.disk == DISK_DISKLESS;
}

static int show_state(const struct call *call)
{
	const struct resource *resource = call->resource;

	if (!resource)
		return report(call, ERR_MINOR_INVALID);
	if (unconfigured(resource))
		client_print(call->client, 1, "Unconfigured\n");
	else if (strcmp(call->verb, "role") == 0 && kernel.version == 9)
		client_print(call->client, 1, "%s\n", role_name(resource->state.role));
	else if (strcmp(call->verb, "role") == 0)
		client_print(call->client, 1, "%s/%s\n", role_name(resource->state.role),
			     role_name(resource->state.peer));
	else if (strcmp(call->verb, "cstate") == 0)
		client_print(call->client, 1, "%s\n",
			     kernel.version == 9 ? link_name(resource->state.conn)
						 : connection_name(resource->state.conn));
	else
		client_print(call->client, 1, "%s/%s\n", disk_name(resource->state.disk),
			     disk_name(resource->state.pdsk));
	return 0;
}

static void print_generations(const struct call *call, const struct metadata *md)
{
	char text[128];

	metadata_format(md, text, sizeof(text));
	if (strcmp(call->verb, "show-gi") == 0)
		client_print(call->client, 1,
			     "\nstand-in: Current:Bitmap:younger history:older history:flags\n");
	client_print(call->client, 1, "%s", text);
}

static bool is_peer_device(const struct call *call)
{
	const struct resource *resource = call->resource;

	return resource && resource->has_peer && call->volume && strcmp(call->volume, "0") == 0 &&
	       atoi(call->peer) == resource->peer_node_id;
}

static int show_generations(const struct call *call)
{
	const struct resource *resource = call->resource;

	if (kernel.version == 9 && !is_peer_device(call)) {
		client_print(call->client, 2, "%s: No such peer device\n", call->object);
		return 10;
	}
	if (!resource)
		return report(call, ERR_MINOR_INVALID);
	if (resource->image < 0) {
		client_print(call->client, 2,
			     unconfigured(resource) ? "Device is unconfigured\n"
						    : "Device has no disk\n");
		return 1;
	}
	print_generations(call, &resource->md);
	return 0;
}

static void print_status(const struct call *call, const struct resource *resource)
{
	const struct state *state = &resource->state;
	unsigned done = resync_done_percent_hundredths(resource);

	client_print(call->client, 1, "%s role:%s%s\n  disk:%s\n", resource->config.name,
		     role_name(state->role),
		     state->suspended && state->frozen ? " suspended:user,fencing"
		     : state->suspended		       ? " suspended:user"
		     : state->frozen		       ? " suspended:fencing"
						       : "",
		     disk_name(state->disk));
	if (state->conn < CONN_WF_REPORT_PARAMS) {
		client_print(call->client, 1, "  peer connection:%s\n\n", link_name(state->conn));
		return;
	}
	client_print(call->client, 1, "  peer role:%s\n   ", role_name(state->peer));
	if (state->conn > CONN_WF_REPORT_PARAMS)
		client_print(call->client, 1, " replication:%s", replication_name(state->conn));
	client_print(call->client, 1, " peer-disk:%s", disk_name(state->pdsk));
	if (state->conn >= CONN_SYNC_SOURCE)
		client_print(call->client, 1, " done:%u.%02u", done / 100, done % 100);
	client_print(call->client, 1, "\n\n");
}

static int show_status(const struct call *call)
{
	bool all = !call->object || strcmp(call->object, "all") == 0;

	for (int i = 0; i < STANDIN_RESOURCES; i++)
		if (kernel.resources[i].exists && (all || call->resource == &kernel.resources[i]))
			print_status(call, &kernel.resources[i]);
	if (all || call->resource)
		return 0;
	client_print(call->client, 2, "%s: No such resource\n", call->object);
	return 10;
}

static void show_options(const struct call *call, enum standin_section section, const char *indent)
{
	const struct standin_config *config = &call->resource->config;

	client_print(call->client, 1, "%s%s {\n", indent, standin_section_name(section));
	for (unsigned i = 0; i < config->option_count; i++)
		if (config->options[i].section == section &&
		    strcmp(config->options[i].value, "C") != 0) /* defaults are left out */
			client_print(call->client, 1, "%s    %-16s\t%s;\n", indent,
				     config->options[i].name, config->options[i].value);
	client_print(call->client, 1, "%s}\n", indent);
}

/* The options that are in force: those of the file when it was read last. */
static int show_config(const struct call *call)
{
	bool nine = kernel.version == 9;

	if (!call->resource || !call->resource->exists)
		return 10;
	client_print(call->client, 1, "resource %s {\n", call->object);
	if (nine || call->resource->net)
		show_options(call, nine ? STANDIN_RESOURCE : STANDIN_NET, "    ");
	if (!nine && call->resource->net)
		client_print(call->client, 1, "    _remote_host {\n    }\n");
	client_print(call->client, 1, "    _this_host {\n");
	if (nine)
		client_print(call->client, 1, "        node-id\t\t\t%d;\n",
			     call->resource->node_id);
	client_print(call->client, 1, "        volume 0 {\n");
	if (call->resource->image >= 0) {
		client_print(call->client, 1, "            meta-disk\t\t\tinternal;\n");
		show_options(call, STANDIN_DISK, "            ");
	}
	client_print(call->client, 1, "        }\n    }\n");
	if (nine) {
		client_print(call->client, 1, "    connection {\n        _peer_node_id %d;\n",
			     call->resource->peer_node_id);
		show_options(call, STANDIN_NET, "        ");
		client_print(call->client, 1, "    }\n");
	}
	client_print(call->client, 1, "}\n");
	return 0;
}

/* drbdmeta, which works on the metadata of a disk that is not attached. */

/* The real tools read the files themselves, so those of the client's mount namespace count. */
static void find_resource_directory(const struct call *call, char *directory, size_t size)
{
	struct ucred client = {0};

	getsockopt(call->client, SOL_SOCKET, SO_PEERCRED, &client, &(socklen_t){sizeof(client)});
	snprintf(directory, size, "/proc/%d/root%s", (int)client.pid, kernel.resource_directory);
	if (access(directory, F_OK) != 0) /* the client is in another pid namespace */
		snprintf(directory, size, "%s", kernel.resource_directory);
}

static struct resource metadata_target(const struct call *call, bool *found)
{
	struct resource target = {.image = -1};
	struct standin_config configs[STANDIN_RESOURCES];
	char error[STANDIN_PATH * 4], directory[STANDIN_PATH * 2];
	int count;

	find_resource_directory(call, directory, sizeof(directory));
	count = standin_config_read(directory, kernel.node, configs, error, sizeof(error));
	*found = false;
	for (int i = 0; i < count && i < STANDIN_RESOURCES; i++) {
		if (strcmp(configs[i].name, call->object) != 0 || configs[i].self < 0)
			continue;
		target.config = configs[i];
		*found = true;
	}
	if (!*found)
		client_print(call->client, 2, "%s\n",
			     count < 0 ? error : "stand-in: resource unknown");
	return target;
}

static int create_metadata(const struct call *call, const struct resource *target)
{
	if (metadata_exists(call->object) && !call->force) {
		client_print(call->client, 2,
			     "stand-in: there are metadata already; --force overwrites them\n");
		return 1;
	}
	if (metadata_create(target)) {
		client_print(call->client, 2, "stand-in: create-md: %s\n", strerror(errno));
		return 20;
	}
	client_print(call->client, 1, "New drbd meta data block successfully created.\n");
	return 0;
}

static enum disk metadata_disk(const struct metadata *md)
{
	if (!(md->flags & MD_CONSISTENT))
		return DISK_INCONSISTENT;
	return md->flags & MD_WAS_UPTODATE ? DISK_CONSISTENT : DISK_OUTDATED;
}

static int change_metadata(const struct call *call, struct metadata *md)
{
	if (strcmp(call->verb, "outdate") == 0) {
		if (metadata_disk(md) < DISK_OUTDATED)
			return 5;
		md->flags &= ~(unsigned)MD_WAS_UPTODATE;
	} else {
		client_print(call->client, 2, "stand-in: does not know drbdmeta %s\n", call->verb);
		return 20;
	}
	return metadata_write(call->object, md) ? 20 : 0;
}

/* Only the part with the node ids. */
static int dump_metadata(const struct call *call, const struct metadata *md)
{
	if (md->flags & MD_PRIMARY) {
		client_print(call->client, 2,
			     "Found meta data is \"unclean\", please apply-al first\n");
		if (!call->force)
			return 1;
	}
	client_print(call->client, 1, "version \"v09\";\n\nmax-peers 1;\nnode-id %d;\n",
		     md->node_id);
	for (int id = 0; id < 32; id++)
		client_print(call->client, 1, "peer[%d] {\n    bitmap-index %d;\n}\n", id,
			     id == md->peer_node_id ? 0 : -1);
	return 0;
}

static int on_metadata(const struct call *call)
{
	struct metadata md;
	bool found;
	struct resource target = metadata_target(call, &found);

	if (!found)
		return 20;
	if (call->resource && call->resource->image >= 0) {
		client_print(call->client, 2, "Device '%u' is configured!\n",
			     target.config.hosts[target.config.self].minor);
		return 20;
	}
	if (strcmp(call->verb, "create-md") == 0)
		return create_metadata(call, &target);
	if (metadata_read(call->object, &md)) {
		client_print(call->client, 2, "No valid meta data found\n");
		return 255;
	}
	if (strcmp(call->verb, "get-gi") == 0 || strcmp(call->verb, "show-gi") == 0)
		print_generations(call, &md);
	else if (strcmp(call->verb, "dstate") == 0)
		client_print(call->client, 1, "%s/DUnknown\n", disk_name(metadata_disk(&md)));
	else if (strcmp(call->verb, "dump-md") == 0 && kernel.version == 9)
		return dump_metadata(call, &md);
	else
		return change_metadata(call, &md);
	return 0;
}

/* With 9 some commands are for a resource, by its name, and some for a device, by its minor. */
static bool is_named_rightly(const struct call *call)
{
	static const char *const of_resource[] = {"primary", "secondary", "role", "get-gi"};
	static const char *const of_minor[] = {"outdate", "resume-io",	"suspend-io",
					       "detach",  "invalidate", "new-current-uuid"};
	bool is_number = call->object && strspn(call->object, "0123456789") == strlen(call->object);

	for (size_t i = 0; i < sizeof(of_resource) / sizeof(*of_resource); i++)
		if (strcmp(call->verb, of_resource[i]) == 0)
			return !is_number;
	for (size_t i = 0; i < sizeof(of_minor) / sizeof(*of_minor); i++)
		if (strcmp(call->verb, of_minor[i]) == 0)
			return is_number;
	return true;
}

/* Prints a command for each option of `from` that `other` lacks, or has with another value. An
   option that only the kernel has is not named: --set-defaults resets it. */
static void print_other_options(const struct call *call, const struct standin_config *from,
				const struct standin_config *other, bool is_file)
{
	for (unsigned i = 0; i < from->option_count; i++) {
		const struct standin_option *option = &from->options[i];
		bool is_same = option->section == STANDIN_HANDLERS; /* not the kernel's */

		for (unsigned j = 0; j < other->option_count; j++)
			is_same = is_same || (strcmp(option->name, other->options[j].name) == 0 &&
					      strcmp(option->value, other->options[j].value) == 0);
		if (is_same)
			continue;
		client_print(call->client, 1, "drbdsetup %s-options %s --set-defaults",
			     option->section == STANDIN_RESOURCE
				     ? "resource"
				     : standin_section_name(option->section),
			     call->object);
		if (is_file)
			client_print(call->client, 1, " --%s=%s", option->name, option->value);
		client_print(call->client, 1, "\n");
	}
}

/* For `drbdadm --dry-run adjust`: the commands that would make the kernel match the file. */
static int show_adjustment(const struct call *call)
{
	bool found;
	const struct standin_config file = metadata_target(call, &found).config, *running;
	bool connects;

	if (!found || !call->resource)
		return 20;
	running = &call->resource->config;
	connects = call->resource->state.conn == CONN_STANDALONE;
	for (unsigned i = 0; i < file.host_count; i++)
		connects = connects || strcmp(file.hosts[i].ip, running->hosts[i].ip) != 0 ||
			   file.hosts[i].address.sin_port != running->hosts[i].address.sin_port;
	if (connects)
		client_print(call->client, 1, "drbdsetup connect %s\n", call->object);
	if (strcmp(file.hosts[file.self].disk, running->hosts[running->self].disk) != 0)
		client_print(call->client, 1, "drbdsetup detach %u\n", file.hosts[file.self].minor);
	print_other_options(call, &file, running, true);
	print_other_options(call, running, &file, false);
	return 0;
}

static int run(const struct call *call)
{
	static const struct {
		const char *verb;
		int (*command)(const struct call *call);
	} commands[] = {
		{"new-resource", new_resource},
		{"new-minor", require_resource},
		{"new-peer", new_peer},
		{"new-path", require_resource},
		{"peer-device-options", require_resource},
		{"attach", attach},
		{"net-options", net_options},
		{"connect", connect_net},
		{"disconnect", disconnect_net},
		{"down", down},
		{"primary", primary},
		{"role", show_state},
		{"cstate", show_state},
		{"dstate", show_state},
		{"get-gi", show_generations},
		{"show-gi", show_generations},
		{"status", show_status},
		{"show-adjustment", show_adjustment},
	};
	static const struct {
		const char *verb;
		int (*action)(struct resource *resource);
	} actions[] = {
		{"secondary", role_secondary},	 {"detach", role_detach}, {"outdate", role_outdate},
		{"invalidate", role_invalidate}, {"suspend-io", suspend}, {"resume-io", resume},
	};

	if (kernel.version == 9 && !is_named_rightly(call)) {
		client_print(call->client, 2, "stand-in: %s does not take '%s'\n", call->verb,
			     call->object);
		return 20;
	}
	if (call->force && strcmp(call->verb, "primary") != 0 &&
	    strcmp(call->verb, "disconnect") != 0) {
		client_print(call->client, 2, "stand-in: does not know %s --force\n", call->verb);
		return 20;
	}
	for (size_t i = 0; i < sizeof(commands) / sizeof(*commands); i++)
		if (strcmp(call->verb, commands[i].verb) == 0)
			return commands[i].command(call);
	for (size_t i = 0; i < sizeof(actions) / sizeof(*actions); i++)
		if (strcmp(call->verb, actions[i].verb) == 0)
			return on_minor(call, actions[i].action);
	if (strcmp(call->verb, "new-current-uuid") == 0)
		return report(call, call->resource ? role_new_current_uuid(call->resource,
									   call->clear_bitmap)
						   : ERR_MINOR_INVALID);
	if (strcmp(call->verb, "show") == 0)
		return show_config(call);
	client_print(call->client, 2, "stand-in: does not know drbdsetup %s\n", call->verb);
	return 20;
}

/* Reads all arguments; the number of them, or -1. */
static int receive(int client, char *buffer, const char **arguments)
{
	size_t used = 0;
	int count = 0;

	for (;;) {
		ssize_t got = recv(client, buffer + used, REQUEST_SIZE - used, 0);

		if (got <= 0)
			return -1;
		used += (size_t)got;
		if (used >= 2 && !buffer[used - 1] && !buffer[used - 2])
			break;
		if (used == REQUEST_SIZE)
			return -1;
	}
	for (char *at = buffer; *at; at += strlen(at) + 1) {
		if (count == ARGUMENTS)
			return -1;
		arguments[count++] = at;
	}
	return count;
}

static bool takes_peer(const struct call *call)
{
	return kernel.version == 9 &&
	       (strcmp(call->verb, "get-gi") == 0 || strcmp(call->verb, "show-gi") == 0 ||
		strcmp(call->verb, "net-options") == 0);
}

/* arguments[0] is drbdsetup or drbdmeta, arguments[1] the verb. */
static bool parse(struct call *call, int count, const char **arguments)
{
	static const struct {
		const char *option;
		size_t offset;
	} options[] = {
		{"--now", offsetof(struct call, now)},
		{"--statistics", offsetof(struct call, statistics)},
		{"--clear-bitmap", offsetof(struct call, clear_bitmap)},
		{"--discard-my-data", offsetof(struct call, discard_my_data)},
		{"--after-sb-1pri=disconnect", offsetof(struct call, resets_policy)},
		{"--force", offsetof(struct call, force)},
		{"--show-defaults", offsetof(struct call, show_defaults)},
	};

	if (count < 2)
		return false;
	call->verb = arguments[1];
	for (int i = 2; i < count; i++) {
		bool known = false;

		for (size_t j = 0; j < sizeof(options) / sizeof(*options); j++) {
			if (strcmp(arguments[i], options[j].option) != 0)
				continue;
			*(bool *)((char *)call + options[j].offset) = true;
			known = true;
		}
		if (!known && call->object && takes_peer(call) && !call->volume) {
			*(call->peer ? &call->volume : &call->peer) = arguments[i];
			continue;
		}
		if (!known && (arguments[i][0] == '-' || call->object)) {
			client_print(call->client, 2, "stand-in: does not know '%s' for %s\n",
				     arguments[i], call->verb);
			return false;
		}
		if (!known)
			call->object = arguments[i];
	}
	return true;
}

static struct resource *find(const char *object)
{
	struct resource *resource = NULL;
	char *end;
	unsigned long minor;

	if (!object)
		return NULL;
	resource = kernel_resource(object);
	if (resource)
		return resource;
	if (strncmp(object, "/dev/drbd", 9) == 0)
		object += 9;
	minor = strtoul(object, &end, 10);
	return *end || end == object || minor >= NO_MINOR ? NULL : kernel_minor((unsigned)minor);
}

static void serve(int client)
{
	char buffer[REQUEST_SIZE];
	const char *arguments[ARGUMENTS];
	struct call call = {.client = client};
	int count = receive(client, buffer, arguments);
	bool known = count >= 0 && parse(&call, count, arguments);

	if (!known) {
		client_exit(client, 20);
		return;
	}
	pthread_mutex_lock(&kernel.lock);
	call.resource = find(call.object);
	if (strcmp(call.verb, "events2") == 0) {
		bool all = !call.object || strcmp(call.object, "all") == 0;

		events_watch(client, all ? NULL : call.object, call.now, call.statistics);
	} else if (!call.object && strcmp(call.verb, "status") != 0) {
		client_print(client, 2, "stand-in: %s of what?\n", call.verb);
		client_exit(client, 20);
	} else if (strcmp(arguments[0], "drbdmeta") == 0) {
		client_exit(client, on_metadata(&call));
	} else {
		client_exit(client, run(&call));
	}
	pthread_mutex_unlock(&kernel.lock);
}

static void *thread(void *data)
{
	int client = (int)(intptr_t)data;

	serve(client);
	close(client);
	return NULL;
}

static struct sockaddr_un socket_address(void)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};

	snprintf(address.sun_path, sizeof(address.sun_path), "%s/drbd-standin.sock",
		 kernel.run_directory);
	return address;
}

void command_end(void)
{
	struct sockaddr_un address = socket_address();

	unlink(address.sun_path);
}

/* Tests wait for the socket's name, so it gets that name only once it listens. */
int command_listen(void)
{
	struct sockaddr_un address = socket_address(), early = address;
	int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	command_end();
	early.sun_path[strlen(early.sun_path) - 1] = '~';
	unlink(early.sun_path);
	if (listener < 0 || bind(listener, (struct sockaddr *)&early, sizeof(early)) ||
	    listen(listener, 16) || rename(early.sun_path, address.sun_path))
		return -1;
	return listener;
}

void command_accept(int listener)
{
	int client = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	struct timeval patience = {.tv_sec = 10};
	pthread_attr_t attributes;
	pthread_t id;

	if (client < 0)
		return;
	setsockopt(client, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof(patience));
	pthread_attr_init(&attributes);
	pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
	if (pthread_create(&id, &attributes, thread, (void *)(intptr_t)client))
		close(client);
	pthread_attr_destroy(&attributes);
}
