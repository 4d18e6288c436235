/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "in_force.h"

#include <errno.h>
#include <fcntl.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "config_load.h"
#include "node_list.h"
#include "records.h"

enum { STOPPED_BY_OPERATOR = 1 }; /* the value of the intent `stopped` */

/* ---- files ---------------------------------------------------------------------------------- */

/* Only a regular file is opened: opening a device may have effects. */
void in_force_read(const char *path, struct file_version *version)
{
	auto_free struct config *config = NULL;
	struct config_error error;
	ssize_t size = -1;
	int fd;

	*version = (struct file_version){0};
	if (stat(path, &version->facts) != 0 || !S_ISREG(version->facts.st_mode))
		return;
	fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	if (fd < 0)
		return;
	version->text = malloc(CONFIG_FILE_SIZE + 1);
	if (version->text)
		size = read_all(fd, version->text, CONFIG_FILE_SIZE + 1);
	close(fd);
	if (size >= 0 && size <= CONFIG_FILE_SIZE)
		config = config_parse(path, version->text, (size_t)size, NULL, &error);
	if (!config) {
		free(version->text);
		version->text = NULL;
		return;
	}
	version->valid = true;
	version->size = (size_t)size;
	memcpy(version->digest, config->digest, sizeof(version->digest));
}

static void drop_text(struct file_version *version)
{
	free(version->text);
	version->text = NULL;
}

static bool is_source_of(const struct file_version *version, const struct config *config)
{
	return version->valid && memcmp(version->digest, config->digest, CONFIG_DIGEST_SIZE) == 0;
}

static void copy_path(const struct context *context, const char *suffix,
		      char path[CONFIG_PATH_SIZE])
{
	snprintf(path, CONFIG_PATH_SIZE, "%s/in-force.conf%s", context->options.run_directory,
		 suffix);
}

void in_force_path(const struct context *context, char path[CONFIG_PATH_SIZE])
{
	copy_path(context, "", path);
	if (access(path, F_OK) != 0)
		snprintf(path, CONFIG_PATH_SIZE, "%s", context->options.config_path);
}

/* Returns 0 or an error number. The file has the passwords of the fence agents. */
static int write_private(const char *path, const struct file_version *version)
{
	auto_close int fd = -1;

	unlink(path);
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return errno;
	return write_all(fd, version->text, version->size);
}

/* The run directory is in memory, so this does not block. No copy is better than an outdated
   one. */
static void save(const struct context *context, const struct file_version *version,
		 const struct config *config)
{
	char path[CONFIG_PATH_SIZE], temporary[CONFIG_PATH_SIZE];
	int error = EAGAIN; /* the file was changed while it was read */

	copy_path(context, "", path);
	copy_path(context, ".new", temporary);
	if (version->text && is_source_of(version, config))
		error = write_private(temporary, version);
	if (error == 0 && rename(temporary, path) == 0)
		return;
	qb_log(LOG_WARNING, "cannot write %s: %s. Run `zcsmgr reload` before you edit %s again",
	       path, strerror(error != 0 ? error : errno), config->path);
	unlink(temporary);
	unlink(path);
}

/* ---- a new daemon --------------------------------------------------------------------------- */

static bool holds_any(const struct core_durable *durable)
{
	for (unsigned i = 0; i < durable->service_count; i++)
		if (durable->services[i].held_epoch != 0)
			return true;
	return false;
}

static bool same_stack(const struct service_config *a, const struct service_config *b)
{
	return a->resource_count == b->resource_count && config_stacks_fit(a, b);
}

/* A standby keeps the stack of a service that runs on its peer, so that it can still take over. */
static bool disturbs(const struct core_durable_service *service, const struct config *kept,
		     const struct config *file, const char *node)
{
	int before = config_find_service(kept, service->name);
	int now = config_find_service(file, service->name);
	bool held = service->held_epoch != 0;

	if (before < 0 || (!held && service->stopped.value == STOPPED_BY_OPERATOR))
		return false;
	return now < 0 || !same_stack(&kept->services[before], &file->services[now]) ||
	       (held && node && !config_has_node(&file->services[now], node));
}

/* file NULL: it is not usable. */
static bool must_keep(const struct in_force *in_force, const struct config *kept,
		      const struct config *file, const char *node)
{
	const struct core_durable *durable = state_file_loaded(in_force->state_file);

	if (!file)
		return holds_any(durable);
	for (unsigned i = 0; i < durable->service_count; i++)
		if (disturbs(&durable->services[i], kept, file, node))
			return true;
	return false;
}

/* Frees a configuration that does not fit Corosync's node list, and returns NULL for it. */
static struct config *if_it_fits(const struct in_force *in_force, struct config *config,
				 const char *node, struct config_error *error)
{
	if (!config || !node ||
	    node_list_fits(&in_force->membership->info, config, error->text, sizeof(error->text)))
		return config;
	free(config);
	return NULL;
}

