/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When Zimbra's files allow a parallel start. The start itself is tested in the lab. Needs root. */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "clocks.h"
#include "zimbra_generated.h"
#include "zimbra_host.h"
#include "zimbra_last_start.h"
#include "zimbra_scripts.h"

#define OF(name)	 ZIMBRA_BIT(ZIMBRA_##name)
#define HISTORY(package) "1700000000: INSTALLED " package "\n"

static char why[ZIMBRA_WHY_SIZE];

static void put(const char *name, const char *text)
{
	write_file(path_of(name), text);
}

static void set_time(const char *name, time_t from_now_s)
{
	const struct timespec times[2] = {{.tv_nsec = UTIME_OMIT},
					  {.tv_sec = time(NULL) + from_now_s}};

	assert_int_equal(utimensat(AT_FDCWD, path_of(name), times, 0), 0);
}

/* A Zimbra that has been started once. */
static int install(void **state)
{
	static const char *const folders[] = {"z/bin",
					      "z/log",
					      "z/common/conf",
					      "z/common/sbin",
					      "z/conf/nginx/includes",
					      "z/data/ldap/state/run"};

	(void)state;
	folder_remove(path_of("z"));
	for (size_t i = 0; i < sizeof(folders) / sizeof(folders[0]); i++)
		make_directory(folders[i]);
	configure("suite", "z");
	service.resources[service.resource_count++] =
		(struct resource_config){.type = RESOURCE_ADDRESS, .address = {.ip = "10.9.8.7"}};
	put("z/.install_history", HISTORY("zimbra-core_10.0.8.GA.4518.UBUNTU20.64_amd64.deb"));
	put("z/log/.zmcontrol.cache", "zmconfigd\nldap\nmta\n");
	put("z/conf/zmconfigd.cf", "SECTION antivirus DEPENDS amavis\r\n"
				   "\tREWRITE conf/clamd.in conf/clamd MODE 0600\r\n"
				   "SECTION mta\n"
				   "\tREWRITE conf/empty.in conf/empty\t\n"
				   "SECTION cbpolicyd\n"
				   "\tREWRITE conf/never.in conf/never\n"
				   "\tREWRITE conf/disabled.in conf/disabled");
	put("z/conf/clamd.in", "%%threads%%");
	put("z/conf/disabled", "from an earlier start");
	set_time("z/conf/disabled", -3600);
	put("z/conf/clamd", "10");
	put("z/conf/empty", "");
	put("z/common/conf/main.cf", "myhostname = mail");
	put("z/conf/nginx/includes/web", "listen 443;");
	zimbra_last_start_write(&context, time(NULL) - 600);
	return 0;
}

static void assert_outdated(const char *reason)
{
	assert_false(zimbra_last_start_is_current(&context, why));
	assert_string_equal(why, reason);
}

static void every_server_comes_after_its_dependencies(void **state)
{
	(void)state;
	for (unsigned i = 0; i < ZIMBRA_SERVERS; i++)
		assert_true((zimbra_servers[i].needs | zimbra_servers[i].after) < ZIMBRA_BIT(i));
	assert_int_equal(zimbra_servers_dependents(OF(MYSQL)) & ZIMBRA_STARTED_DIRECTLY,
			 OF(MAILBOXD) | OF(NGINX) | OF(SASLAUTHD));
}

static void services_enable_their_servers(void **state)
{
	const uint32_t set = OF(ZMCONFIGD) | OF(LDAP) | OF(POSTFIX) | OF(AMAVIS) | OF(SASLAUTHD);

	(void)state;
	put("z/conf/mta_milter_options", "zimbraMilterServerEnabled=FALSE\n");
	assert_int_equal(zimbra_installed_servers(&context), set);
	put("z/conf/mta_milter_options", "zimbraMilterServerEnabled=\"TRUE\"\n");
	assert_int_equal(zimbra_installed_servers(&context), set | OF(MILTER));
	put("z/log/.zmcontrol.cache", "ldap\nlicense-daemon\n\n");
	assert_true(zimbra_installed_is_known(&context, why));
	put("z/log/.zmcontrol.cache", "ldap\ndnscache\n");
	assert_false(zimbra_installed_is_known(&context, why));
	assert_string_equal(why, "service dnscache is enabled, and its dependencies are not known");
	put("z/log/.zmcontrol.cache", "");
	assert_false(zimbra_installed_is_known(&context, why));
	assert_string_equal(why, "log/.zmcontrol.cache is missing or empty");
}

