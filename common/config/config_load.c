/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config_load.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "all_bytes.h"
#include "config_digest.h"
#include "config_fencing.h"
#include "config_reader.h"
#include "config_service.h"
#include "config_syntax.h"
#include "config_value.h"
#include "names.h"

/* ---- top level ------------------------------------------------------------------------------ */

/* Reads a list of groups, unless it is missing. example: one of them. */
static void read_groups(struct reader *reader, const config_setting_t *root, const char *key,
			const char *example, unsigned limit, struct config *config,
			void (*read)(struct reader *reader, const config_setting_t *group,
				     struct config *config))
{
	const config_setting_t *list;
	char whole[128];

	snprintf(whole, sizeof(whole), "%s = ( %s );", key, example);
	list = reader_list(reader, config_setting_get_member(root, key), whole, limit);
	reader_each(element, list) {
		if (reader_is_group(reader, element, key, example))
			read(reader, element, config);
	}
}

static void read_watchdog(struct reader *reader, const config_setting_t *root,
			  struct config *config)
{
	const config_setting_t *group = reader_group(
		reader, root, "watchdog", "a group, such as { timeout = 35; lease = 45; }");

	if (!group)
		return;
	config->watchdog_set = true;
	config_values_expect(reader, group, &config_watchdog_settings);
	config_values_read(reader, group, config_watchdog_settings.rows, config);
}

static void read_alert(struct reader *reader, const config_setting_t *group, struct config *config)
{
	struct alert_config *alert = &config->alerts[config->alert_count++];

	config_values_expect(reader, group, &config_alert_settings);
	config_values_read(reader, group, config_alert_settings.rows, alert);
	if (alert->level[0] && names_find_level(alert->level) < 0)
		reader_fail(reader, config_setting_get_member(group, "level"),
			    "'level' is '%s'; it must be \"info\", \"notice\", \"warning\" or "
			    "\"error\"",
			    alert->level);
	for (const struct alert_config *other = config->alerts; other < alert; other++)
		if (alert->command[0] && strcmp(other->command, alert->command) == 0)
			reader_fail(reader, group, "'alerts' has '%s' twice; remove one",
				    alert->command);
}

/* A VIP would answer from the active node, so the standby would take that for the router. */
static void check_gateway(struct reader *reader, const config_setting_t *root,
			  const struct config *config)
{
	for (unsigned i = 0; config->gateway[0] && i < config->service_count; i++)
		config_each_resource(resource, &config->services[i], RESOURCE_ADDRESS)
			if (strcmp(resource->address.ip, config->gateway) == 0)
				reader_fail(reader, config_setting_get_member(root, "gateway"),
					    "'gateway' is '%s', a VIP of service '%s'; give the "
					    "address of the router on the clients' network",
					    config->gateway, config->services[i].name);
}

/* The exact minimum depends on Corosync's token: see failover_continue_alone_ms(). */
static void check_continue_alone(struct reader *reader, const config_setting_t *root,
				 const struct config *config)
{
	if (config->continue_alone_ms != 0 &&
	    config->continue_alone_ms < 2 * config->fencing_delay_ms)
		reader_fail(reader, config_setting_get_member(root, "continue_alone_after"),
			    "'continue_alone_after' is %g, less than twice 'fencing_delay', so a "
			    "standby would have no time to fence; set it to %g or more",
			    config->continue_alone_ms / 1000.0, config->fencing_delay_ms / 500.0);
}

/* The daemon's children, file descriptors and messages are sized for this limit. */
static void check_resource_count(struct reader *reader, const config_setting_t *root,
				 const struct config *config)
{
	unsigned count = 0;

	for (unsigned i = 0; i < config->service_count; i++)
		count += config->services[i].resource_count;
	if (count > CONFIG_ALL_RESOURCES)
		reader_fail(reader, config_setting_get_member(root, "services"),
			    "'services' has %u resources in all; at most %d are allowed. Combine "
			    "systemd units into a target",
			    count, CONFIG_ALL_RESOURCES);
}

static void read_root(struct reader *reader, const config_setting_t *root, struct config *config)
{
	unsigned errors;

	config_values_expect(reader, root, &config_root_settings);
	errors = reader->errors;
	read_groups(reader, root, "services", "{ name = \"zimbra\"; ... }", CONFIG_SERVICES, config,
		    config_service_read);
	reader->nodes_unknown = config->service_count == 0 || reader->errors > errors;
	check_resource_count(reader, root, config);
	read_groups(reader, root, "fencing",
		    "{ node = \"astapor\"; agent = \"fence_ipmilan\"; ... }", CONFIG_FENCING,
		    config, config_fencing_read);
	read_watchdog(reader, root, config);
	read_groups(reader, root, "alerts", "{ command = \"/etc/zcsmgr/alert-mail\"; }",
		    CONFIG_ALERTS, config, read_alert);
	reader->service = NULL;
	reader->config = config;
	config_values_read(reader, root, config_root_settings.rows, config);
	check_gateway(reader, root, config);
	check_continue_alone(reader, root, config);
}

/* theirs: the same service, as the node at that index of its nodes reads it. */
static void add_vips_of(struct service_config *service, const struct service_config *theirs,
			unsigned node)
{
	for (unsigned i = 0; i < service->resource_count; i++) {
		struct address_config *own = &service->resources[i].address;
		const struct address_config *vip = &theirs->resources[i].address;

		if (service->resources[i].type != RESOURCE_ADDRESS)
			continue;
		strcpy(own->of_node[node].ip, vip->ip);
		own->of_node[node].prefix_length = vip->prefix_length;
		own->by_node |= strcmp(own->ip, vip->ip) != 0;
	}
}

