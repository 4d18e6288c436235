/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * old_kernel COMMAND [ARGUMENT...]: runs a program, and all that it starts, as on Linux 4.18: each
 * system call that came later does not exist. Needs root, for no_new_privs would take the rights of
 * the set-group-ID programs of mail servers.
 */
#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <unistd.h>

/* Numbers are given out in order; only what other architectures had before was added in between. */
#if defined(__x86_64__)
enum { ARCHITECTURE = AUDIT_ARCH_X86_64, FIRST_LATER = 335 }; /* rseq is the last */
#elif defined(__aarch64__)
enum { ARCHITECTURE = AUDIT_ARCH_AARCH64, FIRST_LATER = 294 };
#else
#error "the system calls of this architecture are not known"
#endif

enum { EXIT_NO_FILTER = 125, EXIT_NOT_FOUND = 127 };

static int forget_later_calls(void)
{
	/* A program of another architecture has other numbers: for it there are no calls at all. */
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (unsigned)ARCHITECTURE, 0, 2),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_LATER, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};
	struct sock_fprog program = {.len = sizeof(code) / sizeof(code[0]), .filter = code};

	return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

int main(int argc, char **argv)
{
	if (argc < 2) {
		fputs("old_kernel COMMAND [ARGUMENT...]\n", stderr);
		return EXIT_NO_FILTER;
	}
	if (forget_later_calls() != 0) {
		perror("old_kernel: no seccomp filter");
		return EXIT_NO_FILTER;
	}
	execvp(argv[1], argv + 1);
	perror(argv[1]);
	return EXIT_NOT_FOUND;
}
