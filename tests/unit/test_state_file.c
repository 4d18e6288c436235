/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "folder.h"
#include "loop.h"
#include "state_file.h"
#include "state_slot.h"

static char folder[64], path[128];
static const uint8_t this_boot[BOOT_SIZE] = {1, 2, 3}, other_boot[BOOT_SIZE] = {4};

static int make_folder(void **state)
{
	(void)state;
	folder_make(folder);
	snprintf(path, sizeof(path), "%s/state", folder);
	return 0;
}

static int remove_folder(void **state)
{
	(void)state;
	folder_remove(folder);
	return 0;
}

static struct core_durable sample(uint64_t epoch)
{
	struct core_durable state_slot = {.service_count = 2, .lease_ms = 14000};

	strcpy(state_slot.services[0].name, "zimbra");
	state_slot.services[0].epoch = epoch;
	state_slot.services[0].held_epoch = epoch;
	state_slot.services[0].paired_epoch = epoch;
	state_slot.services[0].preferred_was_unfit = true;
	state_slot.services[0].last_epoch = state_slot.services[0].alone_epoch = epoch;
	state_slot.services[0].target = (struct core_intent){.sequence = 5, .value = 2};
	state_slot.services[0].stopped = (struct core_intent){.sequence = 6, .value = 1};
	state_slot.services[1].maintenance =
		(struct core_intent){.sequence = UINT64_MAX, .value = UINT32_MAX};
	state_slot.services[1].barred = true;
	state_slot.services[1].trial_from = 4;
	state_slot.services[1].stamp = UINT64_MAX - 1;
	state_slot.services[1].peer_stamp = 0x123456789a;
	state_slot.services[1].stamp_floor = 0x23456789ab;
	state_slot.services[1].floor_due_ms = 0x3456789abc;
	state_slot.services[1].peer_stopped = true;
	state_slot.services[1].rollback = ROLLBACK_RESYNC;
	strcpy(state_slot.services[1].name, "archive");
	state_slot.services[1].bound = state_slot.services[1].noted = true;
	state_slot.services[1].noted_lease_ms = 11000;
	state_slot.services[1].noted_watchdog_ms = 5000;
	state_slot.nodes[3].nodeid = 7;
	state_slot.nodes[3].standby = (struct core_intent){.sequence = 9, .value = 1};
	state_slot.nodes[3].met = CORE_MET_LEFT;
	state_slot.nodes[3].lost_cleanly = true;
	state_slot.nodes[3].lost_ms = 123456;
	state_slot.nodes[3].lost_ring = 88;
	state_slot.peer_alone_after_ms = 60000;
	return state_slot;
}

/* Every service has something of its own. */
static struct core_durable full_sample(uint64_t epoch)
{
	struct core_durable state = sample(epoch);

	state.service_count = CONFIG_SERVICES;
	for (unsigned i = 2; i < CONFIG_SERVICES; i++) {
		snprintf(state.services[i].name, CONFIG_NAME_SIZE, "service%u", i);
		state.services[i].epoch = 1000 * i + epoch;
		state.services[i].barred = state.services[i].preferred_was_unfit = i % 2;
		state.services[i].last_epoch = i;
	}
	return state;
}

/* ---- writing and reading, as the daemon does it ---------------------------------------------- */

struct written {
	uint64_t sequence;
	bool ok, came;
};

static void on_written(void *data, uint64_t sequence, bool ok)
{
	*(struct written *)data = (struct written){.sequence = sequence, .ok = ok, .came = true};
}

static bool has_come(void *data)
{
	return ((struct written *)data)->came;
}

static struct written write_one(qb_loop_t *loop, struct state_file *state_file,
				struct written *written, const struct core_durable *state,
				uint64_t sequence)
{
	written->came = false;
	assert_int_equal(state_file_write(state_file, state, sequence), 0);
	assert_true(loop_until(loop, has_come, written, 10000));
	assert_int_equal(written->sequence, sequence);
	return *written;
}

/* Writes the epochs 1 to count, for two services or for as many as there can be. */
static void write_states(unsigned count, bool full)
{
	qb_loop_t *loop = qb_loop_create();
	char text[1024];
	struct state_file *state_file = state_file_open(folder, this_boot, text, sizeof(text));
	struct written written;

	assert_non_null(state_file);
	assert_int_equal(state_file_start(state_file, loop, on_written, &written), 0);
	for (unsigned i = 1; i <= count; i++) {
		struct core_durable state = full ? full_sample(i) : sample(i);

		assert_true(write_one(loop, state_file, &written, &state, 100 + i).ok);
	}
	state_file_close(state_file);
	qb_loop_destroy(loop);
}

