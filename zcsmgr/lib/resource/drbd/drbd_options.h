/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the options that are in force for a DRBD resource, in the output of `drbdadm -v dump`. With
 * -v, drbdadm also prints the options of the common section, and repeats them where they apply:
 * `net` in each connection (DRBD 9), `disk` on each host (8.4).
 */
#ifndef ZCSMGR_DRBD_OPTIONS_H
#define ZCSMGR_DRBD_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>

/*
 * An option may have several values, since its section applies in several places. Copies the value
 * at index `place`, counted from 0: "" if the option is not set there, "yes" if it takes no value.
 * Returns false if there are no more places.
 */
bool drbd_option(const char *dump, const char *section, const char *key, unsigned place,
		 char *value, size_t size);

/* Whether any section sets the option to that value: for the disk options, which each volume has.
 */
bool drbd_options_have(const char *dump, const char *key, const char *value);

/*
 * Blanks all connections except the one whose name matches node, so that only its options are
 * found. Also works on the output of `drbdsetup show`. Returns false, and changes nothing, if there
 * is no single best match.
 */
bool drbd_options_keep_connection(char *dump, const char *node);

#endif
