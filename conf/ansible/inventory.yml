# SPDX-License-Identifier: GPL-2.0-or-later
# An example inventory for zcsmgr.yml. Each host has its short host name. Setup runs on the first host.
zcsmgr:
  hosts:
    astapor:
      zcsmgr_fence_password: "{{ vault_bmc_astapor }}"
    braavos:
      zcsmgr_fence_password: "{{ vault_bmc_braavos }}"
  vars:
    # The tasks need root. For another user, add "ansible_become: true".
    ansible_user: root

    # The .deb or .rpm from packaging/build, on the machine that runs Ansible.
    zcsmgr_package: build-package/zcsmgr_0.7.0_amd64.deb

    # These are Ubuntu's names. requirements.md has those of the other distributions.
    zcsmgr_other_packages: [corosync-qdevice, fence-agents-base, ipmitool, python3, openssh-client, iproute2,
                            kmod, curl, rsync, lvm2, systemd-container]

    # If root may not log in from the first node to the second:
    # zcsmgr_peer_login: admin@braavos

    # The options of `zcsmgr setup`, without --installer and --password-file.
    zcsmgr_options:
      - --name=zcs-ha.got.com
      - --address=172.17.18.190/24
      - --volume-group=vg0
      - --size=500G
      - --qdevice=172.17.18.9
      - --fence=astapor=fence_ipmilan,ip=192.168.20.1,username=zcsmgr,lanplus=1
      - --fence=braavos=fence_ipmilan,ip=192.168.20.2,username=zcsmgr,lanplus=1