static void write_many(unsigned count)
{
	write_states(count, false);
}

/* The epoch that is read; 0: the first start; -1: refused, with text. */
static int64_t read_epoch(const uint8_t *boot, char *text, size_t size)
{
	struct state_file *state_file = state_file_open(folder, boot, text, size);
	int64_t epoch;

	if (!state_file)
		return -1;
	epoch = (int64_t)state_file_loaded(state_file)->services[0].epoch;
	state_file_close(state_file);
	return epoch;
}

static void read_file(uint8_t bytes[2 * STATE_SLOT_SIZE])
{
	int fd = open(path, O_RDONLY);

	assert_true(fd >= 0);
	assert_int_equal(read(fd, bytes, 2 * STATE_SLOT_SIZE), 2 * STATE_SLOT_SIZE);
	close(fd);
}

static void write_file(const uint8_t *bytes, size_t size)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC, 0600);

	assert_true(fd >= 0);
	assert_int_equal(write(fd, bytes, size), size);
	close(fd);
}

/* ---- the bytes of a slot --------------------------------------------------------------------- */

static void what_is_encoded_is_decoded(void **state)
{
	struct state_slot before = {.sequence = 77, .core = sample(0x0102030405060708)}, after;
	uint8_t slot[STATE_SLOT_SIZE];

	(void)state;
	memcpy(before.boot, this_boot, BOOT_SIZE);
	state_slot_encode(&before, slot);
	assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_VALID);
	assert_memory_equal(&after, &before, sizeof(before));
}

static void a_slot_full_to_the_last_service_and_node_is_decoded(void **state)
{
	struct state_slot before = {.sequence = UINT64_MAX}, after;
	uint8_t slot[STATE_SLOT_SIZE];

	(void)state;
	before.core.service_count = STATE_SLOT_SERVICES;
	for (unsigned i = 0; i < STATE_SLOT_SERVICES; i++)
		memset(before.core.services[i].name, 'a' + (int)i, CONFIG_NAME_SIZE - 1);
	for (unsigned i = 0; i < CORE_NODES; i++)
		before.core.nodes[i].nodeid = UINT32_MAX - i;
	state_slot_encode(&before, slot);
	assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_VALID);
	assert_memory_equal(&after, &before, sizeof(before));
}

/* The header and the body. */
static size_t used_size(const uint8_t *slot)
{
	return 28 + ((size_t)slot[14] << 8 | slot[15]);
}

static void every_flipped_bit_of_what_is_used_is_noticed(void **state)
{
	struct state_slot state_slot = {.sequence = 3, .core = sample(9)}, after;
	uint8_t slot[STATE_SLOT_SIZE];
	size_t used;

	(void)state;
	state_slot_encode(&state_slot, slot);
	used = used_size(slot);
	for (size_t i = 0; i < used; i++) {
		for (unsigned bit = 0; bit < 8; bit++) {
			slot[i] ^= (uint8_t)(1u << bit);
			assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_BROKEN);
			slot[i] ^= (uint8_t)(1u << bit);
		}
	}
}

static void a_slot_cut_at_any_byte_is_noticed(void **state)
{
	struct state_slot state_slot = {.sequence = 3, .core = sample(9)}, after;
	uint8_t slot[STATE_SLOT_SIZE], cut[STATE_SLOT_SIZE];
	size_t used;

	(void)state;
	state_slot_encode(&state_slot, slot);
	used = used_size(slot);
	while (slot[used - 1] == 0) /* a cut there changes nothing */
		used--;
	for (size_t i = 1; i < used; i++) {
		memset(cut, 0, sizeof(cut));
		memcpy(cut, slot, i);
		assert_int_equal(state_slot_decode(cut, &after), STATE_SLOT_BROKEN);
	}
}

/* As after a write by a version that does not know it. */
static void without_what_stands_behind_the_body_the_rest_is_read(void **state)
{
	struct state_slot before = {.sequence = 3, .core = sample(9)}, after;
	uint8_t slot[STATE_SLOT_SIZE];

	(void)state;
	state_slot_encode(&before, slot);
	for (int damage = 0; damage < 3; damage++) {
		if (damage == 0)
			slot[used_size(slot) + 9] ^= 1;
		else if (damage == 1) /* a size beyond the end of the slot */
			memset(slot + used_size(slot), 0xff, 6);
		else
			memset(slot + used_size(slot), 0, STATE_SLOT_SIZE - used_size(slot));
		assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_VALID);
		assert_int_equal(after.core.services[0].epoch, 9);
		assert_int_equal(after.core.services[0].last_epoch, 0);
		assert_false(after.core.nodes[0].met);
		assert_int_equal(after.core.nodes[0].lost_ms, 0);
	}
}

