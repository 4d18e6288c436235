/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "resource_helper.h"
#include "version.h"

extern char edata[], end[]; /* the bounds of the static buffers; see end(3) */

/* The drivers' static buffers exceed 2 MiB, and a monitor touches a few pages of them. A
   transparent huge page would make a monitor several times as large. PR_SET_THP_DISABLE would not
   do: the services would inherit it. */
static void forbid_huge_pages(void)
{
	char *first = edata - (uintptr_t)edata % (uintptr_t)getpagesize();

	madvise(first, (uintptr_t)end - (uintptr_t)first, MADV_NOHUGEPAGE);
}

int main(int argc, char **argv)
{
	struct task task;

	if (argc == 2 && strcmp(argv[1], "--version") == 0) {
		version_print("zcsmgr-resource", &this_version);
		return 0;
	}
	if (argc != 3 || strcmp(argv[1], TASK_ARGUMENT) != 0)
		return resource_by_hand(argc, argv);
	forbid_huge_pages();
	task_receive(&task);
	resource_serve(&task);
	_exit(0);
}
