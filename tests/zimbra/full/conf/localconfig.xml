<?xml version="1.0" encoding="UTF-8"?>
<localconfig>
  <key name="zimbra_user">
    <value>zimbra</value>
  </key>
  <key name="zimbra_server_hostname">
    <value>{SERVER_NAME}</value>
  </key>
  <key name="zimbra_java_home">
    <value>/opt/zimbra/common</value>
  </key>
  <key name="zimbra_ldap_userdn">
    <value>uid=zimbra,cn=admins,cn=zimbra</value>
  </key>
  <key name="zimbra_ldap_password">
    <value>lab-ldap-password</value>
  </key>
  <key name="zimbra_mysql_password">
    <value>lab-mysql-password</value>
  </key>
  <key name="zimbra_disk_threshold">
    <value>10</value>
  </key>
  <key name="ldap_url">
    <value>ldap://{LDAP_LISTEN}</value>
  </key>
  <key name="ldap_master_url">
    <value>ldap://{LDAP_LISTEN}</value>
  </key>
  <key name="ldap_host">
    <value>{SERVER_NAME}</value>
  </key>
  <key name="ldap_port">
    <value>389</value>
  </key>
  <key name="ldap_is_master">
    <value>true</value>
  </key>
  <key name="ldap_root_password">
    <value>lab-ldap-root-password</value>
  </key>
  <key name="ldap_starttls_supported">
    <value>1</value>
  </key>
  <key name="mysql_bind_address">
    <value>{MYSQL_ADDRESS}</value>
  </key>
  <key name="mysql_root_password">
    <value>lab-mysql-root-password</value>
  </key>
</localconfig>