/* CRC-32C, computed as in the standard. `crc` is that of the bytes before these. */
static uint32_t crc_of(uint32_t crc, const uint8_t *bytes, size_t size)
{
	crc = ~crc;
	for (size_t at = 0; at < size; at++) {
		crc ^= bytes[at];
		for (unsigned bit = 0; bit < 8; bit++)
			crc = crc >> 1 ^ (crc & 1 ? 0x82f63b78u : 0);
	}
	return ~crc;
}

static void put_number(uint8_t *at, uint32_t value, unsigned size)
{
	for (unsigned byte = 0; byte < size; byte++)
		at[byte] = (uint8_t)(value >> 8 * (size - 1 - byte));
}

/* Of bytes 0-23 and the body. */
static void put_checksum(uint8_t *slot)
{
	size_t size = (size_t)slot[14] << 8 | slot[15];

	put_number(slot + 24, crc_of(crc_of(0, slot, 24), slot + 28, size), 4);
}

/* The extension of 0.5.0 ends before the times, and has only the mark of an exit. */
static void the_mark_of_version_0_5_makes_the_floor_due_at_once(void **state)
{
	struct state_slot before = {.sequence = 3, .core = sample(9)}, after;
	uint8_t slot[STATE_SLOT_SIZE], *extension;
	uint32_t size;

	(void)state;
	state_slot_encode(&before, slot);
	extension = slot + used_size(slot);
	size = (uint32_t)(extension[4] << 8 | extension[5]) - 8 * before.core.service_count;
	put_number(extension + 4, size, 2);
	put_number(extension, crc_of(0, extension + 4, size + 2), 4);
	assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_VALID);
	before.core.services[1].floor_due_ms = 1;
	assert_memory_equal(&after.core, &before.core, sizeof(after.core));
}

/* What is taken must be what is written back: a name has nothing behind its end. */
static void values_that_are_never_written_are_refused(void **state)
{
	enum {
		WANT = 11,
		NAME = 28 + BOOT_SIZE + 4,
		BARRED = NAME + CONFIG_NAME_SIZE + 8 + 3 * 12
	};
	struct state_slot state_slot = {.sequence = 3, .core = sample(9)}, after;
	uint8_t right[STATE_SLOT_SIZE], slot[STATE_SLOT_SIZE];
	static const struct {
		size_t at;
		uint8_t value;
	} wrong[] = {{NAME + 7, 'x'},
		     {NAME + CONFIG_NAME_SIZE - 1, 'x'},
		     {BARRED, 2},
		     {WANT, 4}}; /* of a service that there is not */

	(void)state;
	state_slot_encode(&state_slot, right);
	put_checksum(right);
	assert_int_equal(state_slot_decode(right, &after), STATE_SLOT_VALID);
	for (unsigned i = 0; i < sizeof(wrong) / sizeof(wrong[0]); i++) {
		memcpy(slot, right, sizeof(slot));
		assert_int_not_equal(slot[wrong[i].at], wrong[i].value);
		slot[wrong[i].at] = wrong[i].value;
		put_checksum(slot);
		assert_int_equal(state_slot_decode(slot, &after), STATE_SLOT_BROKEN);
	}
}

static void zeros_are_a_slot_that_was_never_written(void **state)
{
	uint8_t slot[STATE_SLOT_SIZE] = {0};
	struct state_slot state_slot;

	(void)state;
	assert_int_equal(state_slot_decode(slot, &state_slot), STATE_SLOT_EMPTY);
}

/* ---- the file -------------------------------------------------------------------------------- */

static void the_first_start_has_nothing_and_makes_the_file(void **state)
{
	char text[1024];
	struct state_file *state_file = state_file_open(folder, this_boot, text, sizeof(text));
	struct core_durable nothing = {0};

	(void)state;
	assert_non_null(state_file);
	assert_memory_equal(state_file_loaded(state_file), &nothing, sizeof(nothing));
	assert_int_equal(access(path, F_OK), 0);
	state_file_close(state_file);
}

