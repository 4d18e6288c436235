/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs a program and reads its output. This blocks, so only child processes may use it. */
#ifndef ZCSMGR_COMMAND_H
#define ZCSMGR_COMMAND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

struct program {
	const char *const *argv; /* argv[0] is looked up in PATH. NULL: only prepare() runs */
	const char *input;	 /* for its standard input; NULL: /dev/null */
	uint32_t timeout_ms;	 /* after it the process group gets SIGKILL */
	/* At the timeout, kill only the program: it starts servers in its process group. */
	bool spare_children;
	const char *
		cgroup; /* to run it in; then the caller must have one thread. NULL: the caller's */
	/* Called in the child before exec, for example to change the user. If it does not return 0,
	   the child exits with 126. */
	int (*prepare)(void *data);
	void *data;
	char *output; /* receives stdout and stderr, cut at output_size - 1; or NULL */
	size_t output_size;
	bool keep_end; /* of output that is too long, keep the end, not the beginning */
	/* Called in the caller about ten times a second while the program runs; or NULL. Returns
	   how many milliseconds to add to the timeout. */
	uint32_t (*tick)(void *data);
	void *tick_data;
};

enum {
	PROGRAM_NOT_FOUND = -1,
	PROGRAM_TIMEOUT = -2, /* killed at its deadline */
	PROGRAM_KILLED = -3,  /* killed by another process, or crashed */
	PROGRAM_ERROR = -4,   /* it could not be started; errno */
};

/* Returns the exit code, 0 to 255, or one of the values above. */
int program_run(const struct program *program);

/* The same for a status from waitpid(). */
int program_code(int status);

/* Starts the program with its output on a descriptor, and without input or timeout. Returns its
   pid, or -1 with errno. */
pid_t program_launch(const struct program *program, int output);

/* program_run() for a program that needs nothing but arguments. */
int program_read(const char *const *argv, uint32_t timeout_ms, char *output, size_t size);

/* Closes all descriptors of this process from `first` on. It finds them in /proc: close_range()
   came with Linux 5.9, and half a million calls of close() would be too many. Returns 0, or -1 with
   errno. */
int program_close_from(int first);

#endif
