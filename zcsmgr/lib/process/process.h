/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A child process that sends records over a socket.
 *
 * It is "dead" when it has exited, and "gone" when all its descendants have exited, too. These are
 * the processes in its cgroup or, without one, in its session.
 */
#ifndef ZCSMGR_PROCESS_H
#define ZCSMGR_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "cgroup.h"
#include "risk.h"
#include "storage.h"

enum {
	PROCESS_FD = 3, /* the socket in the child */
	PROCESS_EXIT_NOT_SUPERVISED = 124,
	PROCESS_EXIT_NO_CGROUP = 125,
	PROCESS_EXIT_UNCLEAN = 126,
	PROCESS_EXIT_NO_HELPER = 127, /* also the dynamic linker's, if a library is missing */
};

enum process_record_kind {
	PROCESS_OUTCOME, /* value: enum outcome */
	PROCESS_VERDICT, /* value: enum verdict */
	PROCESS_STORAGE, /* storage; value: its minor, as in driver.h */
	PROCESS_FINDING, /* value: enum finding */
	PROCESS_LINE,	 /* text: a line of a report, as in task.h */
	PROCESS_EXTEND,	 /* value: milliseconds to add to the deadline */
	PROCESS_REPAIR,	 /* text: a setting that a driver has repaired */
	PROCESS_RECORD_KINDS,
};

/* What a monitor reports beside a verdict. driver.h has the meanings. */
enum process_flag { PROCESS_CANNOT_START = 1 << 0, PROCESS_BRING_UP_FAILED = 1 << 1 };

/* Sent as it is in memory: sender and receiver are of the same build. */
struct process_record {
	enum process_record_kind kind;
	int value;
	unsigned flags; /* of a PROCESS_VERDICT */
	enum risk risk; /* of a PROCESS_FINDING */
	char cause[24]; /* the same; "": none */
	struct storage storage;
	char text[512];
};

/* A monitor does not send a VERDICT_OK that only repeats its previous record, and so does not wake
   the daemon. It counts the repeat here. 32 bits are lock-free on every platform. */
struct process_repeats {
	_Atomic uint32_t count;
	_Atomic uint32_t at_ms; /* the low bits of monotonic_ms() */
};

struct process {
	pid_t pid;
	int fd; /* the socket of the records; readable when there is one */
	char cgroup[CGROUP_PATH_SIZE];
	bool went;   /* process_go() was called */
	bool killed; /* by process_kill() */
	bool dead;   /* exited; stays a zombie until all its descendants have exited */
	bool gone;   /* reaped */
	int status;  /* of waitid(): si_code and si_status */
	int code;
	struct process_repeats *repeats; /* shared with the child; NULL: it sends every record */
	uint32_t repeats_seen;
};

/* ---- in the child --------------------------------------------------------------------------- */

/*
 * Gives this process a session, a name for ps, and the cgroup unless that is empty. Moves the
 * socket fd to PROCESS_FD, closes all descriptors above it, and waits for process_go(). Exits if
 * any of that fails. repeats may be NULL.
 */
void process_begin(const char *name, const char *cgroup, int fd, struct process_repeats *repeats);

/* 0, or -1: the parent no longer listens. */
int process_send(int fd, const struct process_record *record);
int process_send_text(int fd, enum process_record_kind kind, int value, const char *text);

/* Raises the priority of this process, and of its programs, above the services. */
void process_hurry(void);

/* ---- in the parent -------------------------------------------------------------------------- */

/*
 * Forks, and calls run() with all signals blocked. run(), or the program that it executes, must
 * call process_begin() first, so that the caller can set up supervision before process_go(), or
 * abort with process_close(). The cgroup is for this child alone, and is removed after its end.
 * repeats_file begins with the child's struct process_repeats; -1: there is none. Returns 0, or -1
 * with errno.
 */
int process_start(struct process *process, const char *cgroup, void (*run)(int fd, void *data),
		  void *data, int repeats_file);
void process_go(struct process *process);

/* Sends data to the child. Does not wait. 0, or -1 with errno. */
int process_order(struct process *process, const void *order, size_t size);

/* 1: a record, 0: none yet, -1: there will be no more. Does not wait. */
int process_receive(struct process *process, struct process_record *record);

/* Whether the child has repeated a record since the last call, and when it last did. Records
   that were sent before that moment can be received afterwards. */
bool process_repeated(struct process *process, uint64_t *at_ms);

/* Sends SIGKILL to the process and all its descendants. Does not wait. */
void process_kill(struct process *process);

/* Whether the process itself has ended. Does not wait. */
bool process_dead(struct process *process);

/* Whether the process and all its descendants have exited. If so, reaps it. Does not wait. */
bool process_gone(struct process *process);

/* Whether the process has no live descendants. Without a cgroup this is unknown, and the result is
 * false. */
bool process_is_alone(const struct process *process);

/* Describes how a dead process ended. */
void process_describe(const struct process *process, char *text, size_t size);

/* Names a process that is left, and where in the kernel it hangs: "umount (pid 4711) in ...". */
void process_whereabouts(const struct process *process, char *text, size_t size);

/* Closes the socket and kills what is alive. Waits for the exit only if process_go() was never
 * called. */
void process_close(struct process *process);

#endif
