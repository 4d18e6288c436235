/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "cli.h"
#include "config_files.h"
#include "config_layout.h"
#include "drbd_handler.h"
#include "report_parts.h"
#include "version.h"

int main(int argc, char **argv)
{
	const char *socket = argc > 3 && strcmp(argv[1], "--socket") == 0 ? argv[2] : NULL;

	if (argc > 1 && strcmp(argv[socket ? 3 : 1], "drbd-fence-peer") == 0)
		return drbd_handler_fence_peer(socket);
	if (argc > 1 && strcmp(argv[1], "drbd-unfence-peer") == 0)
		return 0; /* the daemon re-evaluates the peer's replica after a resync */
	if (argc == 2 && strcmp(argv[1], "config-files") == 0)
		return config_files_serve(report_part_make);
	if ((argc == 3 || argc == 4) && strcmp(argv[1], "config-layout") == 0)
		return config_layout_print(argv[2], argv[3]);
	if (argc > 2 && strcmp(argv[1], "internal-query") == 0)
		return (int)internal_query(argv);
	return (int)cli_main(argc, argv, &this_version);
}
