/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file holds two copies of the state. The first two slots hold the first eight services of each
 * copy, because older versions read only these. Further services follow in more pairs of slots. The
 * slots of one copy have the same sequence number.
 */
#include "state_file.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <qb/qblog.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "all_bytes.h"
#include "cleanup.h"
#include "clocks.h"
#include "state_slot.h"
#include "worker.h"

enum {
	SLOTS = 2,
	FILE_SIZE = CONFIG_SERVICES / STATE_SLOT_SERVICES * SLOTS * STATE_SLOT_SIZE,
	CLOSE_TIMEOUT_MS = 5000,
};

struct state_file {
	char path[CONFIG_PATH_SIZE];
	int fd;
	bool is_new;	    /* state_file_open() has created it */
	unsigned next_slot; /* not the slot with the newest valid state */
	struct state_slot newest;
	uint8_t boot[BOOT_SIZE];

	struct worker *worker;
	void (*written)(void *data, uint64_t sequence, bool ok);
	void *data;
	uint64_t busy_since_ms;

	struct job job; /* the write that is running */
	uint64_t job_sequence;
	struct state_slot job_durable;
	int job_error;
};

/* ---- slots ---------------------------------------------------------------------------------- */

/* The offset of the slot that begins with service `first`, in the given copy. */
static off_t place_of(unsigned copy, unsigned first)
{
	return (off_t)(first / STATE_SLOT_SERVICES * SLOTS + copy) * STATE_SLOT_SIZE;
}

/* The part of the state for the slot that begins with service `first`. */
static struct state_slot part_of(const struct state_slot *whole, unsigned first)
{
	struct state_slot part = *whole;
	unsigned left = whole->core.service_count - first, count = MIN(left, STATE_SLOT_SERVICES);

	part.more = left - count;
	part.core.service_count = count;
	memmove(part.core.services, whole->core.services + first,
		count * sizeof(part.core.services[0]));
	return part;
}

/* ---- reading -------------------------------------------------------------------------------- */

/* Reads the services of a copy beyond its first slot. False: the copy is corrupt. */
static bool read_more(const struct state_file *state_file, unsigned copy, struct state_slot *whole)
{
	while (whole->more > 0) {
		unsigned first = whole->core.service_count;
		uint8_t slot[STATE_SLOT_SIZE];
		struct state_slot part;

		if (first + whole->more > CONFIG_SERVICES ||
		    pread(state_file->fd, slot, sizeof(slot), place_of(copy, first)) !=
			    sizeof(slot) ||
		    state_slot_decode(slot, &part) != STATE_SLOT_VALID ||
		    part.sequence != whole->sequence ||
		    part.core.service_count + part.more != whole->more)
			return false;
		memcpy(whole->core.services + first, part.core.services,
		       part.core.service_count * sizeof(part.core.services[0]));
		whole->core.service_count += part.core.service_count;
		whole->more = part.more;
	}
	return true;
}

static int refuse_broken(const struct state_file *state_file, char *text, size_t size)
{
	snprintf(text, size,
		 "state file %s is corrupt (both copies). Without it, this node forgets which "
		 "nodes are in standby, which services are stopped, in maintenance or banned here, "
		 "and each service's epoch. It recovers all but the bans from the other nodes. "
		 "Make sure that there is no network partition, start the daemon on the other "
		 "nodes first, then run here: mv %s %s.damaged && systemctl start zcsmgr",
		 state_file->path, state_file->path, state_file->path);
	errno = EBADMSG;
	return -1;
}

static int refuse_newer(const struct state_file *state_file, char *text, size_t size)
{
	snprintf(text, size,
		 "state file %s was written by a newer zcsmgr than this one (" ZCSMGR_VERSION
		 "). Reinstall the newer version. Or, if every other node is up and has the "
		 "cluster's state, run: mv %s %s.newer && systemctl start zcsmgr",
		 state_file->path, state_file->path, state_file->path);
	errno = EBADMSG;
	return -1;
}

