/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What to run instead of an unknown verb: a typo, or a command of Pacemaker's pcs or crm. */
#ifndef ZCSMGR_CLI_VERB_HINT_H
#define ZCSMGR_CLI_VERB_HINT_H

/* Prints the error for the unknown verb. next: the word after it, or NULL. */
void verb_hint_refuse(const char *name, const char *next);

#endif
