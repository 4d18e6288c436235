/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state file. It has two slots of fixed size, which are written in turn and in place: if a
 * write fails half way, or the file system is full, the other slot is still valid. Written in a
 * helper thread.
 */
#ifndef ZCSMGR_STATE_FILE_H
#define ZCSMGR_STATE_FILE_H

#include <qb/qbloop.h>
#include <stdbool.h>

#include "boot.h"
#include "core.h"

struct state_file;

/*
 * Reads or creates DIRECTORY/state. Claims from another boot are cleared. On failure, returns NULL
 * with errno, and the error and its fix in text. EBADMSG: the file is corrupt or too new, so a
 * restart will not help. Other errors, such as a full disk, may be temporary.
 */
struct state_file *state_file_open(const char *directory, const uint8_t boot[BOOT_SIZE], char *text,
				   size_t text_size);

/* For a daemon that refuses to start: `zcsmgr setup` takes the file as a sign that one has run. */
void state_file_remove_if_new(const struct state_file *state_file);

/* The state that was read; all zero if the file is new. Valid until state_file_close(). */
const struct core_durable *state_file_loaded(const struct state_file *state_file);

/* Makes writing possible; written() will be called in the main loop. 0, or -1 with errno. */
int state_file_start(struct state_file *state_file, qb_loop_t *loop,
		     void (*written)(void *data, uint64_t sequence, bool ok), void *data);

/* Begins to write; only one write can run at a time. 0, or -1 with errno: then written() is not
   called. */
int state_file_write(struct state_file *state_file, const struct core_durable *state_slot,
		     uint64_t sequence);

/* Start of the running write, by CLOCK_MONOTONIC; 0: no write is running. */
uint64_t state_file_busy_since_ms(const struct state_file *state_file);

/* Waits up to 5 s for a write that is running, and frees everything. */
void state_file_close(struct state_file *state_file);

#endif
