# SPDX-License-Identifier: GPL-2.0-or-later
"""The agents of the package resource-agents that are tried: with what options, what they need in the
system, and how their resource is broken behind their back."""

from dataclasses import dataclass, field

KILL = "kill -9 $(cat {}) && sleep 0.2"


@dataclass
class Case:
    packages: str = ""  # beside resource-agents; none: cheap enough for every run of the tests
    options: dict[str, str | int | bool] = field(default_factory=dict)
    prepare: str = ""
    harm: str = ""  # "": nothing can be taken from it
    mend: str = ""  # what the agent needs before it can start its resource again
    stale: str = ""  # a pid file that keeps `monitor` from confirming a stop; these tests have no cgroups
    trouble: str = ""  # what is known to go wrong, unless the system has what it needs
    depth: int = 0


CASES = {
    # Of this folder, with the tests' zmcontrol.
    "suite": Case(options={"directory": "/opt/zimbra", "user": "zimbra"},
                  prepare="useradd -d /opt/zimbra -s /bin/bash zimbra; mkdir /opt/zimbra; cd /opt/zimbra; "
                          "mkdir bin conf libexec; cp /tests/zmcontrol bin; "
                          "cp /tests/zmprobectl libexec; echo probe >conf/services; "
                          "echo 'PATH=/opt/zimbra/bin:$PATH' >.profile; chown -R zimbra .",
                  harm=KILL.format("/opt/zimbra/probe.pid")),
    "Dummy": Case(options={"state": "/run/dummy.state", "fake": 3}, harm="rm /run/dummy.state"),
    "dummypy": Case(options={"state": "/run/dummypy.state", "fake": "it's \"ü\""},
                    harm="rm /run/dummypy.state"),
    "Delay": Case(options={"startdelay": 0, "stopdelay": 0, "mondelay": 0}),
    "symlink": Case(options={"target": "/etc/hostname", "link": "/srv/link"},
                    harm="sed -i s/a/b/ /srv/link", mend="rm /srv/link"),
    "anything": Case(options={"binfile": "/usr/bin/sleep", "cmdline_options": 1000,
                              "pidfile": "/run/any.pid"}, harm=KILL.format("/run/any.pid")),
    "Filesystem": Case(options={"device": "/srv/a", "directory": "/srv/b", "fstype": "none",
                                "options": "bind"},
                       prepare="mkdir /srv/a /srv/b", harm="umount /srv/b"),
    "IPaddr2": Case(options={"ip": "10.9.9.9", "cidr_netmask": 24, "nic": "eth0"},
                    harm="ip address del 10.9.9.9/24 dev eth0"),
    "IPsrcaddr": Case(options={"ipaddress": "10.9.9.8", "cidr_netmask": 24},
                      prepare="ip address add 10.9.9.8/24 dev eth0; "
                              "ip address add 10.9.9.1/24 dev eth0; "
                              "ip route add default via 10.9.9.7 dev eth0"),
    "Route": Case(options={"destination": "10.8.0.0/16", "device": "eth0"},
                  harm="ip route del 10.8.0.0/16"),
    "SendArp": Case(options={"ip": "10.9.9.8", "nic": "eth0"},
                    prepare="ip address add 10.9.9.8/24 dev eth0"),
    "MailTo": Case("bsd-mailx postfix", {"email": "root", "subject": "it moves"}),
    "rsyncd": Case("rsync", {"conffile": "/etc/rsyncd.conf", "binpath": "/usr/bin/rsync"},
                   "printf 'pid file=/run/rsyncd.pid\\n[srv]\\npath=/srv\\n' >/etc/rsyncd.conf",
                   KILL.format("/run/rsyncd.pid"), stale="/run/rsyncd.pid"),
    "nginx": Case("nginx-light", {"configfile": "/etc/nginx/nginx.conf",
                                  "status10url": "http://127.0.0.1/"},
                  harm="pkill -9 nginx; sleep 0.2"),
    "redis": Case("redis-server", {"config": "/etc/redis/redis.conf", "port": 6379},
                  "mkdir -p /run/redis; chown redis /run/redis",
                  "pkill -9 redis-server; sleep 0.2"),
    "Xinetd": Case("xinetd", {"service": "probe"},
                   "printf 'service probe\\n{\\n disable = yes\\n type = UNLISTED\\n port = 99\\n"
                   " socket_type = stream\\n wait = no\\n user = root\\n server = /bin/true\\n}\\n'"
                   " >/etc/xinetd.d/probe; xinetd -stayalive",
                   "sed -i 's/disable.*/disable = yes/' /etc/xinetd.d/probe"),
    "Squid": Case("squid", {"squid_exe": "/usr/sbin/squid", "squid_conf": "/etc/squid/squid.conf",
                            "squid_pidfile": "/run/squid.pid", "squid_port": 3128},
                  harm="pkill -9 squid; sleep 0.2"),
    "apache": Case("apache2", {"configfile": "/etc/apache2/apache2.conf",
                               "statusurl": "http://127.0.0.1/server-status"},
                   harm="pkill -9 apache2; sleep 0.2"),
    # The agent does not create the directory of its default log, /var/log/mysql, and Debian 12 has none.
    "mysql": Case("mariadb-server", {"binary": "/usr/bin/mysqld_safe", "config": "/etc/mysql/my.cnf",
                                     "log": "/var/log/mysqld.log", "pid": "/run/mysqld/mysqld.pid",
                                     "socket": "/run/mysqld/mysqld.sock"},
                  "mkdir -p /run/mysqld; chown mysql /run/mysqld",
                  "pkill -9 mysqld_safe; pkill -9 mariadbd; sleep 0.5"),
    "pgsql": Case("postgresql", {"pgctl": "/usr/lib/postgresql/15/bin/pg_ctl",
                                 "psql": "/usr/lib/postgresql/15/bin/psql",
                                 "pgdata": "/var/lib/postgresql/15/main",
                                 "config": "/etc/postgresql/15/main/postgresql.conf",
                                 "socketdir": "/run/postgresql"},
                  "mkdir -p /run/postgresql; chown postgres /run/postgresql",
                  "pkill -9 postgres; sleep 0.2"),
    "postfix": Case("postfix", {"config_dir": "/etc/postfix"},
                    "cp /usr/share/postfix/main.cf.debian /etc/postfix/main.cf; "
                    "postconf -e myhostname=mail.example.org inet_interfaces=loopback-only",
                    "pkill -9 master; sleep 0.2"),
    "dovecot": Case("dovecot-imapd", {"config_file": "/etc/dovecot/dovecot.conf"},
                    "mkdir -p /run/dovecot; echo ssl = no >/etc/dovecot/conf.d/10-ssl.conf",
                    "pkill -9 dovecot; sleep 0.2"),
    "named": Case("bind9 bind9-host", {"named_config": "/etc/bind/named.conf", "named_user": "bind",
                                       "named_pidfile": "/run/named/named.pid",
                                       "monitor_request": "localhost", "monitor_response": "127.0.0.1"},
                  "mkdir -p /run/named; chown bind /run/named", KILL.format("/run/named/named.pid")),
    "slapd": Case("slapd ldap-utils",
                  {"slapd": "/usr/sbin/slapd", "config": "/etc/ldap/slapd.d", "user": "openldap",
                   "group": "openldap", "pidfile": "/run/slapd/slapd.pid", "services": "ldap:///"},
                  "mkdir -p /run/slapd; chown openldap /run/slapd",
                  KILL.format("/run/slapd/slapd.pid")),
    "tomcat": Case("tomcat10 default-jre-headless wget",
                   {"tomcat_name": "tomcat", "tomcat_user": "tomcat",
                    "java_home": "/usr/lib/jvm/default-java", "catalina_home": "/usr/share/tomcat10",
                    "catalina_base": "/var/lib/tomcat10", "catalina_pid": "/run/tomcat.pid"},
                   "touch /run/tomcat.pid; chown tomcat /run/tomcat.pid",
                   "pkill -9 java; sleep 0.5"),
    "vsftpd": Case("vsftpd", {"conffile": "/etc/vsftpd.conf", "binpath": "vsftpd"},
                   "mkdir -p /run/vsftpd/empty; echo background=YES >>/etc/vsftpd.conf",
                   "pkill -9 vsftpd; sleep 0.2", stale="/run/vsftpd.pid"),
    "varnish": Case("varnish", {"name": "probe", "backend_address": "127.0.0.1",
                                "backend_port": 80, "listen_address": "127.0.0.1",
                                "listen_port": 6081, "pid": "/run/varnishd.pid"},
                    harm="pkill -9 varnishd; sleep 0.2", trouble="invalid option -- 'u'"),
    "rsyslog": Case("rsyslog", {"configfile": "/etc/rsyslog.conf"},
                    harm="pkill -9 rsyslogd; sleep 0.2"),
    "portblock": Case("iptables", {"protocol": "tcp", "portno": 25, "ip": "10.9.9.9",
                                   "action": "block"}),
    "LVM-activate": Case("lvm2", {"vgname": "vg9", "vg_access_mode": "system_id"},
                         "truncate -s 64M /disk; dev=$(losetup -f --show /disk); "
                         "vgcreate vg9 $dev; lvcreate -an -n lv -l 4 vg9", "vgchange -an vg9",
                         trouble="device-mapper"),
    "exportfs": Case("nfs-kernel-server", {"clientspec": "127.0.0.1", "directory": "/srv",
                                           "options": "rw", "fsid": 9},
                     harm="exportfs -u 127.0.0.1:/srv"),
    "nfsserver": Case("nfs-kernel-server", {"nfs_shared_infodir": "/srv/info"},
                      "mkdir /srv/info", "rpc.nfsd 0",
                      trouble="Failed to start NFS server locking daemons"),
}
