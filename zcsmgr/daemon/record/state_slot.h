/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The format of one slot of the state file. All numbers are in network byte order.
 *
 *	 0  8  "ZCSMSTAT"
 *	 8  2  version of the body; the layout of this header never changes
 *	10  1  number of further services, in other slots (state_file.c)
 *	11  1  one bit per service, lowest first: this node runs it because the preferred node
 *	       was unfit. Older versions ignore this byte and write 0
 *	12  4  size of the body
 *	16  8  sequence: the higher one is the newer slot
 *	24  4  CRC-32C of bytes 0-23 and the body
 *	28     body
 *
 * Body, version 1: 32 bytes that identify the boot; count of services (4), each: name (64, padded
 * with zeros), epoch (8), target, stopped, maintenance (sequence 8, value 4 each), barred (1),
 * held epoch (8); count of nodes (4), each: id (4), standby (sequence 8, value 4).
 *
 * After the body comes an optional extension, which older versions ignore: CRC-32C of what
 * follows (4), size of the rest (2); for each service: last epoch (8), alone epoch (8); for each
 * node: cut (sequence 8, value 4), met (1); for each service: bound (bit 0) and noted (bit 1) of a
 * pledge (1), noted lease and watchdog (4 each); for each node: lost at (8), turn (4); for each
 * node: ring without it (8); for each service: paired epoch (8); lease (4); for each node: lost
 * cleanly (1); for each service: first resource on trial (1); the peer's continue_alone_after (4);
 * for each service: stamp (8), the peer's stamp (8), rollback (1); for each service: the floor of
 * the peer's stamp (8), whether a floor may be due (1), peer stopped (1); for each service: when
 * the floor is due (8).
 * "met" is 2 after a goodbye, which older versions read as 1.
 * Only releases of protocol 5 use "cut" and "turn"; they are written as unknown, and not read.
 */
#ifndef ZCSMGR_STATE_SLOT_H
#define ZCSMGR_STATE_SLOT_H

#include <stdint.h>

#include "boot.h"
#include "core.h"

enum {
	STATE_SLOT_SIZE = 4096,	 /* so large that two slots share no sector */
	STATE_SLOT_SERVICES = 8, /* older versions refuse more */
};

struct state_slot {
	uint64_t sequence;
	uint8_t boot[BOOT_SIZE];
	unsigned more; /* services in other slots */
	struct core_durable core;
};

enum state_slot_result {
	STATE_SLOT_VALID,
	STATE_SLOT_EMPTY, /* all zero: it was never written */
	STATE_SLOT_BROKEN,
	STATE_SLOT_NEWER, /* undamaged, but of a later version; only sequence is set */
};

/* Fills all bytes of the slot. */
void state_slot_encode(const struct state_slot *state_slot, uint8_t slot[STATE_SLOT_SIZE]);
enum state_slot_result state_slot_decode(const uint8_t slot[STATE_SLOT_SIZE],
					 struct state_slot *state_slot);

#endif
