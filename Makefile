# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# `make help` lists the everyday targets. Maven knows how to build; this file knows when, installs what the machine lacks, and lays
# the product out. The long checks and benchmarks are the rows of interop-tests/checks.mk. See CONTRIBUTING.md.

PREFIX ?= /usr/local
DESTDIR ?=
PART := rest
# With it, Maven also builds the C code, and no test is skipped for a missing program: see the profile java-only in pom.xml.
export FERROHSM_FULL_BUILD := true

# If there is none, .ci/provision.sh says so, and how to install one.
JDK = $(shell scripts/build-java.sh 2>/dev/null)
# In the C locale Java can name no file beyond ASCII.
WITH_JDK = LC_ALL=C.UTF-8 JAVA_HOME="$(JDK)"
MVN = $(WITH_JDK) mvn -q -B -ntp

PRODUCT := hsm-values pkcs11-wire hsm-client token-store hsm-crypto hsm-audit hsm-sandbox hsm-core hsm-local ferrohsm-embedded jca-provider ferrohsm-test pkcs11-bridge pkcs11-helper admin-cli rest-sidecar
# Folders too, so that a deleted file is noticed.
SOURCES := $(shell find pom.xml .mvn pkcs11-native $(PRODUCT) \( -name target -o -path '*/src/test' \) -prune \
	-o \( -type f -o -type d -path '*/src/*' \) ! -name .jqwik-database -print)
BUILT := target/built
OWN_VERSION = $(shell sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
OTHER_VERSIONS = $(filter-out %-$(OWN_VERSION).jar,$(wildcard ferrohsm-embedded/target/classes/META-INF/ferrohsm/hsm-core-*.jar))
MAVEN_OUTPUT := $(patsubst %/pom.xml,%/target,$(wildcard */pom.xml))
OWN_REPOSITORY = file://$$(pwd | sed 's/%/%25/g; s/ /%20/g')/target/repository

.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

.PHONY: help
help:  ## lists the everyday targets
	@sed -n 's/^\([a-z0-9-]*\):.*  ## /  make \1\t/p' $(MAKEFILE_LIST) | expand -t 22

.PHONY: deps
deps:  ## installs the packages that the build and all tests need, or lists the missing ones
	@.ci/provision.sh build test

# Somebody who only installs or tries the product needs no web server and no browser.
.PHONY: build-deps
build-deps:
	@.ci/provision.sh build

.PHONY: vault-programs
vault-programs:
	@interop-tests/service/programs.sh target/service/programs

.PHONY: build
build: $(BUILT)  ## compiles and packages what changed
	@echo "Building the network client, the drop-in for SoftHSM2 and the post-quantum engine"
	@$(WITH_JDK) make -s -j "$$(nproc)" -C pkcs11-native all

# Maven keeps the jars of other versions, which would then be packaged too.
$(BUILT): $(SOURCES) | build-deps
	@rm -rf target/java $(if $(OTHER_VERSIONS),$(MAVEN_OUTPUT))
	@$(WITH_JDK) scripts/build.sh $(PRODUCT)
	@touch $@

.PHONY: dist
dist: build  ## builds a relocatable tree in dist/
	@$(WITH_JDK) scripts/dist.sh "$(CURDIR)/dist"

.PHONY: install
install: dist  ## copies dist/ to PREFIX (default /usr/local; DESTDIR is honoured)
	@$(WITH_JDK) scripts/install.sh "$(CURDIR)/dist" "$(PREFIX)" "$(DESTDIR)"

.PHONY: uninstall
uninstall:  ## removes what `make install` put into PREFIX; tokens and their keys stay
	@scripts/uninstall.sh "$(PREFIX)" "$(DESTDIR)"

.PHONY: deb
deb: dist  ## makes Debian packages in target/deb: apt install ./target/deb/*.deb
	@.ci/provision.sh deb
	@scripts/deb.sh "$(CURDIR)/dist" "$(CURDIR)/target/deb"

.PHONY: image
image: deb  ## makes a container image in target/image/ferrohsm.tar, for `podman load` and `docker load`
	@.ci/provision.sh image
	@scripts/image.sh "$(CURDIR)/target/deb" "$(CURDIR)/target/image/ferrohsm.tar"

.PHONY: client-image
client-image: deb  ## makes the network client's image, with nginx and without Java, in target/image/ferrohsm-client.tar
	@.ci/provision.sh image
	@scripts/client-image.sh "$(CURDIR)/target/deb" "$(CURDIR)/target/image/ferrohsm-client.tar"

.PHONY: cross-packages windows-packages
cross-packages: dist  ## makes the archives, RPMs and installers for Linux, Windows and macOS in target/cross/packages
	@.ci/provision.sh cross
	@scripts/cross/build.sh dist

windows-packages: dist
	@.ci/provision.sh cross
	@scripts/cross/build.sh dist zip msi

# A release starts afresh, because make, Maven and dist.sh keep the results of deleted files and of other flags, and Debian updates its
# packages for Arm. What stays in target/cross is named after its version, or after its sources.
.PHONY: release
release:  ## makes target/release afresh: all packages, SBOMs, checksums; SIGNING_KEY, a key in a token, signs them
	@.ci/provision.sh cross release
	@rm -rf dist $(BUILT) $(MAVEN_OUTPUT) target/cross/native target/cross/tools/debian-arm64
	@$(MAKE) --no-print-directory deb cross-packages
	@scripts/release.sh "$(CURDIR)/dist" "$(CURDIR)/target/release"

# What runs afterwards is somebody's project, which has nothing but that repository.
.PHONY: publish
publish: dist  ## checks the jars by Maven Central's rules, puts them into REPOSITORY (a URL; target/repository), and uses them
	@export JAVA_HOME="$(JDK)" LC_ALL=C.UTF-8 url="$(REPOSITORY)"; \
		[ -n "$$url" ] || url="$(OWN_REPOSITORY)"; \
		scripts/publish.sh "$$url" && interop-tests/consumer/run.sh "$$url"

LOOP = cd scripts && $(WITH_JDK) PRODUCT="$(PRODUCT)" python3 -B -m loop

.PHONY: one
one: | deps  ## compiles what your edits affect, and runs TEST: a class, CLASS#METHOD, or a C test
	@$(LOOP) one

.PHONY: check
check: | deps  ## runs the tests that cover what differs from main (or BASE), in whichever module they are
	@$(LOOP) check

.PHONY: coverage
coverage: | deps  ## shows by package which Java code the tests execute, or only TEST, in all their processes
	@$(LOOP) coverage

.PHONY: test
test:  ## runs each module's quick tests, the C tests and real programs
	@.ci/provision.sh build quick-test
	@$(WITH_JDK) scripts/test.sh quick

# COMPILED says that no source has changed since `make test`.
.PHONY: test-rest
test-rest: | deps  ## runs all tests and checks that `make test` leaves out; PART selects some (CONTRIBUTING.md)
	@$(WITH_JDK) scripts/test.sh $(PART) $(if $(COMPILED),-Pcompiled)

# The first line names what the machine lacks at once, and not only after the quick tests.
.PHONY: test-all
test-all: | deps  ## runs `make test`, and then `make test-rest`
	@$(MAKE) --no-print-directory test
	@$(MAKE) --no-print-directory test-rest COMPILED=yes

# The demo has a tree of its own, without the parts that take long to build and that it does not use.
.PHONY: demo
demo:  ## shows one key in C, Java and the command, a signature that waits for two people, and a tampered log
	@.ci/provision.sh build demo
	@$(MAKE) -s $(BUILT)
	@scripts/dist.sh --bare "$(CURDIR)/target/demo"
	@$(WITH_JDK) interop-tests/demo/demo.sh target/demo

.PHONY: story
story: dist  ## a release that two of three people approve, and an auditor's proof of it
	@.ci/provision.sh story
	@$(WITH_JDK) interop-tests/story/story.sh

.PHONY: lint
lint:  ## runs each language's linter and type checker on the files that are not exempt, or on FILES
	@.ci/provision.sh build lint
	@$(WITH_JDK) python3 -B scripts/lint/lint.py $(FILES)

.PHONY: format
format: | build-deps  ## formats the Java sources
	@$(MVN) -pl '!ferrohsm-bom' spotless:apply

.PHONY: clean
clean:  ## removes what was built
	@rm -rf dist target $(MAVEN_OUTPUT)

include sdk/sdk.mk
include interop-tests/checks.mk

ROWS := $(sort $(basename $(filter %.about,$(.VARIABLES))))
LONG_CHECKS := $(filter-out bench-%,$(ROWS))
quoted = '$(subst ','\'',$1)'

