# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The SDKs and the Terraform provider. sdk/README.md describes the targets that each of them has.

SDK_NAMES := $(patsubst sdk/%/Makefile,%,$(wildcard sdk/*/Makefile))

# The tests end before Java's optimising compiler pays off in the service.
sdk-test-installed: export FERROHSM_JAVA_OPTIONS := -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:+UseTransparentHugePages \
	-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:ArchiveRelocationMode=0

.PHONY: sdk-test
sdk-test: dist  ## installs what the SDKs need, then lints, tests, packages and installs each, or those in SDKS
	@sdk/conformance/service.py -- sdk/each.sh tools lint test install-test

# The last step of `make test-rest`, which has built dist/ and runs the linters. The provider's tests with OpenTofu take minutes.
.PHONY: sdk-test-installed
sdk-test-installed:
	@SDKS='$(filter-out terraform,$(SDK_NAMES))' sdk/conformance/service.py -- sdk/each.sh --installed --together test
	@SDKS=terraform sdk/each.sh --installed test-quick
