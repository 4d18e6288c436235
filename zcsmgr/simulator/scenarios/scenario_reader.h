/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the words of a line of a scenario file. Shared by the files that parse scenarios. */
#ifndef ZCSMGR_SCENARIO_READER_H
#define ZCSMGR_SCENARIO_READER_H

#include "scenario.h"

enum { READER_WORDS = 24, READER_WORD_SIZE = 64 };

struct reader {
	const char *name;
	struct scenario *scenario;
	struct scenario_error *error;
	/* The caller gave a configuration: lines of the file about it are ignored. */
	bool own_config;
	/* With own_config: the file's names for the services, in the order of the configuration. */
	char aliases[CONFIG_SERVICES][CONFIG_NAME_SIZE];
	unsigned alias_count;
	bool named; /* the file names services; otherwise it has one, "mail" */
	bool begun; /* a statement was read: the cluster cannot change any more */
	unsigned line;
	unsigned count, at;
	char words[READER_WORDS][READER_WORD_SIZE];
	bool failed;
};

/* Notes an error with its line. Only the first counts; after it all reads as 0 or "". */
void reader_refuse(struct reader *reader, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

void reader_split(struct reader *reader, const char *line);
const char *reader_peek(const struct reader *reader);	   /* the next word; NULL: there is none */
bool reader_take(struct reader *reader, const char *word); /* false: the next word is another one */
const char *reader_next(struct reader *reader, const char *what);
uint64_t reader_number(struct reader *reader, const char *what, uint64_t limit);
uint64_t reader_time(struct reader *reader); /* in ms */

int reader_find_node(const struct reader *reader, const char *word); /* CORE_NONE: no node */
int reader_node(struct reader *reader);
int reader_service(struct reader *reader);
int reader_resource(struct reader *reader, int service);
bool reader_flag(struct reader *reader);
enum reason_code reader_code(struct reader *reader);

/* Reads a line that describes the cluster. False: the line is something else. */
bool scenario_read_cluster(struct reader *reader);

#endif
