# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
OUT := $(abspath ../../target/sdk/go)
VERSION := v1.2.0
STATICCHECK := $(OUT)/bin/staticcheck
SERVICE := ../conformance/service.py --
RUNNER := $(OUT)/tests conformance
BENCH_SECONDS ?= 3
BENCH_MIB ?= 1024

.PHONY: tools lint test test-with-service package install-test bench

tools: $(STATICCHECK)
	go -C tinkkms mod download

$(STATICCHECK):
	GOBIN=$(@D) go install honnef.co/go/tools/cmd/staticcheck@v0.8.2

lint: $(STATICCHECK)
	! gofmt -l . | grep .
	go vet ./... && $(STATICCHECK) -checks all ./...
	cd tinkkms && go vet ./... && $(STATICCHECK) -checks all ./...
	shellcheck scripts/*.sh

test:
	go test -race -c -o $(OUT)/tests ./ferrohsm
	../conformance/operations.py .
	../conformance/run.py -- $(RUNNER)
	../conformance/run.py --without-breaker -- $(RUNNER)
	$(SERVICE) $(MAKE) --no-print-directory test-with-service

test-with-service:
	../conformance/run.py --real -- $(RUNNER)
	cd ferrohsm && ../scripts/summary.sh Go $(OUT)/tests -test.v -test.parallel 4
	scripts/summary.sh Tink go -C tinkkms test -v -count 1 ./...

package:
	scripts/package.sh $(OUT)/proxy $(VERSION)

install-test: package
	$(SERVICE) scripts/install-test.sh $(OUT) $(VERSION)

bench:
	@go build -o $(OUT)/bench ./internal/bench
	@$(SERVICE) $(OUT)/bench -seconds $(BENCH_SECONDS) -mib $(BENCH_MIB)
