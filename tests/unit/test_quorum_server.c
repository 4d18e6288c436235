/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The quorum device's vote reaches the core only if it comes from the server that the nodes share.
   tests/lab/cases/test_quorum_host.py has the real programs. */
#include "played_daemon.h"

#include <sys/stat.h>

#define OLD "192.0.2.9 port 5403, cluster zcs"
#define NEW "192.0.2.10 port 5403, cluster zcs"

static const char on_both[] =
	"services = ( { name = \"zimbra\"; nodes = [ \"astapor\", \"braavos\" ];\n"
	"  stack = ( { type = \"filesystem\"; device = \"/dev/sdz1\"; directory = \"/srv\";\n"
	"              fstype = \"ext4\"; } ); } );\n";

static struct cluster_qdevice client;

/* This process stands in for corosync-qdevice. */
static void connect_to(const char *server)
{
	struct stat found;

	if (client.pid != 0)
		close(client.fd);
	client = (struct cluster_qdevice){
		.pid = getpid(), .host = "quorum:5403", .fd = socket(AF_UNIX, SOCK_STREAM, 0)};
	assert_int_equal(fstat(client.fd, &found), 0);
	client.inode = found.st_ino;
	strcpy(client.server, server);
	corosync.callbacks->qdevice(corosync.data, &client);
}

static void start_daemon(const char *server)
{
	begin();
	connect_to(server);
	corosync_connect();
}

static void report(uint32_t nodeid, const char *server)
{
	char text[256];

	snprintf(text, sizeof(text), "ZCST[{\"report\":{\"%s\":\"%s\"}}]",
		 server ? "quorum_server" : "version", server ? server : "0.4.0");
	corosync_tell(nodeid, text, strlen(text));
}

static bool is_quorate(void)
{
	struct core_status status;

	core_status(daemon_->context.core, loop_now_ms(), &status);
	return status.quorate;
}

/* Corosync reports quorum for this node alone. */
static bool vote_counts(void)
{
	corosync.callbacks->quorum(corosync.data, true, true,
				   (struct cluster_ring){.nodeid = 1, .seq = corosync.ring});
	return is_quorate();
}

static int set_up_pair(void **state)
{
	set_up(state);
	write_config(on_both);
	corosync.info.qdevice = true;
	strcpy(corosync.info.qdevice_host, "quorum:5403");
	start_daemon(OLD);
	return 0;
}

static void a_difference_is_remembered_until_the_nodes_agree(void **state)
{
	(void)state;
	report(1, OLD);
	report(2, NEW);
	assert_false(vote_counts());
	report(2, "");
	assert_false(vote_counts());
	end();
	start_daemon(OLD);
	assert_true(is_quorate()); /* by the nodes' own votes */
	assert_false(vote_counts());
	report(1, OLD);
	report(2, OLD);
	assert_true(vote_counts());
}

static void a_new_server_counts_once_the_peer_uses_it_too(void **state)
{
	(void)state;
	report(2, "");
	assert_true(vote_counts());
	connect_to(NEW);
	assert_false(is_quorate());
	report(1, NEW);
	end();
	start_daemon(NEW);
	assert_false(vote_counts());
	report(1, NEW);
	report(2, NEW);
	assert_true(vote_counts());
}

static void the_report_of_a_daemon_that_has_left_confirms_nothing(void **state)
{
	const struct cluster_member self = {1, corosync.info.local_pid, 0}, peer = {2, 4711, 0};

	(void)state;
	report(2, NEW);
	corosync.callbacks->members(corosync.data, &self, 1, &peer, 1, NULL, 0);
	connect_to(NEW);
	report(1, NEW);
	assert_false(vote_counts());
}

/* Corosync keeps the vote of a killed client for a while, and the next client may renew it. */
static void a_closed_connection_ends_the_vote_before_the_next_heartbeat(void **state)
{
	(void)state;
	assert_true(vote_counts());
	close(client.fd);
	client.pid = 0;
	corosync_tell(1, "", 0);
	assert_false(is_quorate());
}

static void an_older_peer_is_trusted_until_the_configured_host_changes(void **state)
{
	(void)state;
	report(1, OLD);
	report(2, NULL);
	assert_true(vote_counts());
	strcpy(corosync.info.qdevice_host, "other:5403");
	corosync.callbacks->reloaded(corosync.data, &corosync.info);
	assert_false(vote_counts());
}

#define PAIR_TEST(name) cmocka_unit_test_setup_teardown(name, set_up_pair, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		PAIR_TEST(a_difference_is_remembered_until_the_nodes_agree),
		PAIR_TEST(a_new_server_counts_once_the_peer_uses_it_too),
		PAIR_TEST(the_report_of_a_daemon_that_has_left_confirms_nothing),
		PAIR_TEST(a_closed_connection_ends_the_vote_before_the_next_heartbeat),
		PAIR_TEST(an_older_peer_is_trusted_until_the_configured_host_changes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