.PHONY: bench
bench: $(or $(filter bench-$(WHAT),$(ROWS)),bench-core)  ## measures the library, the provider and the core, or runs the benchmark WHAT

.PHONY: checks
checks:  ## lists the long checks, which `make NAME` runs, and the benchmarks
	@printf '  make %-22s %s\n' $(foreach row,$(LONG_CHECKS),$(row) $(call quoted,$($(row).about))) \
		$(foreach row,$(filter bench-%,$(ROWS)),'bench WHAT=$(row:bench-%=%)' $(call quoted,$($(row).about)))
	@printf '\nThe nightly workflow has a job for each check, except:\n'
	@printf '  %-27s %s\n' $(foreach row,$(LONG_CHECKS),$(if $($(row).manual),$(row) $(call quoted,$($(row).manual))))

# The jobs of .github/workflows/nightly.yml, in JSON.
.PHONY: nightly-matrix
nightly-matrix:
	@echo '[$(foreach row,$(LONG_CHECKS),$(if $($(row).manual),,{"name": "$(row)", "runner": "$($(row).runner)"}))]' | sed 's/} *{/}, {/g'

.PHONY: $(ROWS)
$(foreach row,$(ROWS),$(eval $(row): $(if $(filter undefined,$(origin $(row).needs)),dist,$($(row).needs))))
$(ROWS):
	@$(if $($@.packages),.ci/provision.sh $($@.packages))
	@$($@.run)
