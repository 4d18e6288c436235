/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a validator's findings depend on. The daemon repeats the checks that guard data when one of
 * these files changes, so a validator names each file that it or a tool reads. The mount table
 * need not be named.
 */
#ifndef ZCSMGR_VALIDATE_INPUTS_H
#define ZCSMGR_VALIDATE_INPUTS_H

/* Gets each pattern, and NULL for validate_inputs_unreadable(). NULL: nobody wants to know. */
extern void (*validate_inputs_sink)(const char *pattern);

/* Names files by an absolute path, which may have wildcards. They need not exist. */
void validate_inputs_add(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The same for the link that systemd replaces whenever the unit starts or stops. */
void validate_inputs_add_unit(const char *unit);

/* The resource could not be checked, so its earlier findings still hold. */
void validate_inputs_unreadable(void);

#endif