static void the_newest_state_is_read_however_many_were_written(void **state)
{
	char text[1024];

	(void)state;
	for (unsigned count = 1; count <= 5; count++) {
		unlink(path);
		write_many(count);
		assert_int_equal(read_epoch(this_boot, text, sizeof(text)), count);
	}
}

static void writing_goes_on_where_an_earlier_daemon_ended(void **state)
{
	char text[1024];

	(void)state;
	write_many(2);
	write_many(3);
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), 3);
}

static void a_write_torn_at_any_byte_leaves_the_state_before_it(void **state)
{
	uint8_t before[2 * STATE_SLOT_SIZE], after[2 * STATE_SLOT_SIZE], torn[2 * STATE_SLOT_SIZE];
	char text[1024];
	size_t first = 0, last = sizeof(before);

	(void)state;
	write_many(2);
	read_file(before);
	write_many(1); /* epoch 1, over the older one of both */
	read_file(after);
	while (before[first] == after[first])
		first++;
	while (before[last - 1] == after[last - 1])
		last--;
	for (size_t i = first + 1; i < last; i++) {
		memcpy(torn, before, sizeof(torn));
		memcpy(torn, after, i);
		write_file(torn, sizeof(torn));
		assert_int_equal(read_epoch(this_boot, text, sizeof(text)), 2);
	}
}

static void a_torn_slot_is_the_next_to_be_written(void **state)
{
	uint8_t bytes[2 * STATE_SLOT_SIZE];
	char text[1024];

	(void)state;
	write_many(2);
	read_file(bytes);
	memset(bytes + STATE_SLOT_SIZE, 0x55, 100); /* one of both: the other one stays */
	write_file(bytes, sizeof(bytes));
	assert_true(read_epoch(this_boot, text, sizeof(text)) > 0);
	write_many(7);
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), 7);
}

enum { WHOLE_FILE = 2 * CONFIG_SERVICES / STATE_SLOT_SERVICES * STATE_SLOT_SIZE };

/* The state that is read is that of full_sample(), whole. */
static void check_full(uint64_t epoch)
{
	char text[1024];
	struct state_file *state_file = state_file_open(folder, this_boot, text, sizeof(text));
	struct core_durable expected = full_sample(epoch);

	assert_non_null(state_file);
	assert_memory_equal(state_file_loaded(state_file), &expected, sizeof(expected));
	state_file_close(state_file);
}

static void as_many_services_as_there_can_be_are_kept(void **state)
{
	(void)state;
	write_states(3, true);
	check_full(3);
	write_states(2, true);
	check_full(2);
}

/* Each service is whole in one copy, whichever of its slots is torn. */
static void a_torn_slot_of_later_services_leaves_the_state_before_it(void **state)
{
	static uint8_t bytes[WHOLE_FILE];

	(void)state;
	for (unsigned slot = 0; slot < WHOLE_FILE / STATE_SLOT_SIZE; slot++) {
		int fd;

		unlink(path);
		write_states(4, true); /* the newest state is in the first slot of each pair */
		fd = open(path, O_RDWR);
		assert_int_equal(read(fd, bytes, sizeof(bytes)), sizeof(bytes));
		bytes[slot * STATE_SLOT_SIZE + 100] ^= 1;
		assert_int_equal(pwrite(fd, bytes, sizeof(bytes), 0), sizeof(bytes));
		close(fd);
		check_full(slot % 2 == 0 ? 3 : 4);
	}
}

/* It has two slots, and grows when it is opened: later writes need no more room. */
static void the_file_of_an_older_version_takes_more_services(void **state)
{
	uint8_t bytes[2 * STATE_SLOT_SIZE];
	char text[1024];
	struct stat status;

	(void)state;
	write_many(4);
	read_file(bytes);
	write_file(bytes, sizeof(bytes));
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), 4);
	assert_int_equal(stat(path, &status), 0);
	assert_int_equal(status.st_size, WHOLE_FILE);
	write_states(1, true);
	check_full(1);
	write_many(1); /* what is left of them counts no more */
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), 1);
}

static void two_broken_slots_are_refused_with_the_cure(void **state)
{
	uint8_t bytes[2 * STATE_SLOT_SIZE];
	char text[2048];

	(void)state;
	write_many(2);
	read_file(bytes);
	bytes[40] ^= 1;
	bytes[STATE_SLOT_SIZE + 40] ^= 1;
	write_file(bytes, sizeof(bytes));
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), -1);
	assert_non_null(strstr(text, path));
	assert_non_null(strstr(text, "mv "));
	assert_non_null(strstr(text, "standby"));
}

