# SPDX-License-Identifier: GPL-2.0-or-later
"""A pair that runs only the example of Postfix and Dovecot, and the users of that service. The pair has no
fence devices, so nothing is powered off or on unless a test does it."""

import collections
import email.utils
import json
import re

from support.vm.examples import EXAMPLES
from support.vm.machines import DISKS, NAMES, SSH_LOGIN, run
from support.vm.snapshots import RECOVERY_S, Pair

EXAMPLE = EXAMPLES[0]
USERS = ("anna", "berta", "clara", "dora")  # Dovecot compresses berta's mail
QUEUES = ("incoming", "active", "deferred", "hold")
HELD_SENDER = "suspect@example.com"
# Postfix defers the mail of a user who has a file here. The directory is not replicated.
DEFERRED_USERS = "/etc/postfix/deferred"
PREPARED = "prepared"  # a snapshot

# Beyond docs/examples.md, whose commands for both nodes are in the image.
CONFIGURE = f"""
useradd --uid 2002 --home-dir /srv/mail/home/berta berta
useradd --uid 2003 --home-dir /srv/mail/home/clara clara
useradd --uid 2004 --home-dir /srv/mail/home/dora dora
printf '%s:secret\\n' {" ".join(USERS)} | chpasswd --crypt-method MD5
mkdir -p /srv/mail {DEFERRED_USERS}
# One at a time: postconf appends several in a random order, and the nodes' files would differ.
postconf mydestination=example.org
postconf 'forward_path={DEFERRED_USERS}/$user'
postconf 'mailbox_transport_maps=inline:{{berta=lmtp:inet:[127.0.0.1]:24}}'
postconf 'smtpd_sender_restrictions=check_sender_access inline:{{{HELD_SENDER}=HOLD}}'
cat >>/etc/dovecot/local.conf <<END
disable_plaintext_auth = no
auth_username_format = %Ln
mail_plugins = zlib
plugin {{
  zlib_save = gz
}}
service lmtp {{
  inet_listener lmtp {{
    address = 127.0.0.1
    port = 24
  }}
}}
END
{SSH_LOGIN}
systemctl enable ssh
drbdadm up mail
"""
FILL = f"""
drbdadm wait-connect mail
drbdadm primary mail; mkfs.ext4 -qF -b 4096 -E nodiscard /dev/drbd0; drbdadm secondary mail
{EXAMPLE.commands("one node").replace(EXAMPLE.device, "/dev/drbd0")}
drbdadm primary mail; mount /dev/drbd0 /srv/mail
for user in {" ".join(USERS[1:])}; do install -d -o $user -g $user -m 700 /srv/mail/home/$user; done
umount /srv/mail; drbdadm secondary mail
"""

# Prints the queue id of each mail.
SEND = """import json, smtplib, sys
with smtplib.SMTP(sys.argv[1], local_hostname="client.example.com", timeout=120) as server:
    server.ehlo()
    for sender, recipients, text in json.loads(sys.argv[2]):
        assert server.mail(sender)[0] == 250
        assert all(server.rcpt(recipient)[0] == 250 for recipient in recipients)
        code, answer = server.data(text)
        assert code == 250, answer
        print(answer.split()[-1].decode())
"""
# Prints the subject and body of the mails in all folders of each user. This marks them as seen.
FETCH = """import email, imaplib, json, sys
found = []
for user in sys.argv[2:]:
    with imaplib.IMAP4(sys.argv[1], timeout=200) as server:
        server.login(user, "secret")
        for line in server.list()[1]:
            if int(server.select(line.decode().partition('"." ')[2])[1][0]):
                mails = [email.message_from_bytes(answer[1]) for answer in server.fetch("1:*", "(BODY[])")[1]
                         if isinstance(answer, tuple)]
                found += [(user, mail["Subject"], mail.get_payload()) for mail in mails]
print(json.dumps(found))
"""


