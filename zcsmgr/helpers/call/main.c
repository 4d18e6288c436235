/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

#include "call.h"
#include "version.h"

int main(int argc, char **argv)
{
	struct task task;

	if (argc == 2 && strcmp(argv[1], "--version") == 0) {
		version_print("zcsmgr-call", &this_version);
		return 0;
	}
	if (argc != 3 || strcmp(argv[1], TASK_ARGUMENT) != 0) {
		fputs("zcsmgr-call is a helper program of zcsmgrd; run `zcsmgr --help`\n", stderr);
		return EX_USAGE;
	}
	task_receive(&task);
	call_serve(&task);
	_exit(0);
}
