/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "filesystem_mount.h"

#include <errno.h>
#include <libmount.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *fix_for(const struct filesystem_config *config, int error)
{
	if (error == EMEDIUMTYPE)
		return "; a DRBD device must be Primary before it can be mounted";
	if (error == EINVAL)
		return "; check 'fstype', and see dmesg";
	if (error == ENOENT && config_has_option(config->options, "subvol"))
		return "; check the subvolume with `btrfs subvolume list`";
	return "";
}

static void explain(const struct filesystem_config *config, struct libmnt_context *mount, int rc,
		    char *text, size_t size)
{
	int error = mnt_context_get_syscall_errno(mount); /* from libmount 2.39 on, rc may differ */
	char reason[160] = "";

	mnt_context_get_excode(mount, rc, reason, sizeof(reason));
	snprintf(text, size, "%s%s", reason[0] ? reason : strerror(rc > 0 ? rc : -rc),
		 fix_for(config, error));
}

static void adapt_to_helper(const char *fstype, char **options)
{
	/* "nofail" is an fstab option, which some mount helpers do not accept. */
	mnt_optstr_remove_option(options, "nofail");
	if (strcmp(fstype, "nfs") != 0 && strcmp(fstype, "nfs4") != 0)
		return;
	/* With "bg", mount.nfs reports success while the server is down, and mounts later. "fg"
	   also overrides Background= in nfsmount.conf. */
	mnt_optstr_remove_option(options, "bg");
	mnt_optstr_append_option(options, "fg", NULL);
}

int filesystem_mount(const struct filesystem_config *config, bool helper, bool dirsync, char *text,
		     size_t size)
{
	struct libmnt_context *mount = mnt_new_context();
	char *options = strdup(config->options);
	int rc = -1;

	if (!mount || !options) {
		snprintf(text, size, "out of memory");
		mnt_free_context(mount);
		free(options);
		return -1;
	}
	if (helper)
		adapt_to_helper(config->fstype, &options);
	if (dirsync)
		mnt_optstr_append_option(&options, "dirsync", NULL);
	mnt_context_set_optsmode(mount, MNT_OMODE_NOTAB);
	mnt_context_disable_helpers(mount, !helper);
	mnt_context_enable_rwonly_mount(mount, !config_has_option(config->options, "ro"));
	mnt_context_set_source(mount, config->device);
	mnt_context_set_target(mount, config->directory);
	mnt_context_set_fstype(mount, config->fstype);
	if (options && options[0])
		mnt_context_set_options(mount, options);
	rc = mnt_context_mount(mount);
	if (rc == 0 && mnt_context_helper_executed(mount))
		rc = mnt_context_get_helper_status(mount);
	if (rc != 0)
		explain(config, mount, rc, text, size);
	mnt_free_context(mount);
	free(options);
	return rc == 0 ? 0 : -1;
}
