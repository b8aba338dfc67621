#!/bin/sh
# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The translation of handles and lengths on Linux, with the types of Windows: its tests under ASan and UBSan, and its fuzzers for FUZZ_SECONDS each.
make -s -C pkcs11-native test-32 target/clang32/fuzz_reply target/clang32/fuzz_handles
scripts/fuzz.sh "${FUZZ_SECONDS:-30}" reply32 handles32
