# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
OUT := $(abspath ../../target/sdk/python)
BIN := $(OUT)/bin
TOOLS := $(OUT)/requirements-dev.txt
# Tink has no build for Python 3.15.
PYTHON := python$(shell cat .python-version)
CONFORMANCE := ../conformance
SERVICE := $(CONFORMANCE)/service.py --
# Each case makes a client, which would parse all of the system's CA certificates again. No case uses them.
RUNNER := env SSL_CERT_FILE=/dev/null $(BIN)/python tests/runner.py
export PYTHONPATH := $(CURDIR)/src
export PYTHONPYCACHEPREFIX := $(OUT)/pycache
export PIP_DISABLE_PIP_VERSION_CHECK := 1

.PHONY: tools lint test test-with-service package install-test bench

tools: $(TOOLS)

$(TOOLS): requirements-dev.txt .python-version
	@$(PYTHON) -m venv --clear $(OUT)
	@$(BIN)/pip install --quiet --no-compile -r $<
	@cp $< $@

lint: $(TOOLS)
	@$(BIN)/ruff check --quiet --no-cache .
	@$(BIN)/mypy --cache-dir $(OUT)/mypy-cache src benchmark.py

test: $(TOOLS)
	@$(CONFORMANCE)/operations.py .
	@$(CONFORMANCE)/run.py -- $(RUNNER)
	@$(CONFORMANCE)/run.py -- $(RUNNER) --async
	@$(CONFORMANCE)/run.py --without-breaker -- $(RUNNER)
	@$(SERVICE) $(MAKE) --no-print-directory test-with-service

test-with-service:
	@$(CONFORMANCE)/run.py --real -- $(RUNNER)
	@$(BIN)/pytest -q -p no:cacheprovider

package: $(TOOLS)
	@rm -rf $(OUT)/package
	@$(BIN)/python -m build --quiet --no-isolation --outdir $(OUT)/package

install-test: package
	@$(SERVICE) tests/install.sh $(BIN)/python $(OUT)/package

bench: $(TOOLS)
	@$(SERVICE) sh -c '$(BIN)/python benchmark.py sign && $(BIN)/python benchmark.py stream'
