/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A child process that runs a function of this program, and sends records over a socket.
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

enum process_record_kind {
	PROCESS_OUTCOME, /* value: enum outcome */
	PROCESS_VERDICT, /* value: enum verdict */
	PROCESS_STORAGE, /* storage; value: its minor, as in driver.h */
	PROCESS_FINDING, /* value: enum finding */
	PROCESS_LINE,	 /* text: a line of what an examination finds */
	PROCESS_EXTEND,	 /* value: milliseconds to add to the deadline */
	PROCESS_RECORD_KINDS,
};

/* Sent as it is in memory: sender and receiver are the same program. */
struct process_record {
	enum process_record_kind kind;
	int value;
	enum risk risk; /* of a PROCESS_FINDING */
	struct storage storage;
	char text[512];
};

struct process_repeats;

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

enum { PROCESS_NAME_SIZE = 16 }; /* the kernel cuts longer names */

struct process_task {
	const char *name;   /* shown by ps; shorter than PROCESS_NAME_SIZE */
	const char *cgroup; /* a cgroup for this child alone, removed after its end; empty: none */
	/* Runs in the child, in a session of its own. Only the descriptors 0 to 2 and fd are open
	   there. */
	void (*run)(int fd, void *data);
	void *data;
};

/*
 * Forks. The child waits for process_go() before it runs anything, so that the caller can set up
 * supervision, or abort with process_close(). Returns 0, or -1 with errno. If the child exits
 * before it runs anything, process_describe() gives the reason.
 */
int process_start(struct process *process, const struct process_task *task);
/* The same for a quiet child: a VERDICT_OK that only repeats its previous record is not sent, and
   so does not wake the daemon. The daemon asks for it with process_repeated(). */
int process_start_quiet(struct process *process, const struct process_task *task);
void process_go(struct process *process);

/* Sends data to run(), which receives it from its fd. Does not wait. 0, or -1 with errno. */
int process_order(struct process *process, const void *order, size_t size);

/* Called in the child. 0, or -1: the daemon no longer listens. */
int process_send(int fd, const struct process_record *record);

/* Called in the child. Raises its priority, and that of its programs, above the services. */
void process_hurry(void);

/* 1: a record, 0: none yet, -1: there will be no more. Does not wait. */
int process_receive(struct process *process, struct process_record *record);

/* Whether a quiet child has repeated a record since the last call, and when it last did. Records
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
