# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
name: test
on:
  push:
    branches: ["**"]
  # A tag is tested by release.yml, which calls this workflow.
  workflow_call:
  pull_request:
  schedule:
    - cron: "47 1 * * *"
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(github.event_name == 'schedule' && '["repeats"]' || '["modules", "programs", "daemon", "second-jdk"]') }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961  # v5.7.0
        with:
          distribution: temurin
          java-version: |
            25
            17
      # For the linters that the distribution lacks.
      - if: matrix.part == 'daemon'
        uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476  # v3.0.0
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - uses: ./.github/actions/downloads
        with:
          name: ${{ matrix.part }}
      - run: JAVA25_HOME=$JAVA_HOME_25_X64 make test PART=${{ matrix.part }}
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: reports-${{ matrix.part }}
          path: |
            */target/*-reports
            target/*.log
          if-no-files-found: ignore
          overwrite: true
          retention-days: 14
  sdk:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        sdk: [go, python, java, dotnet, typescript, terraform]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1  # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961  # v5.7.0
        with:
          distribution: temurin
          java-version: 17
      # The oldest versions that the SDKs support.
      - if: matrix.sdk == 'go' || matrix.sdk == 'terraform'
        uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e  # v7.0.0
        with:
          go-version: "1.25"
          cache: false
      - if: matrix.sdk == 'python'
        uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97  # v7.0.0
        with:
          python-version: "3.10"
      - if: matrix.sdk == 'typescript'
        uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020  # v7.0.0
        with:
          node-version: 20
          package-manager-cache: false
      - if: matrix.sdk == 'dotnet'
        uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68  # v6.0.0
        with:
          dotnet-version: 10.0.x
      - if: matrix.sdk == 'terraform'
        uses: opentofu/setup-opentofu@a1320f892987e89d278cc92dc5adc984fb93aca4  # v2.0.2
        with:
          tofu_wrapper: false
      - uses: ./.github/actions/downloads
        with:
          name: sdk-${{ matrix.sdk }}
      - run: make sdk-test SDKS=${{ matrix.sdk }}
        env:
          # Staticcheck needs a newer Go than the SDK does.
          GOTOOLCHAIN: auto
      - if: always()
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f  # v7.0.0
        with:
          name: reports-sdk-${{ matrix.sdk }}
          path: |
            sdk/java/*/target/*-reports
            target/*.log
          if-no-files-found: ignore
          overwrite: true
          retention-days: 14
