# SPDX-License-Identifier: GPL-2.0-or-later
# The options with which the packages are built: cmake -C packaging/options.cmake
set(CMAKE_INSTALL_PREFIX /usr CACHE PATH "" FORCE)
set(ZCSMGR_SYSV OFF CACHE BOOL "" FORCE)
set(ZCSMGR_TESTS OFF CACHE BOOL "" FORCE)
# Without -g, since the packaged programs are stripped.
set(CMAKE_C_FLAGS_RELWITHDEBINFO "-O2 -DNDEBUG" CACHE STRING "")
