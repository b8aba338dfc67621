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
    # The last version is the default. The Python SDK's tests use the first.
    - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97  # v7.0.0
      with:
        python-version: |
          3.14
          3.15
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
