/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests the fence agents with `status`: soon after startup, after a reload, after every power-off
 * or power-on attempt, and then hourly. The administrator thus learns of a broken agent before it
 * is needed, and of a power supply that was left off. An agent that reports a running node off is
 * marked as mistaken, and proves nothing until it reports the node on. The same holds for the
 * answers that `zcsmgr check` gets.
 *
 * The test has the lowest priority. It waits while a service is starting, stopping or failing over,
 * and while a node is being powered off or on.
 *
 * A migration can make a hypervisor's agent wrong at any time. With such agents the test runs every
 * GUEST_TEST_MINUTES, and also while services are busy.
 */
#ifndef ZCSMGR_AGENTS_H
#define ZCSMGR_AGENTS_H

#include "membership.h"
#include "resources.h"

struct agents {
	const struct context *context;
	const struct membership *membership;
	const struct resources *resources;
	struct fence_memory *memory;
	uint64_t next_ms;    /* earliest time of the next test */
	unsigned asked;	     /* nodes whose agents were tested in this round */
	uint64_t id;	     /* of the child that runs the test; 0: none */
	unsigned index;	     /* node list index of the node under test */
	bool doubted;	     /* status was off for a Corosync member, so the test is repeated */
	uint64_t on, off;    /* the agents that have reported so in this test; see topology.h */
	uint64_t off_before; /* in the test that is repeated */
	uint64_t last_id;
	/* By index in the node list. */
	uint32_t nodeids[CORE_NODES];
	enum reason_code troubles[CORE_NODES]; /* NONE: no known problem */
	double answered[CORE_NODES]; /* wall_time() of the last test; 0: not all its agents answered
				      */
};

/* Call after each step. Starts the next test if it is due. */
void agents_follow(struct agents *agents, const struct core_status *status);
/* Call when a node's result of the comparison (HOST of findings.h) is delivered. Marks the agents
 * that have reported a running node off there, at once. */
void agents_take_check(struct agents *agents, const json_t *host);
/* Cancels the round. A new one starts as soon as the cluster is idle. Call before a node is powered
 * off or on, and when the configuration or the node list has changed. */
void agents_retest(struct agents *agents);
/* Retests if an agent has failed here, or is suspected because it failed in the node comparison.
 * Call when a node has joined, and after a comparison, so that `zcsmgr check` and the status
 * agree. */
void agents_verify(struct agents *agents, bool suspected);

#endif