/*
 * Each node validates the values of all nodes; otherwise an error in a peer's values would show
 * only at a failover. The digest also covers the values of all nodes.
 */
static void read_for_all(struct reader *reader, const config_setting_t *root, struct config *config)
{
	/* It has megabytes, of which a few pages are used. memset() would touch them all. */
	struct config *other = mmap(NULL, sizeof(*other), PROT_READ | PROT_WRITE,
				    MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	uint64_t digest = 0, shown_digest = 0;

	if (other == MAP_FAILED) {
		reader_fail(reader, NULL, "out of memory");
		return;
	}
	for (unsigned i = 0; i < config->service_count; i++)
		for (unsigned j = 0; j < config->services[i].node_count; j++) {
			reader->node = config->services[i].nodes[j];
			if (madvise(other, sizeof(*other), MADV_DONTNEED) != 0)
				memset(other, 0, sizeof(*other)); /* the pages are locked */
			read_root(reader, root, other);
			if (reader->errors)
				goto out;
			add_vips_of(&config->services[i], &other->services[i], j);
			config->gateway_by_node |= strcmp(config->gateway, other->gateway) != 0;
			/* Keep the digest of older versions, which had a fixed default. */
			if (other->fencing_delay_ms == 0)
				other->fencing_delay_ms = 5000;
			config_digest_add(&digest, other, CONFIG_DIGEST_ALL);
			config_digest_add(&shown_digest, other, CONFIG_DIGEST_SHOWN);
		}
	config_digest_write(digest, config->digest);
	config_digest_write(shown_digest, config->shown_digest);
out:
	munmap(other, sizeof(*other));
}

static int parse(struct reader *reader, const char *text, size_t size, struct config *config)
{
	config_t parsed;

	if (strlen(reader->file) >= sizeof(config->path))
		return reader_fail(reader, NULL, "the path is too long; at most %zu bytes",
				   sizeof(config->path) - 1);
	strcpy(config->path, reader->file);
	if (config_syntax_parse(reader, text, size, &parsed) == 0) {
		read_root(reader, config_root_setting(&parsed), config);
		if (reader->errors == 0)
			read_for_all(reader, config_root_setting(&parsed), config);
	}
	config_destroy(&parsed);
	return reader->errors ? -1 : 0;
}

struct config *config_parse(const char *name, const char *text, size_t size, const char *node,
			    struct config_error *error)
{
	struct reader reader = {.file = name, .node = node, .error = error};
	/* calloc() takes no memory for the pages that stay zero, which are most of it. */
	struct config *config = calloc(1, sizeof(*config));

	error->text[0] = '\0';
	if (!config)
		reader_fail(&reader, NULL, "out of memory");
	else if (parse(&reader, text, size, config) == 0)
		return config;
	free(config);
	return NULL;
}

/* ---- the file ------------------------------------------------------------------------------- */

static int refuse_file(struct config_error *error, const char *path, const char *what)
{
	snprintf(error->text, sizeof(error->text), "%.255s: %s", path, what);
	return -1;
}

static const char *fix_for_errno(int number)
{
	switch (number) {
	case ENOENT:
	case ENOTDIR:
		return "correct the path, run `zcsmgr setup PEER` for a new pair, or start from "
		       "the example " ZCSMGR_DOC_DIR "/examples/zcsmgr.conf";
	case EACCES:
	case EPERM:
		return "run as root, or correct its permissions and those of its directory";
	case ELOOP:
		return "replace the symbolic link with the file itself";
	case ENAMETOOLONG:
		return "give a shorter path";
	case EIO:
		return "the disk may be failing: copy the file from another node";
	case EMFILE:
	case ENFILE:
	case ENOMEM:
		return "free some memory or file descriptors, and try again";
	default:
		return "put a readable file there";
	}
}

static int refuse_errno(struct config_error *error, const char *path, int number)
{
	char text[256];

	snprintf(text, sizeof(text), "cannot read the file (%s); %s", strerror(number),
		 fix_for_errno(number));
	return refuse_file(error, path, text);
}

/* Returns a descriptor, or -1 with an error. Only a regular file is opened: opening a device may
   have effects. */
static int open_file(const char *path, struct config_error *error)
{
	struct stat facts;
	int fd;

	if (stat(path, &facts) != 0)
		return refuse_errno(error, path, errno);
	if (!S_ISREG(facts.st_mode))
		return refuse_file(
			error, path,
			S_ISDIR(facts.st_mode)
				? "is a directory; specify the configuration file in it"
				: "not a regular file; specify the configuration file itself");
	/* O_NONBLOCK: if a FIFO has replaced the file, open() must not wait for a writer. */
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	return fd < 0 ? refuse_errno(error, path, errno) : fd;
}

struct config *config_load(const char *path, const char *node, struct config_error *error)
{
	int fd = open_file(path, error);
	struct config *config = NULL;
	struct stat facts;
	ssize_t size = -1;
	char *text;

	if (fd < 0)
		return NULL;
	text = malloc(CONFIG_FILE_SIZE + 1);
	if (text && fstat(fd, &facts) == 0)
		size = read_all(fd, text, CONFIG_FILE_SIZE + 1);
	if (size < 0)
		refuse_errno(error, path, errno);
	else if (size > CONFIG_FILE_SIZE)
		refuse_file(error, path,
			    "the file is larger than the limit of 256 KiB; is it the right file?");
	else
		config = config_parse(path, text, (size_t)size, node, error);
	if (config) {
		config->owner = facts.st_uid;
		config->mode = facts.st_mode;
	}
	close(fd);
	free(text);
	return config;
}
