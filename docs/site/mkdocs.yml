# SPDX-License-Identifier: GPL-2.0-or-later
# For docs/make-site, which prepares the folder "pages". Each page and man page must be in "nav".
site_name: zcsmgr
docs_dir: pages
use_directory_urls: false
theme:
  name: readthedocs
  custom_dir: theme
  highlightjs: false  # would be loaded from the network
  navigation_depth: 2
extra_css: [extra.css]
plugins:
  - search:
      separator: '[\s\-/,()]+'
      min_search_length: 2
markdown_extensions:
  - sane_lists
  - toc: {permalink: "#"}
nav:
  - Overview: README.md
  - Install:
      - docs/tutorial.md
      - docs/requirements.md
      - docs/setup.md
      - docs/manual-setup.md
      - docs/virtual-machines.md
      - docs/from-pacemaker.md
      - docs/examples.md
  - Operate:
      - docs/troubleshooting.md
      - docs/operating.md
      - docs/zimbra.md
      - docs/backup.md
      - docs/monitoring.md
      - docs/changes.md
      - docs/upgrading.md
  - Understand:
      - docs/fencing.md
      - docs/promises.md
      - docs/measurements.md
      - SECURITY.md
  - Reference:
      - docs/man/zcsmgr.8.md
      - docs/man/zcsmgr.conf.5.md
      - docs/man/zcsmgrd.8.md
      - docs/man/zcsmgr-web.8.md
      - docs/json.md
  - Develop:
      - CONTRIBUTING.md
      - Design:
          - docs/dev/design.md
          - docs/dev/fencing-rules.md
          - docs/dev/rollback-rules.md
          - docs/dev/overwrites.md
          - docs/dev/exceptions.md
          - docs/dev/check-errors.md
          - docs/dev/zimbra-start.md
          - docs/dev/deadlines.md
          - docs/dev/extending.md
      - Testing:
          - docs/dev/scenarios.md
          - docs/dev/simulator-tests.md
          - docs/dev/acceptance.md
          - docs/dev/benchmarks.md
