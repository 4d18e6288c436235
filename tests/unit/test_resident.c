/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <fcntl.h>
#include <stdbool.h>
#include <sys/mman.h>
#include <unistd.h>

#include "resident.h"

static size_t page_size(void)
{
	return (size_t)sysconf(_SC_PAGESIZE);
}

/* The first page of this program's file. */
static volatile char *map_file(int access)
{
	int fd = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
	void *page = mmap(NULL, page_size(), access, MAP_PRIVATE, fd, 0);

	assert_ptr_not_equal(page, MAP_FAILED);
	close(fd);
	return page;
}

static bool is_resident(const volatile char *page)
{
	int fd = open("/proc/self/pagemap", O_RDONLY | O_CLOEXEC);
	uint64_t entry;

	assert_int_equal(pread(fd, &entry, sizeof(entry),
			       (off_t)((uintptr_t)page / page_size() * sizeof(entry))),
			 sizeof(entry));
	close(fd);
	return entry >> 63;
}

static void an_unmodified_page_leaves_and_comes_back(void **state)
{
	volatile char *page = map_file(PROT_READ);

	(void)state;
	assert_int_equal(page[1], 'E');
	assert_true(is_resident(page));
	resident_shrink();
	assert_false(is_resident(page));
	assert_int_equal(page[1], 'E');
}

/* As the dynamic linker leaves the pages that it has relocated. */
static void a_page_that_was_written_and_then_made_read_only_is_kept(void **state)
{
	volatile char *page = map_file(PROT_READ | PROT_WRITE);

	(void)state;
	page[1] = 'x';
	assert_int_equal(mprotect((void *)(uintptr_t)page, page_size(), PROT_READ), 0);
	resident_shrink();
	assert_int_equal(page[1], 'x');
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unmodified_page_leaves_and_comes_back),
		cmocka_unit_test(a_page_that_was_written_and_then_made_read_only_is_kept),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
