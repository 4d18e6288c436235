# SPDX-License-Identifier: GPL-2.0-or-later
# Included by the main CMakeLists.txt.
# systemd looks below /usr and /usr/local. With any other prefix, the units go to /etc.
if(prefix MATCHES "^/usr(/local)?$")
	set(systemd lib)
else()
	set(systemd /etc)
endif()

foreach(file zcsmgr.service zcsmgr-verify.service zcsmgr-backup@.service zcsmgr-rehearse.service
	zcsmgr-snapshot-cleanup.service zcsmgr.init zcsmgr-stop)
	configure_file(init/${file}.in ${CMAKE_BINARY_DIR}/init/${file} @ONLY)
endforeach()

install(FILES ${CMAKE_BINARY_DIR}/init/zcsmgr.service init/zcsmgr-watchdog@.service
	${CMAKE_BINARY_DIR}/init/zcsmgr-verify.service init/zcsmgr-verify.timer
	${CMAKE_BINARY_DIR}/init/zcsmgr-backup@.service init/zcsmgr-backup@.timer
	${CMAKE_BINARY_DIR}/init/zcsmgr-rehearse.service init/zcsmgr-rehearse.timer init/zcsmgr-trigger@.service
	${CMAKE_BINARY_DIR}/init/zcsmgr-snapshot-cleanup.service
	init/zcsmgr-qdevice.service DESTINATION ${systemd}/systemd/system)
foreach(unit corosync corosync-qdevice)
	install(FILES init/${unit}.drop-in DESTINATION ${systemd}/systemd/system/${unit}.service.d
		RENAME zcsmgr.conf)
endforeach()
install(PROGRAMS ${CMAKE_BINARY_DIR}/init/zcsmgr-stop
	DESTINATION ${CMAKE_INSTALL_LIBEXECDIR}/zcsmgr)
if(ZCSMGR_SYSV)
	# SysV init does not look below /usr/local.
	install(PROGRAMS ${CMAKE_BINARY_DIR}/init/zcsmgr.init DESTINATION /etc/init.d RENAME zcsmgr)
endif()
install(FILES init/zcsmgr.tmpfiles DESTINATION ${systemd}/tmpfiles.d RENAME zcsmgr.conf)
