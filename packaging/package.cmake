# SPDX-License-Identifier: GPL-2.0-or-later
# What is installed beside the programs, and the packages: with -C packaging/options.cmake,
# cpack -G DEB or cpack -G RPM makes one in the build directory.
set(ZCSMGR_MAINTAINER "zcsmgr developers <zcsmgr@example.org>" CACHE STRING
	"Who is named as the packages' maintainer")

# Manual pages and changelog, as they are shipped: compressed, without a time stamp.
find_program(GZIP gzip)
set(compressed)
foreach(page zcsmgrd.8 zcsmgr.8 zcsmgr.conf.5 zcsmgr-web.8)
	set(output ${CMAKE_BINARY_DIR}/packaging/${page}.gz)
	add_custom_command(OUTPUT ${output} DEPENDS ${PROJECT_SOURCE_DIR}/docs/man/${page}
		COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/packaging
		COMMAND ${GZIP} -9nc ${PROJECT_SOURCE_DIR}/docs/man/${page} > ${output} VERBATIM)
	list(APPEND compressed ${output})
	if(page STREQUAL "zcsmgr-web.8")
		continue() # belongs to another package
	endif()
	string(REGEX REPLACE ".*\\." "" section ${page})
	install(FILES ${output} DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section})
endforeach()
set(output ${CMAKE_BINARY_DIR}/packaging/changelog.gz)
add_custom_command(OUTPUT ${output} DEPENDS ${PROJECT_SOURCE_DIR}/packaging/changelog
	COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/packaging
	COMMAND ${GZIP} -9nc ${PROJECT_SOURCE_DIR}/packaging/changelog > ${output} VERBATIM)
list(APPEND compressed ${output})
install(FILES ${output} packaging/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})

# The manual is installed in one folder, where messages name its pages. The links are adapted.
file(GLOB pages CONFIGURE_DEPENDS README.md SECURITY.md docs/*.md docs/dev/*.md)
set(manual)
foreach(page ${pages})
	get_filename_component(name ${page} NAME)
	set(output ${CMAKE_BINARY_DIR}/packaging/${name})
	add_custom_command(OUTPUT ${output} DEPENDS ${page} ${PROJECT_SOURCE_DIR}/packaging/links.sed
		COMMAND ${CMAKE_COMMAND} -E make_directory ${CMAKE_BINARY_DIR}/packaging
		COMMAND sed -E -f ${PROJECT_SOURCE_DIR}/packaging/links.sed ${page} > ${output} VERBATIM)
	list(APPEND manual ${output})
endforeach()
add_custom_target(packaging_files ALL DEPENDS ${compressed} ${manual})
install(FILES ${manual} docs/status-page.png DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES conf/corosync.conf conf/zcsmgr.conf conf/corosync-two-node.conf conf/zcsmgr-two-node.conf
	conf/zcsmgr-two-sites.conf conf/zcsmgr-mail.conf conf/zcsmgr-nfs.conf
	conf/zcsmgr-postgresql.conf conf/optzimbra.res conf/optzimbra-drbd9.res
	DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
install(PROGRAMS conf/alerts/alert-mail conf/alerts/alert-webhook conf/alerts/alert-zabbix conf/backup
	DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
# Who needs one of these is told where it is.
target_compile_definitions(common PUBLIC ZCSMGR_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}")
install(FILES conf/zcsmgr.bash-completion
	DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME zcsmgr)
include(monitoring/monitoring.cmake)
# Where the daemon looks, whatever the prefix is.
install(DIRECTORY DESTINATION /etc/zcsmgr
	DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
		WORLD_READ WORLD_EXECUTE)

set(CPACK_PACKAGE_NAME zcsmgr)
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_VENDOR "zcsmgr developers")
set(CPACK_PACKAGE_CONTACT "${ZCSMGR_MAINTAINER}")
set(summary "high-availability manager for Zimbra and other services")
set(description "zcsmgr keeps a Zimbra mail server running on exactly one node of a Corosync
cluster. One daemon elects the active node, promotes DRBD, mounts the file
system, adds the virtual IP and starts Zimbra. It never starts
a service without proof that no other node can be running it, and says at
any time what it waits for and why.")
# Each component is a package. Both kinds of packages want the summary in a place of their own.
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_RPM_COMPONENT_INSTALL ON)
set(CPACK_COMPONENT_ZCSMGR_DESCRIPTION "${summary}\n${description}")
set(CPACK_RPM_PACKAGE_SUMMARY "${summary}")
set(CPACK_RPM_ZCSMGR_PACKAGE_DESCRIPTION "${description}")
set(CPACK_DEBIAN_ZCSMGR_PACKAGE_NAME zcsmgr)
set(CPACK_RPM_ZCSMGR_PACKAGE_NAME zcsmgr)
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_SET_DESTDIR ON) # /etc/zcsmgr is not below the prefix
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ
	GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "corosync (>= 3.1), drbd-utils, passwd")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "fence-agents, dmsetup, python3, curl, openssh-client")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "lvm2, systemd-container")
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_EXTRA ${PROJECT_SOURCE_DIR}/packaging/deb/postinst
	${PROJECT_SOURCE_DIR}/packaging/deb/prerm ${PROJECT_SOURCE_DIR}/packaging/deb/postrm)

set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_RPM_PACKAGE_LICENSE GPL-2.0-or-later)
# CPack knows no Recommends of an RPM.
set(CPACK_RPM_SPEC_MORE_DEFINE "%define _build_id_links none\nRecommends: python3")
set(CPACK_RPM_PACKAGE_GROUP System/Base)
set(CPACK_RPM_PACKAGE_RELOCATABLE OFF)
# By program: each repository calls the package of DRBD's tools as it likes.
set(CPACK_RPM_PACKAGE_REQUIRES "/usr/sbin/corosync, /usr/sbin/drbdadm")
set(CPACK_RPM_PACKAGE_REQUIRES_POST /usr/sbin/groupadd)
set(CPACK_RPM_POST_INSTALL_SCRIPT_FILE ${PROJECT_SOURCE_DIR}/packaging/rpm/post)
set(CPACK_RPM_PRE_UNINSTALL_SCRIPT_FILE ${PROJECT_SOURCE_DIR}/packaging/rpm/preun)
set(CPACK_RPM_POST_UNINSTALL_SCRIPT_FILE ${PROJECT_SOURCE_DIR}/packaging/rpm/postun)
# These belong to other packages, with permissions of their own: to claim one is a conflict.
set(CPACK_RPM_EXCLUDE_FROM_AUTO_FILELIST_ADDITION /etc /usr/lib/systemd /usr/lib/systemd/system
	/usr/lib/tmpfiles.d /usr/libexec /usr/sbin /usr/share/bash-completion
	/usr/share/bash-completion/completions /usr/share/doc /usr/share/man /usr/share/man/man5
	/usr/share/man/man8)

if(has_web)
	include(packaging/web.cmake)
endif()
include(CPack)