/* The newest undamaged slot is used. If it was written by a newer version, the file is refused. */
static int choose(struct state_file *state_file, const uint8_t *bytes, char *text, size_t size)
{
	enum state_slot_result newest = STATE_SLOT_BROKEN;
	bool broken = false;

	for (unsigned i = 0; i < SLOTS; i++) {
		struct state_slot state_slot;
		enum state_slot_result result =
			state_slot_decode(bytes + i * STATE_SLOT_SIZE, &state_slot);

		if (result == STATE_SLOT_VALID && !read_more(state_file, i, &state_slot))
			result = STATE_SLOT_BROKEN;
		broken = broken || result == STATE_SLOT_BROKEN;
		if (result != STATE_SLOT_VALID && result != STATE_SLOT_NEWER)
			continue;
		if (newest != STATE_SLOT_BROKEN &&
		    (int64_t)(state_slot.sequence - state_file->newest.sequence) < 0)
			continue;
		newest = result;
		state_file->newest = state_slot;
		state_file->next_slot = (i + 1) % SLOTS;
	}
	if (newest == STATE_SLOT_NEWER)
		return refuse_newer(state_file, text, size);
	if (newest != STATE_SLOT_VALID)
		return refuse_broken(state_file, text, size);
	if (broken)
		qb_log(LOG_WARNING,
		       "state file %s: one of the two copies is corrupt; using the intact copy",
		       state_file->path);
	return 0;
}

static int load(struct state_file *state_file, char *text, size_t size)
{
	uint8_t bytes[SLOTS * STATE_SLOT_SIZE] = {0};
	ssize_t count = read_all(state_file->fd, bytes, sizeof(bytes));

	if (count < 0) {
		snprintf(text, size, "cannot read %s: %s. Repair the disk", state_file->path,
			 strerror(errno));
		return -1;
	}
	/* If the file is too short, the slot that was cut must count as damaged, not as empty. */
	if ((size_t)count < sizeof(bytes))
		memset(bytes + (size_t)count / STATE_SLOT_SIZE * STATE_SLOT_SIZE, 0xff,
		       sizeof(bytes) - (size_t)count / STATE_SLOT_SIZE * STATE_SLOT_SIZE);
	return choose(state_file, bytes, text, size);
}

/* ---- creating ------------------------------------------------------------------------------- */

static int sync_directory(const char *directory)
{
	auto_close int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0)
		return -1;
	return fsync(fd);
}

/* All slots are written, so that later writes need no more room on the disk. */
static int fill(const char *path, const struct state_slot *state_slot)
{
	uint8_t bytes[FILE_SIZE] = {0};
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	int error;

	if (fd < 0)
		return -1;
	state_slot_encode(state_slot, bytes);
	error = write_all(fd, bytes, sizeof(bytes));
	if (error == 0 && fsync(fd) != 0)
		error = errno;
	if (close(fd) != 0 && error == 0)
		error = errno;
	errno = error;
	return error == 0 ? 0 : -1;
}

/* The file gets its name only when it is complete. */
static int create(struct state_file *state_file, const char *directory, char *text, size_t size)
{
	char path[CONFIG_PATH_SIZE + 8];

	state_file->newest.sequence = 1;
	state_file->next_slot = 1;
	snprintf(path, sizeof(path), "%s.new", state_file->path);
	if (fill(path, &state_file->newest) == 0 && rename(path, state_file->path) == 0 &&
	    sync_directory(directory) == 0)
		return 0;
	snprintf(text, size, "cannot create %s: %s. Free up space or repair the file system",
		 state_file->path, strerror(errno));
	unlink(path);
	return -1;
}

