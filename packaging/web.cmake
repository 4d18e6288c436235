# SPDX-License-Identifier: GPL-2.0-or-later
# The package zcsmgr-web, beside the one that package.cmake describes: what is installed with the
# component "web".
set(documents ${CMAKE_INSTALL_DATADIR}/doc/zcsmgr-web)
install(TARGETS zcsmgr-web RUNTIME DESTINATION ${CMAKE_INSTALL_SBINDIR} COMPONENT web)
install(FILES ${CMAKE_BINARY_DIR}/packaging/zcsmgr-web.8.gz
	DESTINATION ${CMAKE_INSTALL_MANDIR}/man8 COMPONENT web)
install(FILES ${CMAKE_BINARY_DIR}/packaging/changelog.gz packaging/copyright
	DESTINATION ${documents} COMPONENT web)
configure_file(init/zcsmgr-web.service.in ${CMAKE_BINARY_DIR}/init/zcsmgr-web.service @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/init/zcsmgr-web.service DESTINATION ${systemd}/systemd/system
	COMPONENT web)
