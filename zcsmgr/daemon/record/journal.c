/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "journal.h"

#include <assert.h>
#include <qb/qblog.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "clocks.h"
#include "journal_file.h"
#include "journal_record.h"
#include "timer.h"
#include "worker.h"

enum {
	CHUNK_SIZE = 64 * 1024, /* per write */
	RETRY_MS = 30000,	/* retry interval for a failed write; a new event retries sooner */
	SYNC_MS = 1000, /* delay of fdatasync(), so that a failover does not wait for the disk */
	HANGING_MS = 10000,
	CLOSE_TIMEOUT_MS = 2000,
	/* ALIKE similar events are kept, then one per ALIKE_PAUSE_S. The others are counted. */
	ALIKE = 20,
	ALIKE_PAUSE_S = 5 * 60,
	MORE_SIZE = 64, /* room for " (and N more like it)" */
};

struct record {
	char *line; /* ends with a newline */
	size_t size;
	uint64_t kind;
	double time;
	bool exempt;   /* from the rate limit */
	unsigned more; /* later similar events that were only counted */
};

struct journal {
	struct journal_file file;
	qb_loop_t *loop;
	struct worker *worker;
	char node[CONFIG_NAME_SIZE];
	json_t *current; /* the record that journal_add() returned last */

	/* Record n is at records[n % JOURNAL_RECORDS]. */
	struct record records[JOURNAL_RECORDS];
	uint64_t first, end;
	bool forgot;	    /* there were older records than those in memory */
	uint64_t unwritten; /* the number of the first record that is not in the file */

	struct job job; /* the write that is running */
	bool busy, closing;
	uint64_t busy_since_ms;
	uint64_t job_end;
	char chunk[CHUNK_SIZE];
	size_t chunk_size;
	bool chunk_sync;
	int job_error;

	struct timer retry, sync;
	bool sync_due;
	uint64_t lost; /* records that were never written to the file */
	char trouble[CONFIG_PATH_SIZE + 128];
};

/* ---- in memory ------------------------------------------------------------------------------ */

static struct record begin_record(const json_t *event)
{
	const char *code = json_string_value(json_object_get(event, "code"));

	return (struct record){
		.exempt = code && strncmp(code, "OUTAGE", strlen("OUTAGE")) == 0,
		.kind = journal_record_kind(event),
		.time = json_number_value(json_object_get(event, "time")),
	};
}

/* Whether the rate limit suppresses this event. If so, the event is counted. */
static bool is_rate_limited(struct journal *journal, const struct record *fresh)
{
	struct record *newest = NULL;
	unsigned count = 0;

	for (uint64_t i = journal->end; i > journal->first && count < ALIKE; i--) {
		struct record *record = &journal->records[(i - 1) % JOURNAL_RECORDS];
		double age = fresh->time - record->time;

		if (record->kind != fresh->kind || age < 0 || age >= ALIKE * ALIKE_PAUSE_S)
			continue;
		if (count++ == 0)
			newest = record;
	}
	if (fresh->exempt || count < ALIKE || fresh->time - newest->time >= ALIKE_PAUSE_S)
		return false;
	newest->more++;
	return true;
}

static void keep(struct journal *journal, const struct record *record)
{
	if (journal->end - journal->first == JOURNAL_RECORDS) {
		free(journal->records[journal->first % JOURNAL_RECORDS].line);
		journal->first++;
		journal->forgot = true;
	}
	if (journal->unwritten < journal->first) {
		journal->lost += !journal->busy || journal->unwritten >= journal->job_end;
		journal->unwritten = journal->first;
	}
	journal->records[journal->end++ % JOURNAL_RECORDS] = *record;
}

/* Files may be damaged or from other versions. Every line that is a valid event is kept
 * unchanged. */
static void keep_old(void *data, const char *text, size_t size)
{
	struct journal *journal = data;
	struct record record;
	json_auto_t *event = NULL;

	if (size >= JOURNAL_LINE_SIZE)
		return;
	event = json_loadb(text, size, 0, NULL);
	record = begin_record(event);
	if (json_is_object(event) && json_is_number(json_object_get(event, "time")) &&
	    json_is_string(json_object_get(event, "text")) && !is_rate_limited(journal, &record)) {
		record.line = malloc(size + 2);
		if (record.line) {
			memcpy(record.line, text, size);
			memcpy(record.line + size, "\n", 2);
			record.size = size + 1;
			keep(journal, &record);
		}
	}
}

