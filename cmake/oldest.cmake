# SPDX-License-Identifier: GPL-2.0-or-later
# The oldest that zcsmgr works with, which is what Enterprise Linux 8 has. Whoever has less is told
# here, and not by a compiler or at a takeover. The oldest kernel is in zcsmgr/daemon/main.c.
# gcc and CMake have old minimum versions for the same reason: the packages are built by the tools of
# the distributions that Zimbra supports, from build dependencies that those distributions must have.
function(zcsmgr_refuse_older what found oldest)
	if(found VERSION_LESS oldest)
		message(FATAL_ERROR "zcsmgr needs ${what} ${oldest} or newer, and this is ${found}.")
	endif()
endfunction()

# A library's target is PkgConfig::PREFIX.
macro(zcsmgr_library prefix module oldest)
	pkg_check_modules(${prefix} REQUIRED IMPORTED_TARGET ${module})
	zcsmgr_refuse_older("the library ${module}" "${${prefix}_VERSION}" ${oldest})
endmacro()

if(CMAKE_C_COMPILER_ID STREQUAL "GNU")
	zcsmgr_refuse_older(gcc ${CMAKE_C_COMPILER_VERSION} 8)
endif()
execute_process(COMMAND ${CMAKE_C_COMPILER} -E -dM -include features.h -x c /dev/null
	OUTPUT_VARIABLE macros)
if(macros MATCHES "__GLIBC__ ([0-9]+)")
	set(glibc ${CMAKE_MATCH_1})
	string(REGEX MATCH "__GLIBC_MINOR__ ([0-9]+)" unused "${macros}")
	zcsmgr_refuse_older(glibc ${glibc}.${CMAKE_MATCH_1} 2.28)
endif()

find_package(PkgConfig REQUIRED)
pkg_check_modules(COROSYNC REQUIRED IMPORTED_TARGET libcpg libquorum libvotequorum libcmap
	libcorosync_common)
zcsmgr_refuse_older(corosync "${COROSYNC_libcpg_VERSION}" 3.1)
zcsmgr_library(QB libqb 1.0.3)
zcsmgr_library(LIBCONFIG libconfig 1.5)
zcsmgr_library(JANSSON jansson 2.11)
zcsmgr_library(MOUNT mount 2.32)
zcsmgr_library(MNL libmnl 1.0.4)
zcsmgr_library(EXPAT expat 2.2.5)

# For resources of type "systemd". Systems with SysV init have no libsystemd.
set(ZCSMGR_SYSTEMD AUTO CACHE STRING "Resources of type systemd: ON, OFF, or AUTO: if there is libsystemd")
if(ZCSMGR_SYSTEMD STREQUAL "AUTO")
	pkg_check_modules(SYSTEMD IMPORTED_TARGET libsystemd)
	set(has_systemd ${SYSTEMD_FOUND})
else()
	set(has_systemd ${ZCSMGR_SYSTEMD})
endif()
if(has_systemd)
	zcsmgr_library(SYSTEMD libsystemd 239)
endif()

# For zcsmgr-web.
set(ZCSMGR_WEB AUTO CACHE STRING "The program zcsmgr-web: ON, OFF, or AUTO: if there is libmicrohttpd")
if(ZCSMGR_WEB STREQUAL "AUTO")
	pkg_check_modules(MICROHTTPD IMPORTED_TARGET libmicrohttpd)
	set(has_web ${MICROHTTPD_FOUND})
else()
	set(has_web ${ZCSMGR_WEB})
endif()
if(has_web)
	zcsmgr_library(MICROHTTPD libmicrohttpd 0.9.59)
endif()
