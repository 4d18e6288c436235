/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zcsmgr-removable [SOCKET]: run by the package scripts before a removal, which would stop the
 * daemon. Exits with 1 and prints the reason if this node runs a service that no other node can
 * take over. It never prompts, because there may be no terminal. To force the removal, stop the
 * daemon first.
 */
#include <unistd.h>

#include "client.h"
#include "control.h"
#include "failover_view.h"
#include "field.h"
#include "output.h"

static void refuse(const char *service, const char *reason)
{
	output_error("package not removed, because no other node could take over %s: %s. To remove "
		     "it anyway, first run: systemctl stop zcsmgr",
		     service, reason);
}

static bool is_needed(const json_t *status)
{
	char reason[FAILOVER_REASON_SIZE];
	bool needed = false;

	json_each(service, json_object_get(status, "services")) {
		if (!field_is(service, "holder", field_text(status, "node")) ||
		    failover_view_ready(service, "switchover", reason))
			continue;
		refuse(field_text(service, "name"), reason);
		needed = true;
	}
	return needed;
}

int main(int argc, char **argv)
{
	const struct cli_options options = {.socket = argc > 1 ? argv[1] : CONTROL_SOCKET};
	enum cli_exit failure = CLI_FAILED;
	json_auto_t *status = NULL;

	if (access(options.socket, F_OK) != 0)
		return 0; /* no daemon is running */
	status = client_status(&options, &failure);
	if (!status && failure == CLI_NO_DAEMON)
		return 0;
	if (!status) {
		refuse("the services", "the daemon does not answer");
		return 1;
	}
	return is_needed(status);
}
