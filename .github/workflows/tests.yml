# SPDX-License-Identifier: GPL-2.0-or-later
name: tests

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 330
    # The lab needs Debian 12, namespaces, cgroups, FUSE, loop devices, and a /tmp that is no overlay.
    container:
      image: debian:12
      options: --privileged --init --cgroupns host --volume /dev:/dev --volume /tmp
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends git ca-certificates bzip2 python3
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the upgrade tests build earlier releases
          persist-credentials: false

      - if: github.event_name != 'schedule'
        run: tests/run --regular --no-skips

      # Without the previous night's record, each night would run the same tests.
      - if: github.event_name == 'schedule'
        id: record
        uses: actions/cache/restore@v4
        with:
          path: tests/runner/last-passed
          key: passes-${{ hashFiles('tests/runner/last-passed') }}-${{ github.run_id }}
          restore-keys: passes-${{ hashFiles('tests/runner/last-passed') }}-
      - if: github.event_name == 'schedule'
        uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - if: github.event_name == 'schedule'
        run: tests/run --due 300
      - if: always() && github.event_name == 'schedule'
        uses: actions/cache/save@v4
        with:
          path: tests/runner/last-passed
          key: ${{ steps.record.outputs.cache-primary-key }}
      - if: always() && github.event_name == 'schedule'
        uses: actions/upload-artifact@v4
        with:
          name: last-passed
          path: tests/runner/last-passed
