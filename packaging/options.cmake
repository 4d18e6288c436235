# SPDX-License-Identifier: GPL-2.0-or-later
# The options with which the packages are built: cmake -C packaging/options.cmake
set(CMAKE_INSTALL_PREFIX /usr CACHE PATH "" FORCE)
set(ZCSMGR_SYSV OFF CACHE BOOL "" FORCE)
set(ZCSMGR_TESTS OFF CACHE BOOL "" FORCE)
set(ZCSMGR_SYSTEMD ON CACHE STRING "" FORCE)
set(ZCSMGR_WEB ON CACHE STRING "" FORCE)
set(CMAKE_BUILD_TYPE RelWithDebInfo CACHE STRING "" FORCE)
# Without -g: the distribution's own flags decide on debug information.
set(CMAKE_C_FLAGS_RELWITHDEBINFO "-O2 -DNDEBUG" CACHE STRING "")
