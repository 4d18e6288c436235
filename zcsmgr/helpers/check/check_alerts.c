/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that the alert commands are executable, and writable only by root. */
#include <sys/stat.h>

#include "check_subjects.h"
#include "config_guard.h"
#include "text.h"

static void check_command(struct check *check, const struct alert_config *alert)
{
	const char *command = alert->command;
	char place[CONFIG_PATH_SIZE];
	struct stat found;

	if (stat(command, &found) != 0)
		check_report_add(check, FINDING_ERROR, command,
				 "alert command not found, so this node cannot send its alerts. "
				 "Install it on every node, or remove it from 'alerts'");
	else if (!S_ISREG(found.st_mode) || !(found.st_mode & S_IXUSR))
		check_report_add(check, FINDING_ERROR, command,
				 "alert command is not an executable file, so this node cannot "
				 "send its alerts. Run `chmod 755 %s`",
				 text_shell_word(command));
	else if (!config_guard_path(command, place, sizeof(place)))
		check_report_add(check, FINDING_ERROR, command,
				 "%s is writable by non-root users, who could run any program as "
				 "root. Run `chown root:root %s && chmod go-w %s`",
				 place, text_shell_word(place), text_shell_word(place));
	else
		check_report_add(check, FINDING_OK, command,
				 "receives events of level %s%s; test it with `zcsmgr alert-test`",
				 alert->level, alert->level[0] == 'e' ? "" : " and above");
}

void check_alerts(struct check *check)
{
	for (unsigned i = 0; i < check->config->alert_count; i++)
		check_command(check, &check->config->alerts[i]);
}
