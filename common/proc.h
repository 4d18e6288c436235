/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads process information from /proc, and single lines from /proc and /sys. A process may exit at
 * any time; then there is nothing to read. */
#ifndef ZCSMGR_PROC_H
#define ZCSMGR_PROC_H

#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <sys/types.h>

enum { PROC_NAME_SIZE = 16 }; /* the kernel cuts longer names */

/* Loops over all processes. Like the following ones, it may be left by break or return. */
#define proc_each(pid) proc_each_in(pid, opendir("/proc"))

/* Over the descriptors that a process has open. */
#define proc_each_file(fd, pid) proc_each_in(fd, proc_files(pid))

/* Over the numbers in a directory, which may be NULL and is closed in the end. */
#define proc_each_in(number, directory)                                                            \
	for (__attribute__((cleanup(proc_close))) DIR *proc_directory = (directory);               \
	     ((number) = proc_next(proc_directory)) >= 0;)

/* What /proc/PID/stat says. */
struct proc_facts {
	pid_t pid, parent, session;
	bool has_ended;	   /* its first thread has exited, but is not reaped yet */
	bool has_terminal; /* a controlling one */
	bool is_kernel;	   /* it is a kernel thread */
	bool waits_for_disk;
	unsigned long worked;	  /* CPU time used, in clock ticks */
	unsigned long long start; /* in clock ticks since boot; a later process with the same pid
				     has another one */
	char name[PROC_NAME_SIZE];
};

bool proc_facts(pid_t pid, struct proc_facts *facts);

/* Reads the beginning of /proc/PID/FILE as a string. Returns its length, or -1. With cmdline it may
   hang as the process does, but not with comm, stat, status and wchan. */
ssize_t proc_read(pid_t pid, const char *file, char *text, size_t size);

/* The same for a file of one line, which is made harmless (text.h); "" if it cannot be read. */
void proc_line(pid_t pid, const char *file, char *text, size_t size);

/* The same for any file of the kernel; its path is written as by printf(). False: there is none. */
bool proc_kernel_line(char *text, size_t size, const char *path, ...)
	__attribute__((format(printf, 3, 4)));

/* Opens /proc/PID. What is read through this descriptor is of this process, even if it ends and
   another one gets the pid. */
int proc_open(pid_t pid);
FILE *proc_open_at(int process, const char *file);

/* Whether a line of the file matches. Only the first 8 kB of a line are compared. */
bool proc_has_line_at(int process, const char *file, bool (*matches)(const char *line, void *data),
		      void *data);

/*
 * Sends a signal to the process whose folder is open as `process`, but not to a later one with the
 * same pid: the folder of a process that has ended stays empty. A stopped process, such as a
 * suspended editor, continues to act on the signal.
 */
void proc_signal(int process, pid_t pid, int number);

/* ---- for these loops, and for unit tests ---- */

DIR *proc_files(pid_t pid);
int proc_next(DIR *directory);
void proc_close(DIR **directory);
bool proc_parse(const char *stat, struct proc_facts *facts);

#endif
