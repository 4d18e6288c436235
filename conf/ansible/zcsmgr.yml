# SPDX-License-Identifier: GPL-2.0-or-later
# Installs zcsmgr on the two hosts of the group "zcsmgr", and runs `zcsmgr setup` on the first.
# inventory.yml has the variables, and "Ansible" in setup.md of the manual the steps.
- name: Install zcsmgr
  hosts: zcsmgr
  any_errors_fatal: true
  vars:
    package_copy: "/root/{{ zcsmgr_package | basename }}"
    has_apt: "{{ ansible_facts.pkg_mgr == 'apt' }}"
  tasks:
    - name: Check the inventory
      ansible.builtin.assert:
        that: groups.zcsmgr | length == 2
        fail_msg: The group zcsmgr must have exactly two hosts.
        quiet: true

    # Without this option, drbd-utils would pull in a mail server, which takes port 25 from Zimbra.
    - name: Install the fence agents and tools with apt
      ansible.builtin.apt:
        name: "{{ zcsmgr_other_packages }}"
        install_recommends: false
        cache_valid_time: 3600
      when: has_apt

    - name: Install the fence agents and tools with dnf
      ansible.builtin.dnf:
        name: "{{ zcsmgr_other_packages }}"
      when: not has_apt

    - name: List the installed packages
      ansible.builtin.package_facts:

    # An installed zcsmgr is left alone, because an upgrade must go one node at a time.
    - name: Install zcsmgr
      when: "'zcsmgr' not in ansible_facts.packages and not ansible_check_mode"
      block:
        - name: Copy the package
          ansible.builtin.copy:
            src: "{{ zcsmgr_package }}"
            dest: "{{ package_copy }}"
            mode: "0644"

        - name: Install the package with apt
          ansible.builtin.apt:
            deb: "{{ package_copy }}"
            install_recommends: false
          when: has_apt

        - name: Install the package with dnf
          ansible.builtin.dnf:
            name: "{{ package_copy }}"
            disable_gpg_check: true  # packaging/build does not sign
          when: not has_apt

- name: Set up the pair
  hosts: zcsmgr[0]
  gather_facts: false
  vars:
    peer: "{{ zcsmgr_peer_login | default(groups.zcsmgr[1]) }}"
    passwords: /run/zcsmgr-ansible  # in memory, and only while setup runs
    nodes_with_password: >-
      {{ groups.zcsmgr | map('extract', hostvars) | selectattr('zcsmgr_fence_password', 'defined')
         | map(attribute='inventory_hostname') | list }}
    password_options: >-
      {{ nodes_with_password | map('regex_replace', '^(.+)$', '--password-file=\1=' ~ passwords ~ '/\1') | list }}
    answer: "{{ setup.stdout | from_json }}"
  tasks:
    - name: Run setup with the passwords in files
      when: not ansible_check_mode
      block:
        - name: Make a directory for the passwords
          ansible.builtin.file:
            path: "{{ passwords }}"
            state: directory
            mode: "0700"
          changed_when: false

        - name: Write the passwords
          ansible.builtin.copy:
            content: "{{ hostvars[item].zcsmgr_fence_password | string }}"
            dest: "{{ passwords }}/{{ item }}"
            mode: "0600"
          loop: "{{ nodes_with_password }}"
          no_log: true
          changed_when: false

        - name: Run zcsmgr setup
          ansible.builtin.command:
            argv: "{{ ['zcsmgr', 'setup', peer, '--yes', '--json'] + zcsmgr_options + password_options }}"
          register: setup
          failed_when: setup.stdout == ''  # The next task reports every other failure, in setup's words.
          changed_when: setup.stdout != '' and (setup.stdout | from_json).code != 'DONE_ALREADY'

        - name: Report the result
          ansible.builtin.assert:
            that: setup.rc == 0
            success_msg: "{{ answer.text }}"
            fail_msg: "{{ [answer.text] + answer.obstacles | default([]) | map('to_json') | list }}"
      always:
        - name: Remove the passwords
          ansible.builtin.file:
            path: "{{ passwords }}"
            state: absent
          changed_when: false