static struct config *load_copy(const struct in_force *in_force, const char *node)
{
	char path[CONFIG_PATH_SIZE];
	struct config_error error;
	struct config *config;

	copy_path(in_force->context, "", path);
	config = if_it_fits(in_force, config_load(path, node, &error), node, &error);
	if (config)
		snprintf(config->path, sizeof(config->path), "%s",
			 in_force->context->options.config_path);
	return config;
}

static void log_kept(const struct context *context, const char *problem)
{
	char text[2 * CONFIG_PATH_SIZE];

	snprintf(
		text, sizeof(text),
		"%s %s, so the previous configuration stays in force. %s, then run `zcsmgr reload`",
		context->options.config_path,
		problem ? "is not usable" : "changes a service that may be running",
		problem ? "Correct the file" : "Undo the change or stop the service");
	records_note(context, REASON_WARNING, "CONFIG_KEPT", NULL, text, problem);
}

struct config *in_force_load(struct in_force *in_force, const char *node,
			     struct config_error *error)
{
	const char *path = in_force->context->options.config_path;
	struct config *file = if_it_fits(in_force, config_load(path, node, error), node, error);
	struct config *kept = load_copy(in_force, node);
	bool keeps = kept && must_keep(in_force, kept, file, node);

	if (node && (keeps || file)) {
		in_force_read(path, &in_force->file);
		if (keeps)
			log_kept(in_force->context, file ? NULL : error->text);
		else
			save(in_force->context, &in_force->file, file);
		drop_text(&in_force->file);
	}
	free(keeps ? file : kept);
	return keeps ? kept : file;
}

/* ---- reload --------------------------------------------------------------------------------- */

void in_force_staged(struct in_force *in_force, struct file_version *version)
{
	drop_text(&in_force->staged);
	in_force->staged = *version;
	version->text = NULL;
	in_force->file = *version;
}

void in_force_switched(struct in_force *in_force)
{
	save(in_force->context, &in_force->staged, in_force->context->config);
	drop_text(&in_force->staged);
}

/* ---- the file ------------------------------------------------------------------------------- */

struct reading {
	struct job job;
	struct in_force *in_force;
	char path[CONFIG_PATH_SIZE];
	struct file_version version;
};

static void run_reading(struct job *job)
{
	struct reading *reading = (struct reading *)job;

	in_force_read(reading->path, &reading->version);
	drop_text(&reading->version);
}

static void reading_done(struct job *job)
{
	struct reading *reading = (struct reading *)job;
	struct in_force *in_force = reading->in_force;

	in_force->file = reading->version;
	in_force->reading = false;
	free(reading);
	if (!in_force->context->left)
		console_changed(in_force->context->console);
}

/* If this fails, the next call tries again. */
static void begin_reading(struct in_force *in_force)
{
	struct reading *reading = in_force->reading ? NULL : calloc(1, sizeof(*reading));

	if (!reading)
		return;
	reading->job = (struct job){.run = run_reading, .done = reading_done};
	reading->in_force = in_force;
	snprintf(reading->path, sizeof(reading->path), "%s",
		 in_force->context->options.config_path);
	in_force->reading = worker_submit(in_force->context->worker, &reading->job) == 0;
	if (!in_force->reading)
		free(reading);
}

/* stat() needs no I/O: it is called every second, which keeps the inode in the cache. */
static bool has_changed(const char *path, const struct stat *before)
{
	struct stat now;

	if (stat(path, &now) != 0)
		return before->st_mode != 0;
	return now.st_ino != before->st_ino || now.st_size != before->st_size ||
	       now.st_ctim.tv_sec != before->st_ctim.tv_sec ||
	       now.st_ctim.tv_nsec != before->st_ctim.tv_nsec;
}

const char *in_force_difference(struct in_force *in_force, char *text, size_t size)
{
	const struct file_version *file = &in_force->file;
	const char *path = in_force->context->options.config_path;

	if (!in_force->context->core || in_force->context->left)
		return NULL;
	if (has_changed(path, &file->facts)) {
		begin_reading(in_force);
		return NULL;
	}
	if (is_source_of(file, in_force->context->config))
		return NULL;
	snprintf(text, size, "%s on %s differs from the configuration in force%s", path,
		 in_force->context->node,
		 file->valid ? ". To apply it, run `zcsmgr copy-config --apply` there"
			     : ", and is invalid or missing. For the error, run `zcsmgr check`");
	return text;
}

void in_force_close(struct in_force *in_force, bool hands_over)
{
	char path[CONFIG_PATH_SIZE];

	drop_text(&in_force->staged);
	if (!hands_over ||
	    holds_any(in_force->context->core ? core_durable(in_force->context->core)
					      : state_file_loaded(in_force->state_file)))
		return;
	copy_path(in_force->context, "", path);
	unlink(path);
}
