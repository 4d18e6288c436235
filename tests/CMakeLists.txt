# Paths that are cut would fail their test.
if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
	add_compile_options(-Wno-format-truncation)
endif()

# Tests run side by side. Clusters mostly wait, and have deadlines; what keeps all processors busy
# runs beside them one at a time, and gives way to them. What takes longest begins first: a test with
# a higher COST does.
set(busy RESOURCE_LOCK processors COST 200)
set(long COST 100)
set(give_way nice -n 10) # any lower, and it would starve on a busy machine
# Machines need quiet. So they come after all clusters, beside one test at most: of as many as
# tests/run begins at once, they count for all but one. That one is not busy: nice gives way only
# within a session, and the machines have sessions of their own.
include(ProcessorCount)
ProcessorCount(processors)
math(EXPR all_but_one "${processors} + 2")
set(quiet RESOURCE_LOCK processors PROCESSORS ${all_but_one} COST 1000)

# These search all processes for the users of a file system. Each gets its own pid namespace.
set(searching "^(test_|lab\\.)(filesystem|lvm|mounts|mount_.*)$")
function(isolation_of name variable)
	set(${variable} "" PARENT_SCOPE)
	if(name MATCHES "${searching}")
		set(${variable} ${CMAKE_CURRENT_SOURCE_DIR}/lab/isolated PARENT_SCOPE)
	endif()
endfunction()

include(runner/needs.cmake)

# Unit tests: one program a file, cmocka, everything but main() linked in. What is labelled "sanitized"
# is also run with the sanitizers, see tests/run.
pkg_check_modules(CMOCKA REQUIRED IMPORTED_TARGET cmocka)

file(GLOB unit_tests CONFIGURE_DEPENDS unit/test_*.c)
if(NOT has_systemd)
	list(FILTER unit_tests EXCLUDE REGEX "/test_systemd\\.c$")
endif()
set(web web)
set(without_web)
if(NOT has_web)
	list(FILTER unit_tests EXCLUDE REGEX "/test_web[^/]*\\.c$")
	set(web)
	set(without_web --ignore-glob=test_web*)
endif()
foreach(source ${unit_tests})
	get_filename_component(name ${source} NAME_WE)
	add_executable(${name} ${source})
	target_link_libraries(${name} PRIVATE daemon resource_helper call_helper check cli ${web} PkgConfig::CMOCKA)
	target_compile_definitions(${name} PRIVATE SOURCE_DIRECTORY="${PROJECT_SOURCE_DIR}" ${systemd_definition})
	isolation_of(${name} isolated)
	zcsmgr_test(unit.${name} ${isolated} $<TARGET_FILE:${name}>)
	set_tests_properties(unit.${name} PROPERTIES TIMEOUT 300 LABELS "unit;sanitized")
endforeach()
# It executes itself as the helper program, and passes it the addresses of functions.
target_link_options(test_executor PRIVATE -no-pie)
set_tests_properties(unit.test_executor PROPERTIES ${long}) # a minute, mostly of waiting

