/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A skip with a reason, which tests/runner/skipped lists. */
#ifndef ZCSMGR_TESTS_SKIP_H
#define ZCSMGR_TESTS_SKIP_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Ends the running test. CI fails unless the reason begins with "not applicable". */
static inline void skip_because(const char *reason)
{
	print_message("SKIPPED: %s\n", reason);
	skip();
}

#endif
