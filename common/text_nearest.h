/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Suggests the word that was probably meant. */
#ifndef ZCSMGR_TEXT_NEAREST_H
#define ZCSMGR_TEXT_NEAREST_H

/* Returns the word closest to text, in which at most half of the letters differ, or NULL. words
 * ends with NULL. */
const char *text_nearest(const char *text, const char *const *words);

#endif
