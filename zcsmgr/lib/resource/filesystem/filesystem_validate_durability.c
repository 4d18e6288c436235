/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `check` for a disk's file system: whether what was synced survives a power loss. */
#include <stdio.h>
#include <string.h>

#include "filesystem.h"
#include "write_cache.h"

/* The last of several options wins. */
static bool turns_barriers_off(const char *options)
{
	char copy[CONFIG_PATH_SIZE], *rest = copy;
	bool off = false;

	snprintf(copy, sizeof(copy), "%s", options);
	while (rest) {
		const char *option = strsep(&rest, ",");

		if (config_has_option(option, "barrier") || config_has_option(option, "nobarrier"))
			off = strcmp(option, "nobarrier") == 0 || strcmp(option, "barrier=0") == 0;
	}
	return off;
}

/* No error: some battery-backed caches look like volatile ones to the kernel. */
static void check_barriers(const struct filesystem_config *config,
			   const struct filesystem_state *state, struct driver_report *report)
{
	bool is_configured = turns_barriers_off(config->options);

	if ((is_configured || (state->mounted && filesystem_ext4_lacks_barriers(state->device))) &&
	    write_cache_is_volatile(config->device))
		driver_report_risk(report, FINDING_WARNING, RISK_DURABILITY,
				   "%s has barriers off on a disk with a write cache, so a power "
				   "loss can lose synced writes. %s, and run `mount -o "
				   "remount,barrier %s` on the active node",
				   config->directory,
				   is_configured ? "Remove nobarrier or barrier=0 from 'options'"
						 : "Add barrier to 'options'",
				   config->directory);
}

/* zcsmgr runs no fsck: after a failover, the journal alone makes the file system consistent. */
static void check_journal(const struct filesystem_config *config,
			  const struct filesystem_state *state, struct driver_report *report)
{
	if (config_has_option(config->options, "noload") ||
	    config_has_option(config->options, "norecovery"))
		driver_report_risk(report, FINDING_ERROR, RISK_DURABILITY,
				   "%s is mounted without its journal, so a failover can lose "
				   "synced writes. Remove noload or norecovery from 'options'",
				   config->directory);
	else if (strcmp(config->fstype, "ext2") == 0 ||
		 (state->mounted && filesystem_ext4_lacks_journal(state->device)))
		driver_report_risk(report, FINDING_ERROR, RISK_DURABILITY,
				   "%s has no journal, so a failover can corrupt it. Run `tune2fs "
				   "-O has_journal %s` while it is unmounted, and use ext4 as "
				   "'fstype'",
				   config->directory, config->device);
}

void filesystem_validate_durability(const struct filesystem_config *config,
				    const struct filesystem_state *state,
				    struct driver_report *report)
{
	if (config_filesystem_source(config) != FILESYSTEM_DISK ||
	    config_has_option(config->options, "ro"))
		return;
	check_barriers(config, state, report);
	check_journal(config, state, report);
}
