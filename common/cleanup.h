/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Attributes that release a local variable when it goes out of scope, as jansson's json_auto_t
 * does. The variable must have an initial value: -1, NULL or {0} if it holds nothing yet. errno is
 * preserved, so a function may still return it to its caller.
 */
#ifndef ZCSMGR_COMMON_CLEANUP_H
#define ZCSMGR_COMMON_CLEANUP_H

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define auto_close    __attribute__((cleanup(cleanup_close)))
#define auto_closedir __attribute__((cleanup(cleanup_closedir)))
/* Not for open_memstream(), whose text is complete only after fclose(). */
#define auto_fclose __attribute__((cleanup(cleanup_fclose)))
/* Not directly for malloc() and its like: clang-tidy 14 would report a leak. */
#define auto_free __attribute__((cleanup(cleanup_free)))

static inline void cleanup_close(const int *fd)
{
	int error = errno;

	if (*fd >= 0)
		close(*fd);
	errno = error;
}

static inline void cleanup_closedir(DIR **directory)
{
	int error = errno;

	if (*directory)
		closedir(*directory);
	errno = error;
}

static inline void cleanup_fclose(FILE **file)
{
	int error = errno;

	if (*file)
		fclose(*file);
	errno = error;
}

/* Gets the address of a pointer of any type. */
static inline void cleanup_free(void *pointer)
{
	int error = errno;

	free(*(void **)pointer);
	errno = error;
}

#endif