static void files_cut_at_any_sector_are_read_or_refused_never_taken_for_new(void **state)
{
	uint8_t bytes[2 * STATE_SLOT_SIZE];
	char text[2048];

	(void)state;
	write_many(4);
	read_file(bytes);
	for (size_t size = 0; size < sizeof(bytes); size += 512) {
		int64_t epoch;

		write_file(bytes, size);
		epoch = read_epoch(this_boot, text, sizeof(text));
		assert_true(size < STATE_SLOT_SIZE ? epoch == -1 : epoch == 3 || epoch == 4);
	}
}

static void a_newer_version_is_refused_with_the_cure_and_left_alone(void **state)
{
	uint8_t bytes[2 * STATE_SLOT_SIZE], after[2 * STATE_SLOT_SIZE];
	struct state_slot state_slot = {.sequence = 1000, .core = sample(1)}, decoded;
	char text[2048];

	(void)state;
	write_many(2);
	read_file(bytes);
	state_slot_encode(&state_slot, bytes);
	bytes[9] = 2; /* the version */
	put_checksum(bytes);
	assert_int_equal(state_slot_decode(bytes, &decoded), STATE_SLOT_NEWER);
	write_file(bytes, sizeof(bytes));
	assert_int_equal(read_epoch(this_boot, text, sizeof(text)), -1);
	assert_non_null(strstr(text, "newer"));
	read_file(after);
	assert_memory_equal(after, bytes, sizeof(bytes));
}

/* ---- boots ----------------------------------------------------------------------------------- */

static void a_claim_of_this_boot_is_kept_one_of_another_boot_is_void(void **state)
{
	char text[1024];
	struct state_file *state_file;

	(void)state;
	write_many(3);
	state_file = state_file_open(folder, this_boot, text, sizeof(text));
	assert_int_equal(state_file_loaded(state_file)->services[0].held_epoch, 3);
	assert_int_equal(state_file_loaded(state_file)->services[0].paired_epoch, 3);
	assert_true(state_file_loaded(state_file)->services[0].preferred_was_unfit);
	assert_int_equal(state_file_loaded(state_file)->services[1].floor_due_ms, 0x3456789abc);
	state_file_close(state_file);
	state_file = state_file_open(folder, other_boot, text, sizeof(text));
	assert_int_equal(state_file_loaded(state_file)->services[1].floor_due_ms, 0);
	assert_int_equal(state_file_loaded(state_file)->services[0].held_epoch, 0);
	assert_int_equal(state_file_loaded(state_file)->services[0].paired_epoch, 0);
	assert_int_equal(state_file_loaded(state_file)->services[0].epoch, 3);
	assert_int_equal(state_file_loaded(state_file)->services[0].stopped.value, 1);
	state_file_close(state_file);
}

static void a_boot_is_the_same_until_its_token_is_gone(void **state)
{
	uint8_t first[BOOT_SIZE], second[BOOT_SIZE], third[BOOT_SIZE];
	char text[256], token[128];

	(void)state;
	assert_int_equal(boot_identify(folder, first, text, sizeof(text)), 0);
	assert_int_equal(boot_identify(folder, second, text, sizeof(text)), 0);
	assert_memory_equal(first, second, BOOT_SIZE);
	snprintf(token, sizeof(token), "%s/boot", folder);
	assert_int_equal(unlink(token), 0); /* as a tmpfs does it */
	assert_int_equal(boot_identify(folder, third, text, sizeof(text)), 0);
	assert_memory_not_equal(first, third, BOOT_SIZE);
}

static void half_a_token_is_another_boot(void **state)
{
	uint8_t first[BOOT_SIZE], second[BOOT_SIZE];
	char text[256], token[128];

	(void)state;
	assert_int_equal(boot_identify(folder, first, text, sizeof(text)), 0);
	snprintf(token, sizeof(token), "%s/boot", folder);
	assert_int_equal(truncate(token, 7), 0);
	assert_int_equal(boot_identify(folder, second, text, sizeof(text)), 0);
	assert_memory_not_equal(first, second, BOOT_SIZE);
}

/* ---- a full file system ---------------------------------------------------------------------- */