/* ---- into the file -------------------------------------------------------------------------- */

static void write_next(struct journal *journal);

static void on_retry(void *data)
{
	write_next(data);
}

static void on_sync(void *data)
{
	struct journal *journal = data;

	journal->sync_due = true;
	write_next(journal);
}

static void sync_later(struct journal *journal)
{
	if (journal->sync.handle || journal->closing)
		return;
	timer_arm(journal->loop, QB_LOOP_LOW, &journal->sync, SYNC_MS, on_sync, journal);
}

static void run_write(struct job *job)
{
	struct journal *journal = (struct journal *)((char *)job - offsetof(struct journal, job));

	journal->job_error = journal_file_append(&journal->file, journal->chunk,
						 journal->chunk_size, journal->chunk_sync);
}

static void write_failed(struct journal *journal)
{
	if (!journal->trouble[0])
		qb_log(LOG_WARNING, "cannot write %s: %s", journal->file.path,
		       strerror(journal->job_error));
	snprintf(journal->trouble, sizeof(journal->trouble),
		 "cannot write the event log %s: %s; new events are kept in memory only",
		 journal->file.path, strerror(journal->job_error));
	if (!journal->closing && !journal->retry.handle)
		timer_arm(journal->loop, QB_LOOP_LOW, &journal->retry, RETRY_MS, on_retry, journal);
}

static void write_done(struct job *job)
{
	struct journal *journal = (struct journal *)((char *)job - offsetof(struct journal, job));

	journal->busy = false;
	if (journal->job_error != 0) {
		write_failed(journal);
		return;
	}
	if (journal->trouble[0])
		qb_log(LOG_NOTICE, "%s is writable again; events lost: %llu", journal->file.path,
		       (unsigned long long)journal->lost);
	journal->trouble[0] = '\0';
	if (journal->unwritten < journal->job_end)
		journal->unwritten = journal->job_end;
	if (!journal->chunk_sync)
		sync_later(journal);
	else if (journal->unwritten == journal->end)
		journal->sync_due = false;
	write_next(journal);
}

static void fill_chunk(struct journal *journal)
{
	journal->chunk_size = 0;
	journal->chunk_sync = journal->sync_due;
	journal->job_end = journal->unwritten;
	while (journal->job_end < journal->end) {
		const struct record *record = &journal->records[journal->job_end % JOURNAL_RECORDS];

		if (journal->chunk_size + record->size > CHUNK_SIZE)
			break;
		memcpy(journal->chunk + journal->chunk_size, record->line, record->size);
		journal->chunk_size += record->size;
		journal->job_end++;
	}
}

static void write_next(struct journal *journal)
{
	if (journal->busy || (journal->unwritten == journal->end && !journal->sync_due))
		return;
	fill_chunk(journal);
	journal->job = (struct job){.run = run_write, .done = write_done};
	journal->busy = worker_submit(journal->worker, &journal->job) == 0;
	journal->busy_since_ms = monotonic_ms();
}

/* ---- records -------------------------------------------------------------------------------- */

static void log_entry(const struct journal_entry *entry)
{
	static const uint8_t priorities[] = {LOG_INFO, LOG_NOTICE, LOG_WARNING, LOG_ERR};
	char *text = journal_record_clean(entry->text), *detail = journal_record_detail(entry);

	/* qb_log() of libqb 1 takes only constants as a priority. */
	if (text && detail)
		qb_log_from_external_source(__func__, __FILE__, "%s%s%s", priorities[entry->level],
					    __LINE__, 0, text, *detail ? ": " : "", detail);
	free(text);
	free(detail);
}

const json_t *journal_add(struct journal *journal, const struct journal_entry *entry)
{
	struct record record;

	assert(entry->code && entry->text);
	json_decref(journal->current);
	journal->current = journal_record_make(entry, journal->node);
	record = begin_record(journal->current);
	if (is_rate_limited(journal, &record))
		return journal->current;
	log_entry(entry);
	record.line = journal_record_line(journal->current, &record.size);
	if (!record.line) { /* too long: the decision matters more than a tool's output */
		json_object_del(journal->current, "detail");
		record.line = journal_record_line(journal->current, &record.size);
	}
	if (!record.line)
		return journal->current;
	keep(journal, &record);
	write_next(journal);
	return journal->current;
}

