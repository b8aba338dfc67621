#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs the benchmark of each SDK whose toolchain is installed, and prints the tables of docs/reference/benchmarks.md.
set -eu
cd "$(dirname "$0")/.."
sdk/conformance/service.py -- sdk/each.sh --installed bench >target/sdk-benchmark.txt
sed -i 's/\x1b\[0m//g' target/sdk-benchmark.txt
printf '| SDK | threads | signatures/s | plain client | ratio |\n|---|--:|--:|--:|--:|\n'
awk -F '|' '/^\|/ && NF == 7' target/sdk-benchmark.txt
printf '\n| SDK | stream | peak memory, MiB |\n|---|---|--:|\n'
awk -F '|' '/^\|/ && NF == 5' target/sdk-benchmark.txt
