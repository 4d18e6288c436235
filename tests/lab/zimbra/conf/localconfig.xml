<?xml version="1.0" encoding="UTF-8"?>
<localconfig>
  <key name="zimbra_home"><value>/opt/zimbra</value></key>
  <key name="zimbra_user"><value>zimbra</value></key>
  <key name="zimbra_server_hostname"><value>zcs-ha.got.com</value></key>
  <key name="zimbra_log_directory"><value>/opt/zimbra/log</value></key>
  <key name="zimbra_tmp_directory"><value>/opt/zimbra/data/tmp</value></key>
  <key name="zimbra_java_home"><value>/opt/zimbra/common</value></key>
  <key name="zimbra_ldap_userdn"><value>cn=zimbra</value></key>
  <key name="zimbra_ldap_password"><value>lab-ldap-password</value></key>
  <key name="zimbra_mysql_user"><value>zimbra</value></key>
  <key name="zimbra_mysql_password"><value>lab-mysql-password</value></key>
  <key name="zimbra_mysql_shutdown_timeout"><value>60</value></key>
  <key name="zimbra_configrewrite_timeout"><value>120</value></key>
  <key name="zimbra_disk_threshold"><value>10</value></key>
  <key name="ldap_url"><value>ldap://zcs-ha.got.com:389</value></key>
  <key name="ldap_master_url"><value>ldap://zcs-ha.got.com:389</value></key>
  <key name="ldap_host"><value>zcs-ha.got.com</value></key>
  <key name="ldap_port"><value>389</value></key>
  <key name="ldap_is_master"><value>true</value></key>
  <key name="ldap_common_require_tls"><value>0</value></key>
  <key name="ldap_starttls_supported"><value>0</value></key>
  <key name="mailboxd_directory"><value>/opt/zimbra/mailboxd</value></key>
  <key name="mysql_bind_address"><value>127.0.0.1</value></key>
  <key name="mysql_port"><value>7306</value></key>
  <key name="mysql_mycnf"><value>/opt/zimbra/conf/my.cnf</value></key>
  <key name="mysql_pidfile"><value>/opt/zimbra/log/mysql.pid</value></key>
  <key name="mysql_errlogfile"><value>/opt/zimbra/log/mysql_error.log</value></key>
  <key name="mysql_socket"><value>/opt/zimbra/data/tmp/mysql/mysql.sock</value></key>
  <key name="zmconfigd_listen_port"><value>7171</value></key>
  <key name="zmconfigd_startup_pause"><value>60</value></key>
</localconfig>
