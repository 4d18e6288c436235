/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The handler that DRBD calls: `zcsmgr drbd-fence-peer`. DRBD defines its exit codes, so main()
 * calls it before anything that exits with the command's own codes.
 */
#ifndef ZCSMGR_CLI_DRBD_HANDLER_H
#define ZCSMGR_CLI_DRBD_HANDLER_H

/*
 * Asks the daemon for the state of a peer of the resource in $DRBD_RESOURCE (with DRBD 9: the
 * peer in $DRBD_PEER_NODE_ID), and returns its answer as the exit code: 3 to 7, see fence-peer in
 * drbd.conf(5). Without an answer within 20 s it returns 1, from which DRBD concludes nothing: the
 * disk stays frozen, and the daemon resumes it as soon as it knows. It never returns 0. If
 * $DRBD_RESOURCE is empty, it returns 1 at once. socket: that of the daemon; NULL: the usual one.
 */
int drbd_handler_fence_peer(const char *socket);

#endif
