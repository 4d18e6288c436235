# SPDX-License-Identifier: GPL-2.0-or-later
# Included by packaging/package.cmake. Files for monitoring systems.
set(monitoring ${CMAKE_BINARY_DIR}/monitoring)

# One template for each way in which Zabbix can query a node. They differ in the master item, its macros,
# and the first digits of all uuids.
function(zcsmgr_zabbix_template FILE NAME ID KEY REQUEST MACROS)
	configure_file(monitoring/zabbix.yaml.in ${monitoring}/${FILE} @ONLY)
endfunction()

zcsmgr_zabbix_template(zabbix-http.yaml "zcsmgr by HTTP" a8a91d7c zcsmgr.metrics
[[type: HTTP_AGENT
          url: '{$ZCSMGR.SCHEME}://{HOST.CONN}:{$ZCSMGR.PORT}/metrics'
          authtype: BASIC
          username: '{$ZCSMGR.USER}'
          password: '{$ZCSMGR.PASSWORD}']]
[[macros:
        - { macro: '{$ZCSMGR.SCHEME}', value: http, description: 'Set to https if zcsmgr-web has a certificate' }
        - { macro: '{$ZCSMGR.PORT}', value: '7632' }
        - { macro: '{$ZCSMGR.USER}', description: 'User name, if zcsmgr-web runs with --password' }
        - { macro: '{$ZCSMGR.PASSWORD}', type: SECRET_TEXT }]])
zcsmgr_zabbix_template(zabbix-agent.yaml "zcsmgr by Zabbix agent" 8bffbcda
	"'web.page.get[127.0.0.1,/metrics,{$ZCSMGR.PORT}]'"
[[preprocessing:
            - { type: REGEX, parameters: ['(?s)# TYPE.*', \0] }]]
[[macros:
        - { macro: '{$ZCSMGR.PORT}', value: '7632' }]])

install(FILES ${monitoring}/zabbix-http.yaml ${monitoring}/zabbix-agent.yaml
	monitoring/prometheus-rules.yml monitoring/grafana-dashboard.json
	DESTINATION ${CMAKE_INSTALL_DATADIR}/zcsmgr/monitoring)
install(PROGRAMS monitoring/check_zcsmgr DESTINATION ${CMAKE_INSTALL_DATADIR}/zcsmgr/monitoring)
