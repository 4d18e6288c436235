cmake_minimum_required(VERSION 3.18...4.4)
project(zcsmgr VERSION 0.7.0 LANGUAGES C)

set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
if(NOT CMAKE_BUILD_TYPE)
	set(CMAKE_BUILD_TYPE RelWithDebInfo)
endif()

option(ZCSMGR_WERROR "Treat warnings as errors" OFF)
option(ZCSMGR_SANITIZE "Build with the address and undefined-behaviour sanitizers" OFF)
option(ZCSMGR_SYSV "Install the script for SysV init, too" ON)
option(ZCSMGR_TESTS "Build the tests, too" OFF)
option(ZCSMGR_FUZZ "Build the libFuzzer targets (needs clang)" OFF)

include(GNUInstallDirs)
include(cmake/oldest.cmake)

# C23 where gcc implements it. The code must also remain valid C17: see cmake/oldest.cmake.
set(standard gnu17)
if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_C_COMPILER_VERSION VERSION_GREATER_EQUAL 15)
	set(standard gnu23)
endif()
add_compile_options(-std=${standard} -Wall -Wextra -Wshadow -Wconversion -Wformat=2 -Wundef -Wvla
	-Wstrict-prototypes -Wmissing-prototypes -fno-strict-aliasing -fstack-protector-strong)
if(CMAKE_BUILD_TYPE MATCHES "Rel")
	# Ubuntu has a value of its own, and gcc warns of a second one.
	add_compile_options(-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
endif()
if(ZCSMGR_WERROR)
	add_compile_options(-Werror)
endif()
if(ZCSMGR_SANITIZE)
	add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
	add_link_options(-fsanitize=address,undefined)
endif()
if(ZCSMGR_FUZZ)
	add_compile_options(-O1 -fno-omit-frame-pointer -fsanitize=fuzzer-no-link,address,undefined
		-fno-sanitize-recover=all)
	add_link_options(-fsanitize=address,undefined)
endif()
add_compile_definitions(_GNU_SOURCE ZCSMGR_VERSION="${PROJECT_VERSION}")

# One target a folder, each with its own include path: what a folder may know is what it links.
# Its subfolders belong to it, and headers are found by their names alone.
function(zcsmgr_folder name folder)
	file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.c)
	list(FILTER sources EXCLUDE REGEX "/main\\.c$")
	list(TRANSFORM sources REPLACE "/[^/]*$" "" OUTPUT_VARIABLE folders)
	list(REMOVE_DUPLICATES folders)
	if(NOT has_systemd)
		list(FILTER sources EXCLUDE REGEX "/systemd[^/]*\\.c$")
	endif()
	add_library(${name} STATIC ${sources})
	target_include_directories(${name} PUBLIC ${folders})
	target_link_libraries(${name} PUBLIC ${ARGN})
endfunction()

zcsmgr_folder(common common PkgConfig::LIBCONFIG PkgConfig::JANSSON pthread)
# Only these files ask for libsystemd, so that installing it later does not rebuild all others.
set(systemd_definition ZCSMGR_SYSTEMD=$<BOOL:${has_systemd}>)
set_source_files_properties(common/config/config_service.c common/config/config_settings.c
	zcsmgr/helpers/check/check_services.c zcsmgr/helpers/resource/serve.c zcsmgr/lib/resource/driver.c
	zcsmgr/lib/resource/driver_dangers.c zcsmgr/lib/resource/driver_validate.c
	PROPERTIES COMPILE_DEFINITIONS ${systemd_definition})
set_source_files_properties(common/helper_program.c PROPERTIES
	COMPILE_DEFINITIONS ZCSMGR_PROGRAM_DIR="${CMAKE_INSTALL_FULL_LIBEXECDIR}/zcsmgr")
# The core includes nothing but itself and the plain declarations of common/.
zcsmgr_folder(core zcsmgr/core)
target_include_directories(core PRIVATE common common/config)
# A cluster in virtual time around the very core of the daemon.
zcsmgr_folder(simulator zcsmgr/simulator core common)
# Timers of the main loop, and a thread for what would block it.
zcsmgr_folder(loop zcsmgr/lib/loop common PkgConfig::QB pthread)
zcsmgr_folder(cluster zcsmgr/lib/cluster loop common PkgConfig::COROSYNC PkgConfig::QB pthread)
zcsmgr_folder(network zcsmgr/lib/network common PkgConfig::MNL)
zcsmgr_folder(resource zcsmgr/lib/resource network common PkgConfig::MOUNT PkgConfig::EXPAT)
set_source_files_properties(zcsmgr/lib/resource/drbd/drbd_validate_handler.c PROPERTIES
	COMPILE_DEFINITIONS ZCSMGR_SBIN_DIR="${CMAKE_INSTALL_FULL_SBINDIR}")
if(has_systemd)
	target_link_libraries(resource PUBLIC PkgConfig::SYSTEMD)
endif()
zcsmgr_folder(fencing zcsmgr/lib/fencing loop common pthread)
# What must be alike on every node.
zcsmgr_folder(host zcsmgr/lib/host resource common resolv)
# How children are made, held and killed.
zcsmgr_folder(process zcsmgr/lib/process loop fencing common PkgConfig::MOUNT PkgConfig::QB pthread)
# What `zcsmgr check` looks at.
zcsmgr_folder(check zcsmgr/helpers/check process core cluster resource host fencing common)
# The daemon's two helper programs.
zcsmgr_folder(resource_helper zcsmgr/helpers/resource process resource common)
zcsmgr_folder(call_helper zcsmgr/helpers/call process fencing common)
# The glue between the core, corosync and the helpers. It links no driver.
zcsmgr_folder(daemon zcsmgr/daemon process core cluster loop network fencing common
	PkgConfig::QB pthread)

