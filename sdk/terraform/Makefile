# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
OUT := $(abspath ../../target/sdk/terraform)
VERSION := 1.2.0
PLATFORMS ?= $(shell go env GOOS)_$(shell go env GOARCH)
PLUGINS ?= $(HOME)/.terraform.d/plugins
TOFU ?= $(or $(shell command -v tofu),$(OUT)/tofu/bin/tofu)
TERRAFORM ?= $(shell command -v terraform)
STATICCHECK := $(abspath ../../target/sdk/go/bin/staticcheck)
SERVICE := ../conformance/service.py --
SUMMARY := ../go/scripts/summary.sh
export CHECKPOINT_DISABLE := 1
# As in the build, so that the dependencies are compiled once.
export CGO_ENABLED := 0

.PHONY: tools lint test-quick test test-with-service install package install-test bench

tools: $(STATICCHECK) $(TOFU)
	go mod download

$(STATICCHECK):
	$(MAKE) -C ../go $@

$(OUT)/tofu/bin/tofu:
	@command -v micromamba >/dev/null || { echo "Install OpenTofu, or micromamba to have it installed." >&2; false; }
	micromamba create -q -y -p $(OUT)/tofu -c conda-forge opentofu

lint: $(STATICCHECK)
	! gofmt -l . | grep .
	go vet ./... && $(STATICCHECK) -checks all ./...
	shellcheck scripts/*.sh

test-quick:
	$(SUMMARY) Provider go test -v ./internal/...

test: test-quick $(TOFU)
	scripts/build.sh unpacked $(OUT)/plugins $(VERSION) $(PLATFORMS)
	$(SERVICE) $(MAKE) --no-print-directory test-with-service

ACCEPTANCE = FERROHSM_TEST_PLUGINS=$(OUT)/plugins FERROHSM_TEST_PROGRAM=$(2) $(SUMMARY) $(1) go test -v -count 1 -parallel 3 -timeout 30m ./acceptance
test-with-service:
	$(call ACCEPTANCE,OpenTofu,$(TOFU))
	$(if $(TERRAFORM),$(call ACCEPTANCE,Terraform,$(TERRAFORM)),@echo "Terraform is not installed, so only OpenTofu was tested.")

install:
	scripts/build.sh unpacked $(PLUGINS) $(VERSION) $(PLATFORMS)

package:
	scripts/build.sh packed $(OUT)/package $(VERSION) $(PLATFORMS)

install-test: package $(TOFU)
	FERROHSM_TEST_PLUGINS=$(OUT)/package FERROHSM_TEST_PROGRAM=$(TOFU) \
		$(SERVICE) $(SUMMARY) Package go test -v -count 1 -run Readme ./acceptance

# The provider's speed is that of the Go SDK.
bench:
	@:
