/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef ZCSMGR_ARRAY_EACH_H
#define ZCSMGR_ARRAY_EACH_H

/* Loops over the first `count` elements of an array, and declares `element` as a pointer to the
   current one. The array must not move during the loop, as a configuration does in a reload. */
#define array_each(element, array, count)                                                          \
	for (__auto_type element = &(array)[0]; (element) < &(array)[count]; (element)++)

#endif
