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

set(summary "status of zcsmgr for browsers and Prometheus")
set(description "zcsmgr-web shows the nodes and services of a zcsmgr cluster as a web page,
as JSON and as metrics for Prometheus. It can change nothing, listens only
on this host unless told otherwise, and is not started by its installation.")
set(CPACK_COMPONENT_WEB_DESCRIPTION "${summary}\n${description}")
set(scripts ${PROJECT_SOURCE_DIR}/packaging/deb-web)
set(CPACK_DEBIAN_WEB_PACKAGE_DEPENDS "zcsmgr, passwd")
set(CPACK_DEBIAN_WEB_PACKAGE_RECOMMENDS "")
set(CPACK_DEBIAN_WEB_PACKAGE_SUGGESTS "")
set(CPACK_DEBIAN_WEB_PACKAGE_CONTROL_EXTRA ${scripts}/postinst ${scripts}/prerm ${scripts}/postrm)
set(scripts ${PROJECT_SOURCE_DIR}/packaging/rpm-web)
set(CPACK_RPM_WEB_PACKAGE_SUMMARY "${summary}")
set(CPACK_RPM_WEB_PACKAGE_DESCRIPTION "${description}")
set(CPACK_RPM_WEB_PACKAGE_REQUIRES zcsmgr)
set(CPACK_RPM_WEB_PACKAGE_REQUIRES_POST /usr/sbin/useradd)
set(CPACK_RPM_WEB_POST_INSTALL_SCRIPT_FILE ${scripts}/post)
set(CPACK_RPM_WEB_PRE_UNINSTALL_SCRIPT_FILE ${scripts}/preun)
set(CPACK_RPM_WEB_POST_UNINSTALL_SCRIPT_FILE ${scripts}/postun)