class MailPair(Pair):
    def zcsmgr_conf(self):
        service = EXAMPLE.service().replace(EXAMPLE.device, "/dev/drbd0")
        return "services = (\n" + service.replace(EXAMPLE.address, "172.17.18.190") + ");\n"

    def drbd_res(self, resource="mail"):
        return super().drbd_res().replace("optzimbra", resource)

    def service(self, node, name=None):
        """The pair has only this service."""
        return super().service(node, EXAMPLE.name)

    def prepare(self):
        """Installs the service on machines that have never booted, and leaves them off."""
        usual, self.options["kernel"] = self.options["kernel"], ["systemd.mask=zcsmgr.service"] * 2
        for node in self.nodes:
            self.boot(node)
        self.options["kernel"] = usual
        for node in self.nodes:
            self.wait_up(node)
            self.exec(node, "bash", "-ec", CONFIGURE, timeout=RECOVERY_S * self.PATIENCE)
        self.exec(1, "bash", "-ec", FILL, timeout=RECOVERY_S * self.PATIENCE)
        for node in self.nodes:
            self.exec(node, "drbdadm", "down", "mail")
        for node in self.nodes:
            self.shut_down(node)
            for disk in DISKS:
                run(["qemu-img", "snapshot", "-c", PREPARED, self.node_path(node, disk + ".qcow2")])

    def start_afresh(self):
        """Boots both nodes as prepare() has left them."""
        for node in self.nodes:
            self.roll_back(node, memory=False, power_on=False, name=PREPARED)
        self.heal()
        for node in self.nodes:
            self.boot(node)
        self.wait_settled(RECOVERY_S)
        self.wait_holder(seconds=RECOVERY_S)
        self.wait_sync(seconds=RECOVERY_S)

    def defer_mail_for(self, node, *users):
        """From now on, Postfix on that node defers the mail of exactly these users."""
        self.exec(node, "sh", "-ec", f"""cd {DEFERRED_USERS}; rm -f ./*
            for user; do echo '"|exit 75"' >$user; done; sync -f .""", "sh", *users)

    def queue(self, node):
        """The name of the queue for each queue id."""
        paths = self.exec(node, "find", *(f"/var/spool/postfix/{name}" for name in QUEUES), "-type", "f",
                          "-ignore_readdir_race").stdout.split()
        return {path.split("/")[-1]: path.split("/")[4] for path in paths}


def body(subject):
    return f"This is the mail '{subject}'.\r\n" * 40


class Users:
    """Sends and reads mail from the clients' network, and remembers what was acknowledged. It uses each
    node's own address, because both nodes have the VIP during a split brain."""

    def __init__(self, lab):
        self.lab = lab
        self.acknowledged = collections.Counter()  # of (user, subject)

    def send(self, node, mails, sender="customer@example.com"):
        """mails: the users for each subject. Returns the queue ids, in that order."""
        texts = []
        for subject, users in mails.items():
            recipients = [f"{user}@example.org" for user in users.split()]
            texts.append((sender, recipients,
                          f"From: {sender}\r\nTo: {', '.join(recipients)}\r\nSubject: {subject}\r\n"
                          f"Date: {email.utils.formatdate()}\r\n"
                          f"Message-ID: <{re.sub('[^a-z0-9]+', '.', subject)}@example.com>\r\n\r\n"
                          + body(subject)))
        ids = self._run(SEND, node, json.dumps(texts)).split()
        self.acknowledged.update((user, subject) for subject in mails for user in mails[subject].split())
        return ids

    def read(self, node, users=USERS):
        """How often IMAP shows each (user, subject)."""
        mails = json.loads(self._run(FETCH, node, *users))
        assert [mail for mail in mails if mail[2] != body(mail[1])] == [], "damaged mail"
        return collections.Counter((user, subject) for user, subject, _ in mails)

    def assert_each_mail_is_there_once(self, node):
        found = self.read(node)
        wrong = {"lost": sorted(self.acknowledged - found),
                 "duplicate or in a wrong mailbox": sorted((found - self.acknowledged).elements())}
        print(f"{NAMES[node - 1]}: {sum(self.acknowledged.values())} mails acknowledged, "
              f"{sum(found.values())} read by IMAP")
        assert not any(wrong.values()), json.dumps(wrong, indent=1)

    def _run(self, program, node, *arguments):
        return self.lab.client("/usr/bin/python3", "-c", program, f"172.17.18.19{node}", *arguments,
                               timeout=RECOVERY_S * self.lab.PATIENCE).stdout
