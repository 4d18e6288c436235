# SPDX-License-Identifier: GPL-2.0-or-later
# The units and messages name files below the prefix that was configured. So nothing is installed
# below another one by `cmake --install --prefix`.
string(REGEX REPLACE "(.)/+$" "\\1" prefix "${CMAKE_INSTALL_PREFIX}")
install(CODE "
	if(NOT CMAKE_INSTALL_PREFIX STREQUAL \"${prefix}\")
		message(FATAL_ERROR \"This build is for the prefix ${prefix}, and nothing was installed. \"
			\"For another one configure it again: cmake -B \\\"${CMAKE_BINARY_DIR}\\\" \"
			\"-DCMAKE_INSTALL_PREFIX=\\\"\${CMAKE_INSTALL_PREFIX}\\\", then build it. To see what would be \"
			\"installed: DESTDIR=/some/folder cmake --install \\\"${CMAKE_BINARY_DIR}\\\"\")
	endif()")
