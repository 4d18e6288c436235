/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The poll of Corosync's links, at a moment that tests/lab/cases/test_cluster.py hits only by
 * chance. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <corosync/cmap.h>

#include "links_adapter.h"

enum { HANDLE = 7 };

static int open_handles;

/* What libcmap does if Corosync ends after it has accepted the connection. */
cs_error_t cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map)
{
	(void)map;
	*handle = HANDLE;
	open_handles++;
	return CS_ERR_LIBRARY;
}

cs_error_t cmap_finalize(cmap_handle_t handle)
{
	assert_int_equal(handle, HANDLE);
	open_handles--;
	return CS_OK;
}

static void test_a_failed_poll_leaves_no_handle_open(void **state)
{
	static const struct cluster_info info = {
		.local_nodeid = 1, .node_count = 2, .nodes = {{.nodeid = 1}, {.nodeid = 2}}};
	static struct cluster_redundancy redundancy;

	(void)state;
	assert_int_equal(links_adapter_read(&info, &redundancy), -1);
	assert_int_equal(open_handles, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_failed_poll_leaves_no_handle_open),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
