/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>
#include <unistd.h>

#include "resource_helper.h"
#include "version.h"

int main(int argc, char **argv)
{
	struct task task;

	if (argc == 2 && strcmp(argv[1], "--version") == 0) {
		version_print("zcsmgr-resource", &this_version);
		return 0;
	}
	if (argc != 3 || strcmp(argv[1], TASK_ARGUMENT) != 0)
		return resource_by_hand(argc, argv);
	task_receive(&task);
	resource_serve(&task);
	_exit(0);
}
