# SPDX-License-Identifier: GPL-2.0-or-later
# What is installed beside the programs. debian/rules and the spec file make a package of each component.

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
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS packaging/moved-pages)
file(STRINGS packaging/moved-pages moved REGEX "^[a-z]")
foreach(line ${moved})
	string(REPLACE " " ";" sections ${line})
	list(POP_FRONT sections name)
	list(TRANSFORM sections REPLACE ".+" "- [\\0](\\0)")
	list(JOIN sections "\n" links)
	file(WRITE ${CMAKE_BINARY_DIR}/packaging/moved/${name} "# This page has moved\n\n${links}\n")
	install(FILES ${CMAKE_BINARY_DIR}/packaging/moved/${name} DESTINATION ${CMAKE_INSTALL_DOCDIR})
endforeach()
add_custom_target(packaging_files ALL DEPENDS ${compressed} ${manual})
install(FILES ${manual} docs/status-page.png DESTINATION ${CMAKE_INSTALL_DOCDIR})
install(FILES conf/corosync.conf conf/zcsmgr.conf conf/corosync-two-node.conf conf/zcsmgr-two-node.conf
	conf/zcsmgr-two-sites.conf conf/zcsmgr-mail.conf conf/zcsmgr-nfs.conf
	conf/zcsmgr-postgresql.conf conf/optzimbra.res conf/optzimbra-drbd9.res
	DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
install(PROGRAMS conf/alerts/alert-mail conf/alerts/alert-webhook conf/alerts/alert-zabbix conf/backup
	DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
install(DIRECTORY conf/ansible DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples)
# Who needs one of these is told where it is.
target_compile_definitions(common PUBLIC ZCSMGR_DOC_DIR="${CMAKE_INSTALL_FULL_DOCDIR}")
install(FILES conf/zcsmgr.bash-completion
	DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME zcsmgr)
# Not zcsmgr.conf: administrators of 0.4.0 have made that file, and dpkg would ask about it.
install(FILES conf/needrestart.conf DESTINATION /etc/needrestart/conf.d RENAME 50-zcsmgr.conf)
include(monitoring/monitoring.cmake)
# Where the daemon looks, whatever the prefix is.
install(DIRECTORY DESTINATION /etc/zcsmgr
	DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
		WORLD_READ WORLD_EXECUTE)

if(has_web)
	include(packaging/web.cmake)
endif()
