/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of the event log. Every call may block, so call them in the worker thread, or before
 * the main loop runs. */
#ifndef ZCSMGR_JOURNAL_FILE_H
#define ZCSMGR_JOURNAL_FILE_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

enum {
	JOURNAL_FILE_SIZE = 4 * 1024 * 1024,
	JOURNAL_TAIL_SIZE = 512 * 1024, /* maximum read from each file */
};

struct journal_file {
	char path[CONFIG_PATH_SIZE];
	char old_path[CONFIG_PATH_SIZE + 2];
	int fd; /* -1: not open */
};

void journal_file_init(struct journal_file *file, const char *directory);

/* Calls line() for every whole line of the newest part, oldest first. True: the files have older
   ones, too. */
bool journal_file_read(const struct journal_file *file,
		       void (*line)(void *data, const char *text, size_t size), void *data);

/* Appends whole lines: all of them or none. 0, or an errno. sync: returns when they are on the
   disk. */
int journal_file_append(struct journal_file *file, const char *lines, size_t size, bool sync);

void journal_file_close(struct journal_file *file);

#endif