static void fill_up(void)
{
	char name[128], bytes[4096];
	int fd;

	snprintf(name, sizeof(name), "%s/ballast", folder);
	memset(bytes, 1, sizeof(bytes));
	fd = open(name, O_WRONLY | O_CREAT, 0600);
	assert_true(fd >= 0);
	while (write(fd, bytes, sizeof(bytes)) > 0)
		;
	close(fd);
}

/* In a child with a mount namespace of its own: the mount goes with it. */
static int in_tiny_file_system(void (*test)(void))
{
	pid_t pid = fork();
	int status;

	if (pid == 0) {
		if (unshare(CLONE_NEWNS) != 0 ||
		    mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
		    mount("none", folder, "tmpfs", 0, "size=64k") != 0)
			_exit(99);
		test();
		_exit(0);
	}
	assert_true(pid > 0);
	assert_int_equal(waitpid(pid, &status, 0), pid);
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

#define REQUIRE(condition)                                                                         \
	do {                                                                                       \
		if (!(condition)) {                                                                \
			fprintf(stderr, "line %d: %s\n", __LINE__, #condition);                    \
			_exit(1);                                                                  \
		}                                                                                  \
	} while (0)

static void write_when_full(void)
{
	qb_loop_t *loop = qb_loop_create();
	char text[1024];
	struct state_file *state_file = state_file_open(folder, this_boot, text, sizeof(text));
	struct written written = {0};
	struct core_durable state_slot = sample(5);

	REQUIRE(state_file);
	REQUIRE(state_file_start(state_file, loop, on_written, &written) == 0);
	fill_up();
	for (uint64_t i = 1; i <= 4; i++) {
		written.came = false;
		REQUIRE(state_file_write(state_file, &state_slot, i) == 0);
		REQUIRE(state_file_busy_since_ms(state_file) != 0);
		REQUIRE(state_file_write(state_file, &state_slot, i) == -1); /* one at a time */
		REQUIRE(loop_until(loop, has_come, &written, 10000));
		REQUIRE(written.ok);
	}
	state_file_close(state_file);
	state_file = state_file_open(folder, this_boot, text, sizeof(text));
	REQUIRE(state_file && state_file_loaded(state_file)->services[0].epoch == 5);
}

static void start_when_full(void)
{
	char text[1024];

	fill_up();
	REQUIRE(!state_file_open(folder, this_boot, text, sizeof(text)));
	REQUIRE(strstr(text, "Free up space"));
	REQUIRE(access(path, F_OK) != 0);
}

static void a_file_system_that_fills_up_later_does_not_stop_it(void **state)
{
	(void)state;
	assert_int_equal(in_tiny_file_system(write_when_full), 0);
}

static void a_full_file_system_at_the_first_start_is_refused_and_leaves_no_half_file(void **state)
{
	(void)state;
	assert_int_equal(in_tiny_file_system(start_when_full), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, make_folder, remove_folder)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(what_is_encoded_is_decoded),
		TEST(a_slot_full_to_the_last_service_and_node_is_decoded),
		TEST(every_flipped_bit_of_what_is_used_is_noticed),
		TEST(a_slot_cut_at_any_byte_is_noticed),
		TEST(without_what_stands_behind_the_body_the_rest_is_read),
		TEST(the_mark_of_version_0_5_makes_the_floor_due_at_once),
		TEST(values_that_are_never_written_are_refused),
		TEST(zeros_are_a_slot_that_was_never_written),
		TEST(the_first_start_has_nothing_and_makes_the_file),
		TEST(the_newest_state_is_read_however_many_were_written),
		TEST(writing_goes_on_where_an_earlier_daemon_ended),
		TEST(a_write_torn_at_any_byte_leaves_the_state_before_it),
		TEST(a_torn_slot_is_the_next_to_be_written),
		TEST(as_many_services_as_there_can_be_are_kept),
		TEST(a_torn_slot_of_later_services_leaves_the_state_before_it),
		TEST(the_file_of_an_older_version_takes_more_services),
		TEST(two_broken_slots_are_refused_with_the_cure),
		TEST(files_cut_at_any_sector_are_read_or_refused_never_taken_for_new),
		TEST(a_newer_version_is_refused_with_the_cure_and_left_alone),
		TEST(a_claim_of_this_boot_is_kept_one_of_another_boot_is_void),
		TEST(a_boot_is_the_same_until_its_token_is_gone),
		TEST(half_a_token_is_another_boot),
		TEST(a_file_system_that_fills_up_later_does_not_stop_it),
		TEST(a_full_file_system_at_the_first_start_is_refused_and_leaves_no_half_file),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
