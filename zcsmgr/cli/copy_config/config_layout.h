/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `zcsmgr config-layout FILE`: prints what the program in zcsmgr/tools/setup/ needs to know of a
 * zcsmgr.conf, so that the file has only one parser. This is no interface for users.
 *
 * {"services": [{"name", "nodes": [NAME...], "stack": [RESOURCE...]}...],
 *  "fencing": [{"node", "agent", "options": {NAME: VALUE}, with passwords, "action",
 *               "timeout"}...],
 *  "watchdog": its device, or "",
 *  "files": the paths that `zcsmgr copy-config` copies}
 *
 * RESOURCE has "type", and by type: drbd "resources"; filesystem "device", "directory", "fstype";
 * address "ip"; zimbra "directory", "user"; systemd "unit".
 */
#ifndef ZCSMGR_CLI_CONFIG_LAYOUT_H
#define ZCSMGR_CLI_CONFIG_LAYOUT_H

/* Returns the exit code. */
int config_layout_print(const char *path);

#endif
