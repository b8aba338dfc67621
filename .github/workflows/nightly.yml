# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # The jobs are the rows of interop-tests/checks.mk.
  table:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      checks: ${{ steps.read.outputs.checks }}
    steps:
      - uses: actions/checkout@v4
      - id: read
        run: echo "checks=$(make -s nightly-matrix)" >>"$GITHUB_OUTPUT"
        env:
          CGROUP_V1_RUNNER: ${{ vars.CGROUP_V1_RUNNER }}
  check:
    needs: table
    name: ${{ matrix.name }}
    runs-on: ${{ matrix.runner || 'ubuntu-24.04' }}
    # Several checks need root, namespaces of their own and Debian 12's packages.
    container:
      image: buildpack-deps:bookworm
      options: --privileged --init --shm-size=1g
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.table.outputs.checks) }}
    steps:
      # The chart is upgraded from an earlier commit's.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: git config --system --add safe.directory '*' && apt-get update && make deps
      - uses: actions/setup-go@v5
        with:
          go-version: stable
          cache: false
      - uses: actions/setup-node@v4
        with:
          node-version: 20
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      # The programs that Debian lacks.
      - if: startsWith(matrix.name, 'service-')
        run: micromamba create -qy -p /opt/programs --override-channels -c conda-forge etcd kubernetes-server vault=2.0
      - run: PATH="$PATH:/opt/programs/bin" make ${{ matrix.name }}
      - if: failure() && matrix.name == 'fuzz'
        uses: actions/upload-artifact@v4
        with:
          name: fuzz
          path: target/fuzz
  # Debian's security updates do not reach the OpenSSL in libferrohsm-tls.
  openssl:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - run: apt-get update && scripts/openssl-current.sh
  # The other packages' OpenSSL is pinned.
  openssl-source:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - run: cargo update --manifest-path scripts/cross/openssl-source/Cargo.toml openssl-src && git diff --exit-code