# Version, wire protocol and commit, for --version.
set(version_source ${CMAKE_BINARY_DIR}/this_version.c)
add_custom_target(find_commit BYPRODUCTS ${version_source} COMMENT "Looking up the commit"
	COMMAND ${CMAKE_COMMAND} -DSOURCE=${PROJECT_SOURCE_DIR} -DOUTPUT=${version_source}
		-P ${PROJECT_SOURCE_DIR}/cmake/version.cmake VERBATIM)
add_library(this_version OBJECT ${version_source})
target_include_directories(this_version PRIVATE $<TARGET_PROPERTY:core,INCLUDE_DIRECTORIES>)
add_dependencies(this_version find_commit)

add_executable(zcsmgrd zcsmgr/daemon/main.c)
target_link_libraries(zcsmgrd PRIVATE daemon this_version)
# tests/checks/size reads the map.
target_link_options(zcsmgrd PRIVATE LINKER:--as-needed LINKER:-Map=${CMAKE_BINARY_DIR}/zcsmgrd.map)
foreach(name resource call)
	add_executable(zcsmgr-${name} zcsmgr/helpers/${name}/main.c)
	target_link_libraries(zcsmgr-${name} PRIVATE ${name}_helper this_version)
	target_link_options(zcsmgr-${name} PRIVATE LINKER:--as-needed)
	add_dependencies(zcsmgrd zcsmgr-${name})
endforeach()
# What `zcsmgrd --check` runs.
add_executable(zcsmgr-check zcsmgr/helpers/check/main.c)
target_link_libraries(zcsmgr-check PRIVATE check)
add_dependencies(zcsmgrd zcsmgr-check)
# The scripts that ask Zimbra's own tools, and repair its settings.
set(zimbra_check ${PROJECT_SOURCE_DIR}/zcsmgr/lib/resource/zimbra/check)
file(MAKE_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
foreach(name zimbra-check zimbra-enable-sync zimbra-guard)
	file(CREATE_LINK ${zimbra_check}/${name} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} SYMBOLIC)
endforeach()

zcsmgr_folder(cli zcsmgr/cli resource common)
add_executable(zcsmgr zcsmgr/cli/main.c)
target_link_libraries(zcsmgr PRIVATE cli this_version)
# Of the resources it only asks DRBD, and needs none of their libraries.
target_link_options(zcsmgr PRIVATE LINKER:--as-needed)
# What a package asks before it is removed.
add_executable(zcsmgr-removable zcsmgr/cli/removable/main.c)
target_link_libraries(zcsmgr-removable PRIVATE cli)
target_link_options(zcsmgr-removable PRIVATE LINKER:--as-needed)

# What `zcsmgr simulate` runs.
add_executable(zcsmgr-simulate zcsmgr/simulator/main.c)
target_link_libraries(zcsmgr-simulate PRIVATE cli simulator)
target_link_options(zcsmgr-simulate PRIVATE LINKER:--as-needed)

# What `zcsmgr setup` and the other verbs in Python run.
file(CREATE_LINK ${PROJECT_SOURCE_DIR}/zcsmgr/admin ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/setup SYMBOLIC)

# The status for browsers and Prometheus, as a program and a package of its own.
if(has_web)
	include(cmake/embed.cmake)
	zcsmgr_folder(web zcsmgr/web cli common PkgConfig::MICROHTTPD)
	zcsmgr_embed(${CMAKE_BINARY_DIR}/web/assets.h ${PROJECT_SOURCE_DIR}/zcsmgr/web/style.css
		${PROJECT_SOURCE_DIR}/zcsmgr/web/renew.js)
	target_include_directories(web PRIVATE ${CMAKE_BINARY_DIR}/web)
	add_executable(zcsmgr-web zcsmgr/web/main.c)
	target_link_libraries(zcsmgr-web PRIVATE web this_version)
	target_link_options(zcsmgr-web PRIVATE LINKER:--as-needed)
endif()

# The package that files go to unless another one is named.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME zcsmgr)
include(cmake/prefix.cmake)
install(TARGETS zcsmgrd RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(TARGETS zcsmgr RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR})
install(TARGETS zcsmgr-call zcsmgr-check zcsmgr-removable zcsmgr-resource zcsmgr-simulate
	RUNTIME DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/zcsmgr)
install(PROGRAMS ${zimbra_check}/zimbra-check ${zimbra_check}/zimbra-enable-sync ${zimbra_check}/zimbra-guard
	zcsmgr/helpers/restore/zimbra-after-restore DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/zcsmgr)
install(FILES ${zimbra_check}/zimbra-findings.sh ${zimbra_check}/zimbra-repair.sh
	${zimbra_check}/zimbra-settings.sh DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/zcsmgr)
install(DIRECTORY zcsmgr/admin/ DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/zcsmgr/setup
	FILES_MATCHING PATTERN *.py PATTERN __pycache__ EXCLUDE)

# What service managers need. Generated, since it names where the programs are.
include(init/init.cmake)

include(packaging/package.cmake)

if(ZCSMGR_TESTS)
	enable_testing()
	add_subdirectory(tests)
endif()
