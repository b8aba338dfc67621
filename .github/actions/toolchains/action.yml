# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
name: toolchains
description: Installs micromamba, and the versions of GCC, Maven, Python, Go, Node.js and Rust that .ci/provision.sh requires.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476  # v3.0.0
      with:
        micromamba-binary-path: /usr/local/bin/micromamba
    - run: .ci/toolchains.sh /opt/toolchains && echo /opt/toolchains/bin >>"$GITHUB_PATH"
      shell: bash
    # The builds of setup-python need a newer glibc than the jobs' Debian 12 has. The Python SDK's tests use 3.14.
    - run: |
        for version in 3.14 3.15; do
          micromamba create -qy -p "/opt/python-$version" --override-channels -c conda-forge "python=$version"
          ln -sf "/opt/python-$version/bin/python$version" /opt/toolchains/bin
        done
        ln -sf python3.15 /opt/toolchains/bin/python3
      shell: bash
    - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e  # v7.0.0
      with:
        go-version: "1.27"
        cache: false
    - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
      with:
        node-version: 26
        package-manager-cache: false
    # Only cargo is needed, and it compiles nothing.
    - run: |
        micromamba create -qy -p /opt/rust --override-channels -c conda-forge rust=1.100
        ln -sf /opt/rust/bin/cargo /opt/rust/bin/rustc /opt/toolchains/bin
      shell: bash
