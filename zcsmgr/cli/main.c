/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "cli.h"
#include "config_files.h"
#include "config_layout.h"
#include "control.h"
#include "drbd_handler.h"
#include "field.h"
#include "report_parts.h"
#include "version.h"

/* For `zcsmgr backup` and `rehearse`. run: PUBLISHED of snapshot_runs.h. */
static int publish(const char *socket, const char *run)
{
	enum { ANSWER_MS = 3000 };
	json_auto_t *request = json_pack("{s:s, s:s}", "verb", "compare", "run", run);
	json_auto_t *answer = NULL;
	struct control *control = control_connect(socket, ANSWER_MS);

	if (!control)
		return CLI_FAILED;
	if (control_send(control, request) == 0)
		answer = control_receive(control, ANSWER_MS);
	control_close(control);
	if (!answer)
		return CLI_FAILED;
	return field_is(answer, "result", "done") ? CLI_DONE : CLI_REFUSED;
}

int main(int argc, char **argv)
{
	const char *socket = argc > 3 && strcmp(argv[1], "--socket") == 0 ? argv[2] : NULL;

	if (argc > 1 && strcmp(argv[socket ? 3 : 1], "drbd-fence-peer") == 0)
		return drbd_handler_fence_peer(socket);
	if (argc > 1 && strcmp(argv[1], "drbd-unfence-peer") == 0)
		return 0; /* the daemon re-evaluates the peer's replica after a resync */
	if (argc == 2 && strcmp(argv[1], "config-files") == 0)
		return config_files_serve(report_part_make);
	if (argc == 3 && strcmp(argv[1], "config-compare") == 0)
		return (int)copy_config_compare(argv[2]);
	if ((argc == 3 || argc == 4) && strcmp(argv[1], "config-layout") == 0)
		return config_layout_print(argv[2], argv[3]);
	if (argc == (socket ? 5 : 3) && strcmp(argv[argc - 2], "internal-publish") == 0)
		return publish(socket, argv[argc - 1]);
	if (argc > 2 && strcmp(argv[1], "internal-query") == 0)
		return (int)internal_query(argv);
	return (int)cli_main(argc, argv, &this_version);
}
