/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "memory_lock.h"

#include <errno.h>
#include <link.h>
#include <stdbool.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>

/* The program itself has no name. The other libraries are not needed for a failover. */
static bool serves_main_loop(const char *path)
{
	static const char *const libraries[] = {
		"/libc.",      "/libc-",	  "/libpthread", "/libqb.",	 "/libcpg.",
		"/libquorum.", "/libvotequorum.", "/libcmap.",	 "/libjansson.",
	};

	for (size_t i = 0; i < sizeof(libraries) / sizeof(libraries[0]); i++)
		if (strstr(path, libraries[i]))
			return true;
	return path[0] == '\0';
}

/* Code that runs only after a failure has never been read, and is needed most. */
static int load_code(struct dl_phdr_info *object, size_t size, void *data)
{
	(void)size;
	(void)data;
	for (unsigned i = 0; i < object->dlpi_phnum && serves_main_loop(object->dlpi_name); i++) {
		const ElfW(Phdr) *segment = &object->dlpi_phdr[i];

		if (segment->p_type == PT_LOAD &&
		    mlock((void *)(object->dlpi_addr + segment->p_vaddr), segment->p_filesz) != 0)
			return errno;
	}
	return 0;
}

/*
 * Data is locked as it is used, because most structures are sized for the largest cluster. Under a
 * finite RLIMIT_MEMLOCK, locking future pages would make allocations fail later. With a limit of 0
 * the call succeeds only if we are exempt from the limit.
 */
static int lock_on_use(void)
{
	struct rlimit inherited, none;
	int error;

	if (getrlimit(RLIMIT_MEMLOCK, &inherited) != 0)
		return errno;
	none = (struct rlimit){.rlim_cur = 0, .rlim_max = inherited.rlim_max};
	if (inherited.rlim_cur != RLIM_INFINITY)
		setrlimit(RLIMIT_MEMLOCK, &none);
	error = mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) == 0 ? 0 : errno;
	setrlimit(RLIMIT_MEMLOCK, &inherited);
	return error;
}

int memory_lock(void)
{
	int error = lock_on_use();

	return error != 0 ? error : dl_iterate_phdr(load_code, NULL);
}