static int open_file(struct state_file *state_file, const char *directory, char *text, size_t size)
{
	state_file->fd = open(state_file->path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	if (state_file->fd < 0 && errno == ENOENT) {
		if (create(state_file, directory, text, size) != 0)
			return -1;
		state_file->is_new = true;
		state_file->fd = open(state_file->path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	}
	if (state_file->fd >= 0)
		return 0;
	snprintf(text, size, "cannot open %s: %s", state_file->path, strerror(errno));
	return -1;
}

/* A claim holds for one boot only: after a reboot nothing of the service is up. */
static void clear_if_rebooted(struct state_file *state_file, const uint8_t *boot)
{
	memcpy(state_file->boot, boot, BOOT_SIZE);
	if (memcmp(state_file->newest.boot, boot, BOOT_SIZE) == 0)
		return;
	for (unsigned i = 0; i < state_file->newest.core.service_count; i++) {
		state_file->newest.core.services[i].held_epoch = 0;
		state_file->newest.core.services[i].paired_epoch = 0;
		state_file->newest.core.services[i].floor_due_ms = 0;
	}
	for (unsigned i = 0; i < CORE_NODES; i++) {
		state_file->newest.core.nodes[i].met = CORE_NOT_MET;
		state_file->newest.core.nodes[i].lost_ms = 0;
	}
}

struct state_file *state_file_open(const char *directory, const uint8_t boot[BOOT_SIZE], char *text,
				   size_t text_size)
{
	struct state_file *state_file = calloc(1, sizeof(*state_file));
	int error;

	if (!state_file) {
		snprintf(text, text_size, "out of memory");
		return NULL;
	}
	snprintf(state_file->path, sizeof(state_file->path), "%s/state", directory);
	if (open_file(state_file, directory, text, text_size) != 0 ||
	    load(state_file, text, text_size) != 0) {
		error = errno;
		state_file_close(state_file);
		errno = error;
		return NULL;
	}
	clear_if_rebooted(state_file, boot);
	/* An older version's file is shorter. On a full disk, a write of the ninth service reports
	 * the error. */
	posix_fallocate(state_file->fd, 0, FILE_SIZE);
	return state_file;
}

void state_file_remove_if_new(const struct state_file *state_file)
{
	if (state_file->is_new)
		unlink(state_file->path);
}

const struct core_durable *state_file_loaded(const struct state_file *state_file)
{
	return &state_file->newest.core;
}

/* ---- writing -------------------------------------------------------------------------------- */

static void run_write(struct job *job)
{
	struct state_file *state_file =
		(struct state_file *)((char *)job - offsetof(struct state_file, job));
	const struct state_slot *whole = &state_file->job_durable;
	unsigned first = 0;

	state_file->job_error = 0;
	do {
		const struct state_slot part = part_of(whole, first);
		uint8_t slot[STATE_SLOT_SIZE];
		off_t at = place_of(state_file->next_slot, first);

		state_slot_encode(&part, slot);
		state_file->job_error = lseek(state_file->fd, at, SEEK_SET) == at
						? write_all(state_file->fd, slot, sizeof(slot))
						: errno;
		first += STATE_SLOT_SERVICES;
	} while (state_file->job_error == 0 && first < whole->core.service_count);
	if (state_file->job_error == 0 && fdatasync(state_file->fd) != 0)
		state_file->job_error = errno;
}

static void write_done(struct job *job)
{
	struct state_file *state_file =
		(struct state_file *)((char *)job - offsetof(struct state_file, job));
	bool ok = state_file->job_error == 0;

	state_file->busy_since_ms = 0;
	if (ok) {
		/* The slot changes only after a success: if a write has failed, the same slot,
		   perhaps damaged, is written again. */
		state_file->next_slot = (state_file->next_slot + 1) % SLOTS;
		state_file->newest.sequence = state_file->job_durable.sequence;
	} else {
		qb_log(LOG_ERR, "cannot write %s: %s", state_file->path,
		       strerror(state_file->job_error));
	}
	state_file->written(state_file->data, state_file->job_sequence, ok);
}

int state_file_start(struct state_file *state_file, qb_loop_t *loop,
		     void (*written)(void *data, uint64_t sequence, bool ok), void *data)
{
	state_file->written = written;
	state_file->data = data;
	state_file->worker = worker_open(loop);
	return state_file->worker ? 0 : -1;
}

int state_file_write(struct state_file *state_file, const struct core_durable *state_slot,
		     uint64_t sequence)
{
	assert(state_file->worker); /* state_file_start() was called */
	if (state_file->busy_since_ms != 0) {
		errno = EBUSY;
		return -1;
	}
	state_file->job = (struct job){.run = run_write, .done = write_done};
	state_file->job_sequence = sequence;
	state_file->job_durable.sequence = state_file->newest.sequence + 1;
	state_file->job_durable.core = *state_slot;
	memcpy(state_file->job_durable.boot, state_file->boot, BOOT_SIZE);
	if (worker_submit(state_file->worker, &state_file->job) != 0)
		return -1;
	state_file->busy_since_ms = monotonic_ms();
	return 0;
}

uint64_t state_file_busy_since_ms(const struct state_file *state_file)
{
	return state_file->busy_since_ms;
}

void state_file_close(struct state_file *state_file)
{
	if (!state_file)
		return;
	if (!worker_close(state_file->worker, CLOSE_TIMEOUT_MS)) {
		qb_log(LOG_ERR, "a write to %s is hung; exiting without waiting for it",
		       state_file->path);
		return; /* the hung thread still uses all of this */
	}
	if (state_file->fd >= 0)
		close(state_file->fd);
	free(state_file);
}
