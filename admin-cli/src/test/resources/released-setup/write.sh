#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# write.sh DIST RELEASE [OPTION...]: keeps the files that `setup` of an earlier release writes, for ReleasedSetupTest.
# Those of 1.1.0 are with --signs files,git --requesters ann,bob,cy.
set -eu
ferrohsm=$(realpath "$1")/bin/ferrohsm
out=$(realpath "$(dirname "$0")")/$2
shift 2
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT
cd "$work"
export HOME="$work" FERROHSM_CONF=/dev/null PASSPHRASE=correct-horse
for name in ann bob cy; do "$ferrohsm" approver keygen $name.key --passphrase env:PASSPHRASE; done
"$ferrohsm" setup --name acme --url https://hsm.example.org --approvers ann,bob,cy --public-keys . --ci github:acme/app --ci-owner dev "$@"
install -D -m 644 -t "$out" ferrohsm.json policy.json
