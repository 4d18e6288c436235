#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# install.sh [-s]: a stand-in for Zimbra's installer, with its sequence. The trial download overrides
# the holds of the packages it names. They fail only after Zimbra's web applications are deleted.
set -u
cd "$(dirname "$0")" || exit
from_repository=(zimbra-core-components)

apt-get update || exit
apt-get install -y --download-only --allow-change-held-packages "${from_repository[@]}" || exit
su - zimbra -c 'zmcontrol shutdown'
rm -rf /opt/zimbra/jetty/webapps/service
if ! apt-get install -y "${from_repository[@]}" || ! dpkg -i packages/*.deb; then
	echo "The packages could not be installed."
	exit 1
fi
apt-get install -y zimbra-patch || echo "Continuing without the patch."
[ "${1:-}" != -s ] || exit 0

# What Zimbra's setup does outside the replicated disk. It moves foreign lines to the crontab's end.
if [ "$(hostname --fqdn)" != zcs-ha.got.com ]; then
	echo "This host is not zcs-ha.got.com."
	exit 1
fi
: >/run/slapd.conf
timeout 2 slapd -f /run/slapd.conf -h ldap://zcs-ha.got.com:389 -d none
if [ $? -ne 124 ]; then
	echo "Starting ldap...failed."
	exit 1
fi
sed -i 's/USER GROUP/root adm/' /etc/logrotate.d/zimbra
foreign=$(crontab -u zimbra -l | sed '/ZIMBRASTART/,/ZIMBRAEND/d')
printf '%s\n' "$(</opt/zimbra/conf/crontab)" "$foreign" | crontab -u zimbra -
su - zimbra -c 'zmcontrol start'
