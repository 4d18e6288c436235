/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `zcsmgr config-layout FILE [NODE]`: prints what the program in zcsmgr/admin/ needs to know
 * of a zcsmgr.conf, so that only C interprets the settings. (base/settings.py there scans the
 * file's text too, to edit it in place.) This is no interface for users.
 *
 * {"services": [{"name", "nodes": [NAME...], "stack": [RESOURCE...]}...],
 *  "fencing": [{"node", "agent", "options": {NAME: VALUE}, with passwords, "action",
 *               "timeout"}...],
 *  "alerts": [COMMAND...],
 *  "watchdog": its device, or "",
 *  "files": the paths that `zcsmgr copy-config` copies}
 *
 * RESOURCE has "name" and "type", and by type: drbd "resources"; filesystem "device", "directory",
 * "fstype", "options"; address "ip", "ips" (by node), "interface"; zimbra "directory", "user";
 * systemd "unit".
 */
#ifndef ZCSMGR_CLI_CONFIG_LAYOUT_H
#define ZCSMGR_CLI_CONFIG_LAYOUT_H

/* node: whose values of settings that differ by node are shown; may be NULL. Returns the exit code.
 */
int config_layout_print(const char *path, const char *node);

#endif