static void the_last_installed_version_must_be_known(void **state)
{
	static const struct {
		const char *history;
		bool known;
	} cases[] = {
		{HISTORY("zimbra-core-8.8.15_GA_3869.RHEL7_64-20190917004220.x86_64.rpm"), true},
		{HISTORY("zimbra-core_8.7.11.GA") "1710000000: UPGRADED zimbra-core_9.0.0.GA\n",
		 true},
		{HISTORY("zimbra-core_10.1.0.GA") HISTORY("zimbra-core-components_4.0.1"), true},
		{HISTORY("zimbra-core_10.1.0.GA") HISTORY("zimbra-core_10.2.0.GA"), false},
		{HISTORY("zimbra-core_8.8.12.GA"), false},
		{"", false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
		put("z/.install_history", cases[i].history);
		assert_int_equal(zimbra_installed_is_known(&context, why), cases[i].known);
	}
}

static void only_a_complete_start_allows_a_parallel_one(void **state)
{
	(void)state;
	assert_true(zimbra_last_start_is_current(&context, why));
	zimbra_last_start_remove(&context);
	assert_outdated("this is the first start, or the last one did not complete");
	zimbra_last_start_write(&context, time(NULL) + 600); /* zmconfigd has written nothing */
	assert_outdated("this is the first start, or the last one did not complete");
}

static void a_lost_file_is_noticed(void **state)
{
	(void)state;
	unlink(path_of("z/conf/nginx/includes/web"));
	assert_outdated("conf/nginx/includes/web is missing or empty");
	put("z/conf/clamd", "");
	assert_outdated("conf/clamd is missing or empty");
}

static void a_new_template_counts_even_with_an_old_date(void **state)
{
	(void)state;
	set_time("z/conf/clamd", -60);
	set_time("z/conf/clamd.in", -3600);
	assert_outdated("conf/clamd.in is newer than the generated files");
}

static void a_changed_setting_allows_a_parallel_start(void **state)
{
	(void)state;
	sleep_ms(20); /* more than a tick of the file system's clock */
	put("z/conf/localconfig.xml", "<localconfig/>");
	assert_true(zimbra_last_start_is_current(&context, why));
}

static void another_vip_is_noticed(void **state)
{
	(void)state;
	strcpy(service.resources[1].address.ip, "10.9.8.6");
	assert_outdated("the VIP has changed");
}

static void ldap_that_ran_without_zmconfigd_is_noticed(void **state)
{
	(void)state;
	set_time("z/data/ldap/state/run", 60);
	assert_outdated("LDAP was started or stopped by hand, or by zmcontrol");
}

static void the_record_is_not_written_through_a_link(void **state)
{
	struct stat facts;

	(void)state;
	put("z/victim", "");
	assert_int_equal(symlink("../victim", path_of("z/log/.zcsmgr-start.new")), 0);
	zimbra_last_start_write(&context, time(NULL) - 600);
	assert_true(zimbra_last_start_is_current(&context, why));
	assert_int_equal(stat(path_of("z/victim"), &facts), 0);
	assert_int_equal(facts.st_size, 0);
}

static void a_changed_file_names_its_server(void **state)
{
	uint64_t before[ZIMBRA_SERVERS];

	(void)state;
	zimbra_generated_digests(&context, before);
	put("z/conf/clamd", "10");
	assert_int_equal(zimbra_generated_changed(&context, before), 0);
	put("z/conf/clamd", "20");
	put("z/conf/nginx/includes/mail", "");
	assert_int_equal(zimbra_generated_changed(&context, before), OF(CLAMD) | OF(NGINX));
}

static bool open_with(struct zimbra_scripts *scripts, const char *settings, const char *postfix)
{
	assert_int_equal(chmod(folder, 0755), 0);
	folder_write(folder, "z/.bash_profile", 0644, "echo Welcome\n");
	folder_write(folder, "z/bin/zmshutil", 0644, "zmsetvars() { %s; }\n", settings);
	folder_write(folder, "z/common/sbin/postconf", 0755, "#!/bin/sh\necho %s\n", postfix);
	if (!zimbra_scripts_open(scripts, &context, monotonic_ms() + 60000, why))
		return false;
	if (zimbra_scripts_allow_parallel(scripts, why))
		return true;
	zimbra_scripts_close(scripts);
	return false;
}

static void scripts_get_the_settings_as_the_zimbra_user(void **state)
{
	struct zimbra_scripts scripts;
	struct zimbra_script script;

	(void)state;
	/* Zimbra's scripts call gawk, which switches its output files to append mode. */
	assert_true(open_with(&scripts, "gawk 1; export zimbra_server_hostname='a $b'", "3.6.14"));
	folder_write(folder, "z/bin/ctl", 0755,
		     "#!/bin/sh\necho first; echo $(id -u) $zimbra_server_hostname $*; exit 3\n");
	zimbra_scripts_begin(&scripts, &script, (const char *[]){"bin/ctl", "start", "now"}, NULL);
	zimbra_scripts_wait(&script, monotonic_ms() + 60000);
	zimbra_scripts_close(&scripts);
	assert_int_equal(script.code, 3);
	assert_string_equal(script.last_line, "61997 a $b start now");
}

static void expect_java_options(const char *settings, enum zimbra_server server, const char *line)
{
	const char *program = zimbra_servers[server].script;
	struct zimbra_scripts scripts;
	struct zimbra_script script;
	char path[64];

	assert_true(open_with(&scripts, settings, "3.6.14"));
	snprintf(path, sizeof(path), "z/%s", program);
	folder_write(folder, path, 0755, "#!/bin/sh\necho ${JAVA_TOOL_OPTIONS-none}\n");
	zimbra_scripts_begin(&scripts, &script, (const char *[]){program, "start", NULL}, NULL);
	zimbra_scripts_wait(&script, monotonic_ms() + 60000);
	zimbra_scripts_close(&scripts);
	assert_string_equal(script.last_line, line);
}

static void only_zmprov_runs_without_the_optimizing_compiler(void **state)
{
	const char *plain = "export zimbra_server_hostname=a";

	(void)state;
	expect_java_options(plain, ZIMBRA_MAILBOXD, "-XX:TieredStopAtLevel=1");
	expect_java_options(plain, ZIMBRA_MEMCACHED, "-XX:TieredStopAtLevel=1");
	expect_java_options(plain, ZIMBRA_MILTER, "none");
	expect_java_options(plain, ZIMBRA_ZMCONFIGD, "none");
	expect_java_options("export zimbra_server_hostname=a JAVA_TOOL_OPTIONS=-Down",
			    ZIMBRA_MAILBOXD, "-Down");
}

static void some_settings_rule_out_a_parallel_start(void **state)
{
	struct zimbra_scripts scripts;

	(void)state;
	assert_false(open_with(&scripts, "echo password=secret; exit 1", "3.6.14"));
	assert_string_equal(why, "zmlocalconfig failed or timed out");
	assert_false(open_with(&scripts, "true", "3.6.14"));
	assert_string_equal(why, "zmlocalconfig printed no settings");
	assert_false(open_with(
		&scripts, "export zimbra_server_hostname=a antispam_mysql_enabled=TRUE", "3.6.14"));
	assert_string_equal(why, "the spam filter has a database of its own");
	assert_false(open_with(&scripts, "export zimbra_server_hostname=a", "3.1.1"));
	assert_non_null(strstr(why, "Postfix 3.1 rejects passwords"));
}

#define STORY(test) cmocka_unit_test_setup(test, install)

int main(void)
{
	const struct CMUnitTest tests[] = {
		STORY(every_server_comes_after_its_dependencies),
		STORY(services_enable_their_servers),
		STORY(the_last_installed_version_must_be_known),
		STORY(only_a_complete_start_allows_a_parallel_one),
		STORY(a_lost_file_is_noticed),
		STORY(a_new_template_counts_even_with_an_old_date),
		STORY(a_changed_setting_allows_a_parallel_start),
		STORY(another_vip_is_noticed),
		STORY(ldap_that_ran_without_zmconfigd_is_noticed),
		STORY(the_record_is_not_written_through_a_link),
		STORY(a_changed_file_names_its_server),
		STORY(scripts_get_the_settings_as_the_zimbra_user),
		STORY(only_zmprov_runs_without_the_optimizing_compiler),
		STORY(some_settings_rule_out_a_parallel_start),
	};

	return cmocka_run_group_tests(tests, host_open, host_close);
}
