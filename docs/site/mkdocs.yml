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
  - Set up:
      - docs/tutorial.md
      - docs/requirements.md
      - docs/setup.md
      - docs/adopt.md
      - docs/virtual-machines.md
      - docs/two-sites.md
      - docs/from-pacemaker.md
      - docs/ansible.md
      - docs/manual-setup.md
  - When something fails:
      - docs/troubleshooting.md
      - docs/restore.md
      - docs/rollback.md
  - Operate:
      - docs/operating.md
      - docs/monitoring.md
      - docs/backup.md
      - docs/zimbra.md
      - docs/changes.md
      - docs/drbd.md
      - docs/upgrading.md
  - Understand:
      - docs/fencing.md
      - docs/durability.md
      - docs/promises.md
      - SECURITY.md
      - docs/tested.md
      - docs/measurements.md
      - docs/acceptance.md
  - Other services and installations:
      - docs/examples.md
      - docs/resources.md
      - docs/advanced.md
  - Reference:
      - docs/man/zcsmgr.8.md
      - docs/man/zcsmgr.conf.5.md
      - docs/man/zcsmgrd.8.md
      - docs/man/zcsmgr-web.8.md
      - docs/json.md
      - docs/scenarios.md
      - docs/glossary.md
  - Develop:
      - CONTRIBUTING.md
      - docs/dev/design.md
      - docs/dev/fencing-rules.md
      - docs/dev/rollback-rules.md
      - docs/dev/zimbra-start.md
      - docs/dev/deadlines.md
      - docs/dev/extending.md
      - docs/dev/simulator-tests.md