# Seeds, scenarios and what becomes of them.
file(GLOB zcsim CONFIGURE_DEPENDS sim/*.c)
add_executable(zcsim ${zcsim})
if(CMAKE_BUILD_TYPE MATCHES "Rel" AND CMAKE_C_COMPILER_ID STREQUAL "GNU")
	# The core and the simulator once more, optimised as a whole and harder: it is played for hours.
	# And with their assertions.
	file(GLOB_RECURSE played CONFIGURE_DEPENDS ../zcsmgr/core/*.c ../zcsmgr/simulator/*.c)
	list(FILTER played EXCLUDE REGEX "/main\\.c$")
	target_sources(zcsim PRIVATE ${played})
	target_include_directories(zcsim PRIVATE $<TARGET_PROPERTY:simulator,INCLUDE_DIRECTORIES>)
	target_compile_options(zcsim PRIVATE -UNDEBUG -O3 -mtune=native -flto
		-fno-stack-protector)
	target_link_options(zcsim PRIVATE -flto=auto)
	target_link_libraries(zcsim PRIVATE common)
	# clang-tidy must see each source once.
	set_target_properties(zcsim PROPERTIES EXPORT_COMPILE_COMMANDS OFF)
else()
	target_link_libraries(zcsim PRIVATE simulator)
endif()
# Always the same seeds, so that a failure is of the change that is tested; sim/campaign plays others.
foreach(mode two_node wait_for_all majority qdevice split_brain recommended)
	set(last 4000)
	if(mode STREQUAL wait_for_all) # of which each takes three times as long
		set(last 1200)
	endif()
	zcsmgr_test(sim.seeds.${mode}
		${give_way} $<TARGET_FILE:zcsim> --seeds 1..${last} --mode ${mode})
	set_tests_properties(sim.seeds.${mode} PROPERTIES TIMEOUT 1800 LABELS sim ${busy})
endforeach()
zcsmgr_test(sim.lonely
	${give_way} $<TARGET_FILE:zcsim> --seeds 1..560 --lonely)
zcsmgr_test(sim.sample ${give_way} $<TARGET_FILE:zcsim> --seeds 1..28 --lonely)
zcsmgr_test(sim.focused
	${give_way} $<TARGET_FILE:zcsim> --seeds 1..350 --focused)
zcsmgr_test(sim.stacks
	${give_way} $<TARGET_FILE:zcsim> --seeds 1..420 --stacks)
set_tests_properties(sim.lonely sim.sample sim.focused sim.stacks
	PROPERTIES TIMEOUT 1800 LABELS sim ${busy})
zcsmgr_test(sim.pairs ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/pairs)
zcsmgr_test(sim.planned ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/planned)
# sim/operator-counts has the counts of these two samples.
zcsmgr_test(sim.lasting ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/lasting --sample 1500)
zcsmgr_test(sim.procedures ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/procedures --sample 2500)
zcsmgr_test(sim.unsafe ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/unsafe)
zcsmgr_test(sim.lasting.all ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/lasting)
zcsmgr_test(sim.procedures.all ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/procedures)
set_tests_properties(sim.pairs sim.planned sim.lasting sim.lasting.all sim.procedures sim.procedures.all
	sim.unsafe PROPERTIES TIMEOUT 1800 LABELS sim ${busy}
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
zcsmgr_test(sim.mutants ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/sim/mutate)
set_tests_properties(sim.mutants PROPERTIES LABELS sim ${busy})
zcsmgr_test(sim.scenarios ${CMAKE_CURRENT_SOURCE_DIR}/sim/check-scenarios)
set_tests_properties(sim.scenarios PROPERTIES TIMEOUT 900 LABELS "sim;sanitized" ${long}
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")

# Exploring the models takes minutes and runs no code of the product, so it is among the slow tests.
zcsmgr_test(model.names ${CMAKE_CURRENT_SOURCE_DIR}/model/check --names)
set_tests_properties(model.names PROPERTIES TIMEOUT 60 LABELS sim)
zcsmgr_test(model ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/model/check)
set_tests_properties(model PROPERTIES LABELS sim ${busy})

# The lab's own programs.
set(LAB_BIN ${CMAKE_BINARY_DIR}/lab)
add_executable(zmmtactl zimbra/quick/zmmtactl.c)
add_executable(old_kernel lab/programs/old_kernel.c)
add_executable(enter lab/programs/enter.c)
set_target_properties(zmmtactl old_kernel enter PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${LAB_BIN})
# What makes and ends processes, once more with the system calls of Linux 4.18.
foreach(name test_cgroup_tree test_mount_users test_program test_zimbra_process)
	isolation_of(${name} isolated)
	zcsmgr_test(unit.old_kernel.${name}
		${isolated} $<TARGET_FILE:old_kernel> $<TARGET_FILE:${name}>)
	set_tests_properties(unit.old_kernel.${name} PROPERTIES TIMEOUT 120
		LABELS "unit;sanitized")
endforeach()

if(ZCSMGR_FUZZ)
	add_custom_target(fuzzers)
	file(GLOB fuzzers CONFIGURE_DEPENDS fuzz/fuzz_*.c)
	foreach(source ${fuzzers})
		get_filename_component(name ${source} NAME_WE)
		add_executable(${name} ${source})
		target_link_libraries(${name} PRIVATE daemon host)
		target_link_options(${name} PRIVATE -fsanitize=fuzzer)
		add_dependencies(fuzzers ${name})
	endforeach()
endif()

# The DRBD stand-in of the lab: the "kernel" and the two commands.
pkg_check_modules(FUSE3 REQUIRED IMPORTED_TARGET fuse3)
file(GLOB standin CONFIGURE_DEPENDS lab/drbd/standin_*.c)
add_executable(drbd_kernel lab/drbd/drbd_kernel.c ${standin})
target_link_libraries(drbd_kernel PRIVATE PkgConfig::FUSE3 pthread)
add_executable(drbdadm lab/drbd/drbd_tool.c lab/drbd/standin_config.c)
# The machine's watchdog.
add_executable(watchdog_lab lab/programs/watchdog_lab.c)
target_link_libraries(watchdog_lab PRIVATE PkgConfig::FUSE3)
set_target_properties(drbd_kernel drbdadm watchdog_lab PROPERTIES
	RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lab)
add_custom_command(TARGET drbdadm POST_BUILD
	COMMAND ${CMAKE_COMMAND} -E create_symlink drbdadm ${CMAKE_BINARY_DIR}/lab/drbdsetup)

# All that a cluster in the lab runs. tests/demo builds only this.
add_custom_target(lab_cluster)
add_dependencies(lab_cluster zcsmgrd zcsmgr drbd_kernel drbdadm watchdog_lab enter zmmtactl)

# -rs is for tests/runner/skipped.
set(pytest /usr/bin/python3 -m pytest -q -rfEs --color=no -p no:cacheprovider)
function(add_pytest name label directory)
	isolation_of(${name} isolated)
	zcsmgr_test(${name} ${isolated} ${pytest} --durations=5 ${ARGN}
		WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/${directory})
	set_tests_properties(${name} PROPERTIES TIMEOUT 1800 LABELS ${label}
		ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
	if(NOT label STREQUAL "lab")
		set_tests_properties(${name} PROPERTIES FIXTURES_REQUIRED machines ${quiet})
	endif()
endfunction()

file(GLOB lab_tests CONFIGURE_DEPENDS lab/cases/test_*.py lab/cases/drbd/test_*.py)
list(FILTER lab_tests EXCLUDE REGEX "/test_(apply_mistakes|installed|month|routine|sync_faults|unsafe_drbd|update_.*|upgrade.*)\\.py$")
foreach(source ${lab_tests})
	get_filename_component(name ${source} NAME_WE)
	string(REPLACE "test_" "" theme ${name})
	add_pytest(lab.${theme} lab lab/cases ${source})
endforeach()
# In one test, because both files build the previous release in the same directory.
add_pytest(lab.upgrade lab lab/cases test_upgrade.py test_upgrade_recommended.py -k "not older_release")
add_pytest(lab.upgrade.older lab lab/cases test_upgrade.py -k older_release)
add_pytest(lab.upgrade.sync lab lab/cases test_upgrade_sync.py)
add_pytest(lab.sync_faults lab lab/cases test_sync_faults.py -k together)
add_pytest(lab.sync_faults.each lab lab/cases test_sync_faults.py -k "not together")
set_tests_properties(lab.advice lab.agents lab.crash_mailbox lab.driver lab.failures lab.fence_levels
	lab.fence_peer lab.fencing lab.helpers lab.interface lab.lease lab.manual lab.move lab.promise
	lab.qdevice lab.reach lab.readiness lab.replica_lease lab.rollback lab.setup_guards lab.slow_bmcs
	lab.stall_grace lab.upgrade lab.zimbra lab.zimbra_races PROPERTIES ${long})
foreach(manager apt dnf)
	foreach(theme update_guards update_orders update_scripts update_undo)
		add_pytest(lab.${theme}.${manager} lab lab/cases test_${theme}.py)
		set_property(TEST lab.${theme}.${manager} APPEND PROPERTY ENVIRONMENT PACKAGE_MANAGER=${manager})
	endforeach()
endforeach()
add_pytest(lab.update_servers lab lab/cases test_update_servers.py)
add_pytest(lab.apply_mistakes lab lab/cases test_apply_mistakes.py -k "sample or manual")
set_tests_properties(lab.apply_mistakes PROPERTIES ${long})
foreach(file zcsmgr corosync)
	add_pytest(lab.apply_mistakes.${file} lab lab/cases test_apply_mistakes.py -k ${file}.conf)
endforeach()
add_pytest(lab.unsafe_drbd lab lab/cases test_unsafe_drbd.py -k "not each_setting")
add_pytest(lab.unsafe_drbd.all lab lab/cases test_unsafe_drbd.py -k each_setting)
add_pytest(lab.month lab lab/cases test_month.py)
add_pytest(lab.installed lab lab/cases test_installed.py)
add_pytest(lab.routine lab lab/cases test_routine.py)
set_tests_properties(lab.acceptance lab.acceptance_master lab.dangers_systemd lab.installed lab.logs_systemd
	lab.manual_systemd lab.month lab.routine lab.years lab.years_two_node PROPERTIES RESOURCE_LOCK processors)

# The same stories in the lab and on real kernels. The machines are booted once for all; what they boot
# from is made before that, beside other tests.
zcsmgr_test(vm.image ${CMAKE_CURRENT_SOURCE_DIR}/vm/image)
zcsmgr_test(vm.up ${CMAKE_CURRENT_SOURCE_DIR}/vm/vm up)
zcsmgr_test(vm.down ${CMAKE_CURRENT_SOURCE_DIR}/vm/vm down)
set_tests_properties(vm.image PROPERTIES FIXTURES_SETUP image TIMEOUT 1800)
set_tests_properties(vm.up PROPERTIES FIXTURES_REQUIRED image FIXTURES_SETUP machines TIMEOUT 1200)
set_tests_properties(vm.down PROPERTIES FIXTURES_CLEANUP machines)
set_tests_properties(vm.image vm.up vm.down PROPERTIES LABELS slow
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
set_tests_properties(vm.up vm.down PROPERTIES ${quiet})

# One case of lab.scenarios.power, for the short suite.
add_pytest(lab.scenarios.failover lab scenarios
	test_power.py::test_the_active_loses_its_power_in_a_burst_of_mail)
file(GLOB scenarios CONFIGURE_DEPENDS scenarios/test_*.py)
foreach(source ${scenarios})
	get_filename_component(name ${source} NAME_WE)
	string(REPLACE "test_" "" theme ${name})
	add_pytest(lab.scenarios.${theme} lab scenarios ${source})
	if(NOT theme STREQUAL drbd_9) # which the machines' kernel does not have
		add_pytest(vm.${theme} vm scenarios --machines -m "not lab" ${source})
	endif()
endforeach()
set_tests_properties(lab.scenarios.links lab.scenarios.power lab.scenarios.service PROPERTIES ${long})
file(GLOB vm_tests CONFIGURE_DEPENDS vm/test_*.py)
foreach(source ${vm_tests})
	get_filename_component(name ${source} NAME_WE)
	string(REPLACE "test_" "" theme ${name})
	add_pytest(vm.${theme} vm vm ${source})
	file(STRINGS ${source} has_own_machines REGEX "^def (kind|built)\\(")
	if(has_own_machines) # the shared pair would only take processor time from them
		set_tests_properties(vm.${theme} PROPERTIES FIXTURES_REQUIRED image)
	endif()
endforeach()

zcsmgr_test(package ${CMAKE_CURRENT_SOURCE_DIR}/package/check)
set_tests_properties(package PROPERTIES FIXTURES_REQUIRED image
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")

# Debian 11 and 13. Each builds everything twice, so they are among the slow tests.
foreach(suite bullseye trixie)
	zcsmgr_test(platform.${suite} ${CMAKE_CURRENT_SOURCE_DIR}/portability/platforms ${suite})
	set_tests_properties(platform.${suite} PROPERTIES ${busy})
endforeach()

# The oldest compilers and Python.
foreach(tool gcc8 gcc11 python)
	zcsmgr_test(floor.${tool} ${CMAKE_CURRENT_SOURCE_DIR}/portability/floor ${tool})
	set_tests_properties(floor.${tool} PROPERTIES ${busy}
		ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
endforeach()

zcsmgr_test(fuzz ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/run)
zcsmgr_test(fuzz.open_ended ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/fuzz/run 120)
set_tests_properties(fuzz fuzz.open_ended PROPERTIES TIMEOUT 1800 LABELS sim ${busy})

file(GLOB cli_tests CONFIGURE_DEPENDS cli/test_*.py)
if(NOT has_web)
	list(FILTER cli_tests EXCLUDE REGEX "/test_web[^/]*$")
endif()
foreach(source ${cli_tests})
	string(REGEX REPLACE ".*/test_(.*)\\.py$" "cli.\\1" name ${source})
	zcsmgr_test(${name} ${pytest} ${source})
	set_tests_properties(${name} PROPERTIES TIMEOUT 1800 LABELS cli
		WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/cli
		ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
endforeach()
set_tests_properties(cli.crash_test cli.crash_test_clients cli.import cli.verify PROPERTIES ${long})

# Agents that need no server of their own; the others are tried by `tests/ocf/agents --all`.
zcsmgr_test(ocf ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/ocf/agents)
set_tests_properties(ocf PROPERTIES TIMEOUT 900 LABELS lab
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")

zcsmgr_test(init ${pytest} ${without_web} .
	WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/init)
set_tests_properties(init PROPERTIES TIMEOUT 900 LABELS init ${long}
	ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")

file(GLOB check_scripts LIST_DIRECTORIES false CONFIGURE_DEPENDS checks/*)
foreach(source ${check_scripts})
	get_filename_component(name ${source} NAME)
	zcsmgr_test(check.${name} ${give_way} ${source}
		WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
	set_tests_properties(check.${name} PROPERTIES TIMEOUT 1800 LABELS check ${busy}
		ENVIRONMENT "ZCSMGR_BUILD=${CMAKE_BINARY_DIR}")
endforeach()
zcsmgr_test(check.tidy.all ${give_way} ${CMAKE_CURRENT_SOURCE_DIR}/checks/tidy --all
	WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(check.tidy.all PROPERTIES LABELS check ${busy})

add_executable(cluster_probe lab/programs/cluster_probe.c)
target_link_libraries(cluster_probe PRIVATE cluster PkgConfig::JANSSON)

# The parts of vm.setup that rewrite a server's disks. Each is short enough for CI.
add_pytest(vm.smoke.adopt vm vm
	test_setup.py::test_a_server_is_adopted_and_rolled_back_while_mail_is_served)
add_pytest(vm.smoke.pair vm vm
	test_setup.py::test_one_command_leads_from_blank_disks_to_a_passed_crash_test
	test_setup.py::test_the_disk_grows_while_mail_is_served
	test_setup.py::test_edited_files_are_applied_while_mail_is_served
	test_setup.py::test_a_node_is_replaced_while_mail_is_served)
set_tests_properties(vm.smoke.adopt vm.smoke.pair PROPERTIES FIXTURES_REQUIRED image)

# The tests that the file slow-tests names are left to tests/runner/rotation.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS runner/slow-tests)
file(STRINGS runner/slow-tests slow REGEX "^[a-z]")
foreach(line ${slow})
	if(NOT line MATCHES "^([^ ]+) +([0-9]+)")
		message(FATAL_ERROR "tests/runner/slow-tests: expected a name and minutes in: ${line}")
	endif()
	# Emulation takes more than twice as long on some hosts as on others.
	math(EXPR timeout_s "(2 * ${CMAKE_MATCH_2} + 30) * 60")
	set_tests_properties(${CMAKE_MATCH_1} PROPERTIES TIMEOUT ${timeout_s})
endforeach()
list(TRANSFORM slow REPLACE " .*" "")
set_property(TEST ${slow} APPEND PROPERTY LABELS slow)
get_directory_property(unlisted TESTS)
list(FILTER unlisted INCLUDE REGEX "^vm\\.")
list(REMOVE_ITEM unlisted ${slow} vm.image vm.up vm.down)
if(unlisted)
	message(FATAL_ERROR "Tests on virtual machines are slow. Add to tests/runner/slow-tests: ${unlisted}")
endif()

# What tests/run does without an option: every layer once, in two minutes. The rest is for --long.
# These tests must pass without optimisation, and need only what `tests/install short` installs.
get_directory_property(short TESTS)
list(FILTER short INCLUDE REGEX "^(unit\\.|cli\\.web)")
list(FILTER short EXCLUDE REGEX "\\.test_(agents|daemon|executor|levels|problems|zimbra_checks|zimbra_ldap)$")
list(APPEND short sim.scenarios sim.sample lab.move lab.readme lab.scenarios.failover
	cli.backup_options cli.check cli.cli cli.copy_config cli.import_meaning cli.mail_files cli.outlook
	cli.setup cli.status cli.timeline check.advice check.cycles check.docs check.json_keys
	check.layering check.ownership check.size check.symbols)
set_property(TEST ${short} APPEND PROPERTY LABELS short)
