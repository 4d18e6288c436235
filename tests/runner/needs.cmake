# SPDX-License-Identifier: GPL-2.0-or-later
# What each test needs of the machine, in the terms of tests/runner/needs, which skips the test otherwise.

# need(NEED... FOR REGEX...): for the tests whose whole name matches.
function(need)
	cmake_parse_arguments(rule "" "" FOR ${ARGN})
	list(JOIN rule_FOR "|" names)
	if(test MATCHES "^(${names})$")
		set(needs ${needs} ${rule_UNPARSED_ARGUMENTS} PARENT_SCOPE)
	endif()
endfunction()

# These send commands to a daemon, which accepts them from root.
set(daemon_tests)
file(GLOB sources unit/test_*.c)
foreach(source ${sources})
	file(STRINGS ${source} found REGEX "^#include \"played_daemon.h\"")
	if(found)
		get_filename_component(name ${source} NAME_WE)
		list(APPEND daemon_tests ${name})
	endif()
endforeach()

# zcsmgr_test(NAME COMMAND... [OPTION OF add_test...])
function(zcsmgr_test name)
	string(REGEX REPLACE "^unit\\.(old_kernel\\.)?" "" test ${name})
	set(needs)
	if(name MATCHES old_kernel) # its seccomp filter needs CAP_SYS_ADMIN
		set(needs namespaces)
	endif()
	need(root FOR test_config_file test_control test_ocf test_server ${daemon_tests})
	need(namespaces FOR test_cgroup_tree test_check test_executor test_filesystem_validate test_health
		test_journal test_mount_users test_self_reset test_state_file test_watchdog_device
		test_zimbra.*)
	need(bridges FOR test_address_reach test_check_installation test_gateway_probe)
	need(cgroups FOR test_cgroup_tree test_executor)
	need(fuse FOR test_executor)
	need(devices FOR test_watchdog_device)
	need(cluster bridges unpacked:corosync FOR lab.* vm.* platform.* floor.* init ocf package)
	need(pytest FOR cli.* lab.* vm.* init floor.python)
	need(unpacked:dnf program:createrepo_c program:rpmbuild FOR lab.*dnf)
	need(micromamba FOR floor.*)
	need(program:python3 FOR check.advice check.cycles check.docs check.json_keys check.ownership check.size
		check.symbols model.* sim.lasting.* sim.mutants sim.pairs sim.procedures.* sim.scenarios)
	need(program:clang FOR fuzz.* check.tidy.*)
	need(program:spin FOR model)
	need(program:python3 program:mkdocs program:mandoc FOR check.site)
	need(linter:clang-format FOR check.format)
	need(linter:clang-tidy FOR check.tidy.*)
	need(linter:shellcheck linter:flake8 linter:mypy FOR check.scripts)

	if(needs)
		add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/runner/needs ${needs} -- ${ARGN})
		# By the line, not by the exit code, which a failing test could have too.
		set_tests_properties(${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^SKIPPED: ")
	else()
		add_test(NAME ${name} COMMAND ${ARGN})
	endif()
endfunction()
