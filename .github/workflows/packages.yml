# SPDX-License-Identifier: GPL-2.0-or-later
# Builds and installs the packages on the distributions for which Zimbra has packages, with the commands of
# docs/requirements.md. A container has no kernel of its own, so no cluster is started.
name: packages

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

jobs:
  package:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: ubuntu-22.04, image: "ubuntu:22.04", format: deb}
          - {name: ubuntu-24.04, image: "ubuntu:24.04", format: deb}
          - {name: rocky-8, image: "rockylinux:8", format: rpm, repositories: ha powertools, drbd: drbd90-utils}
          - {name: rocky-9, image: "rockylinux:9", format: rpm, repositories: highavailability crb, drbd: drbd9x-utils}
    container: ${{ matrix.image }}
    env:
      DEBIAN_FRONTEND: noninteractive
    defaults:
      run:
        shell: bash
    steps:
      # Ubuntu's images have the repository "universe" enabled.
      - name: Prepare Ubuntu
        if: matrix.format == 'deb'
        run: apt-get update && apt-get install --yes --no-install-recommends git ca-certificates
      - name: Prepare Enterprise Linux
        if: matrix.format == 'rpm'
        run: |
          dnf install --assumeyes git-core dnf-plugins-core elrepo-release
          dnf config-manager --set-enabled ${{ matrix.repositories }}
      - uses: actions/checkout@v4
        with:
          persist-credentials: false

      - run: packaging/build

      - name: Install on Ubuntu
        if: matrix.format == 'deb'
        run: >
          apt-get install --yes --no-install-recommends ./build-package/zcsmgr{,-web}_*.deb corosync-qdevice
          fence-agents-base ipmitool python3 openssh-client openssh-server iproute2 kmod curl rsync lvm2
          systemd-container
      - name: Install on Enterprise Linux
        if: matrix.format == 'rpm'
        run: >
          dnf install --assumeyes ${{ matrix.drbd }} ./build-package/zcsmgr{,-web}-[0-9]*.rpm corosync-qdevice
          fence-agents-all python3 python3-dnf-plugin-versionlock openssh-clients e2fsprogs rsync lvm2
          systemd-container

      - name: Run the installed programs
        run: |
          zcsmgrd --version
          zcsmgr-web --version
          zcsmgr simulate tests/lab/demo.scn --config conf/zcsmgr.conf
          zcsmgr setup braavos --undo | grep 'Nothing to undo'

      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.name }}
          path: build-package/*.${{ matrix.format }}