/* ---- history -------------------------------------------------------------------------------- */

static bool is_of(const json_t *record, const char *service)
{
	const char *name = json_string_value(json_object_get(record, "service"));

	return !service || !name || strcmp(name, service) == 0;
}

static json_t *read_record(const struct record *kept)
{
	json_t *record = json_loadb(kept->line, kept->size, 0, NULL);

	if (kept->more > 0)
		json_object_set_new(record, "text",
				    json_sprintf("%s (and %u more like it)",
						 json_string_value(json_object_get(record, "text")),
						 kept->more));
	return record;
}

json_t *journal_history(const struct journal *journal, const char *service, unsigned limit,
			size_t size, const char **older)
{
	json_t *records = json_array();
	bool cut = journal->forgot;
	size_t used = 2;

	for (uint64_t i = journal->end; i > journal->first && limit > 0; i--) {
		const struct record *kept = &journal->records[(i - 1) % JOURNAL_RECORDS];
		json_auto_t *record = read_record(kept);
		size_t more = kept->size + (kept->more > 0 ? MORE_SIZE : 0);

		used += more; /* its newline is counted for the comma between records */
		if (used >= size) {
			cut = true;
			break;
		}
		if (record && is_of(record, service)) {
			json_array_insert(records, 0, record);
			limit--;
		} else {
			used -= more;
		}
	}
	if (older)
		*older = cut && (limit > 0 || json_array_size(records) == JOURNAL_RECORDS)
				 ? journal->file.path
				 : NULL;
	return records;
}

const char *journal_next(const struct journal *journal, uint64_t *number)
{
	if (*number < journal->first)
		*number = journal->first;
	if (*number >= journal->end)
		return NULL;
	return journal->records[(*number)++ % JOURNAL_RECORDS].line;
}

uint64_t journal_count(const struct journal *journal)
{
	return journal->end;
}

const char *journal_trouble(struct journal *journal)
{
	if (journal->busy && monotonic_ms() > journal->busy_since_ms + HANGING_MS)
		snprintf(journal->trouble, sizeof(journal->trouble),
			 "a write to the event log %s is hung; new events are kept in memory only",
			 journal->file.path);
	return journal->trouble[0] ? journal->trouble : NULL;
}

/* ---- opening and closing -------------------------------------------------------------------- */

struct journal *journal_open(qb_loop_t *loop, const char *directory)
{
	struct journal *journal = calloc(1, sizeof(*journal));

	if (!journal)
		return NULL;
	journal->loop = loop;
	journal_file_init(&journal->file, directory);
	if (gethostname(journal->node, sizeof(journal->node) - 1) != 0)
		journal->node[0] = '\0';
	if (journal_file_read(&journal->file, keep_old, journal))
		journal->forgot = true;
	journal->unwritten = journal->end;
	journal->lost = 0;
	journal->worker = worker_open(loop);
	if (journal->worker)
		return journal;
	journal_close(journal);
	return NULL;
}

void journal_set_node(struct journal *journal, const char *node)
{
	snprintf(journal->node, sizeof(journal->node), "%s", node);
}

void journal_flush(struct journal *journal, uint32_t patience_ms)
{
	journal->sync_due = true;
	write_next(journal);
	worker_wait(journal->worker, patience_ms);
}

void journal_close(struct journal *journal)
{
	if (!journal)
		return;
	journal->closing = true;
	timer_disarm(journal->loop, &journal->retry);
	timer_disarm(journal->loop, &journal->sync);
	journal->sync_due = true;
	if (journal->worker)
		write_next(journal);
	if (!worker_close(journal->worker, CLOSE_TIMEOUT_MS))
		return; /* the hung thread still uses the event log */
	journal_file_close(&journal->file);
	for (uint64_t i = journal->first; i < journal->end; i++)
		free(journal->records[i % JOURNAL_RECORDS].line);
	json_decref(journal->current);
	free(journal);
}
