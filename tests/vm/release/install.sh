#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# install.sh [-s]: a stand-in for Zimbra's installer, with its order and its effects on the machine.
# It asks nothing. -s installs only the packages.
set -eu
home=/opt/zimbra

note() {
	echo "$(date +%s): $*" >>$home/.install_history
}

name=$(hostname --fqdn)
if [[ $name != *.* ]]; then
	echo "ERROR: /etc/hosts has no fully qualified name for this machine" >&2
	exit 1
fi
if ! dpkg-query -W zimbra-core >/dev/null 2>&1; then
	echo "Removing $home"
	rm -rf "${home:?}"/*
fi
id zimbra >/dev/null 2>&1 || useradd -r -U -d $home -s /bin/bash zimbra
mkdir -p $home
note INSTALL SESSION START
echo "Installing packages"
tar -C $home --numeric-owner -xf content.tar
sync --file-system $home # as dpkg does
dpkg --install zimbra-core.deb >/dev/null
# The patches come from a repository, in their newest version.
[ ! -e /etc/apt/sources.list.d/zimbra.list ] || apt-get install -y zimbra-patch >/dev/null
update-rc.d zimbra defaults
systemctl daemon-reload
note INSTALL SESSION COMPLETE
[ "${1:-}" != -s ] || exit 0

note CONFIG SESSION START
echo "Configuring $name"
printf '<localconfig>\n  <key name="zimbra_server_hostname">\n    <value>%s</value>\n  </key>\n</localconfig>\n' \
	"$name" >$home/conf/localconfig.xml
# Dovecot also stands in for the web server's TLS port.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$name" \
	-keyout $home/conf/server.key -out $home/conf/server.crt 2>/dev/null
chown zimbra $home/conf/server.key
sed -i "s|^ssl = no|ssl_cert = <$home/conf/server.crt\nssl_key = <$home/conf/server.key|; s/port = 0/port = 443/
	s/^service imap-login {/&\n  service_count = 0/" $home/conf/dovecot.conf
echo "30 2 * * * find $home/log -mtime +8 -delete" | crontab -u zimbra -
su - zimbra -c "$home/bin/zmcontrol start" </dev/null >/tmp/zmsetup.log 2>&1
$home/libexec/zmsyslogsetup
note CONFIG SESSION COMPLETE
echo "Configuration complete"
