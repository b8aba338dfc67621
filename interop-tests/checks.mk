# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The table of long checks and benchmarks. `make NAME` runs a row, and `make checks` lists them. Paths start at the project's root.
#
#   NAME.about     what it does, with its variables and their defaults
#   NAME.needs     the targets to make first; without this line, dist
#   NAME.packages  the sets of .ci/provision.sh to install
#   NAME.run       the command
#   NAME.manual    why the nightly workflow has no job for it
#   NAME.runner    the label of its CI machine, if GitHub's will not do
#
# A row named bench-X is a benchmark: `make bench WHAT=X` runs it, and CI does not.

# MODULES TESTS [OPTION...]
JUNIT = LC_ALL=C.UTF-8 JAVA_HOME=$(JDK) scripts/junit.sh
# Debian's Python has the libraries that provision.sh installs.
PYTHON = PYTHONPATH=interop-tests/service:interop-tests/cluster:interop-tests/network:interop-tests/seals /usr/bin/python3 -B
# What Python takes to run the tests in a folder.
unittests = "$(CURDIR)/interop-tests/run_tests.py" "$(CURDIR)/interop-tests/$1" $(ONLY) $(CHECKS)
WITH_VAULT = PATH="$$PATH:$(CURDIR)/target/service/programs/bin"
service_check = $(WITH_VAULT) interop-tests/service/run.sh $1 $(SECONDS)
WALK = -Dferrohsm.walk.seeds=$(or $(SEEDS),1-10) "-Dferrohsm.walk.round=$(ROUND)"
CRASH = -Dferrohsm.crash.store=$(or $(STORE),sqlite) -Dferrohsm.crash.seed=$(or $(SEED),1)
# Tests have the optimising compiler only for cryptography. A long simulation is faster with it everywhere.
OPTIMISE_ALL = -XX:CompilerDirectivesFile= -XX:+C1ProfileCalls -XX:+C1ProfileBranches -XX:+C1ProfileCheckcasts
# METHOD SECONDS. A test that takes an hour longer than it was given has hung.
simulation = export TEST='LongSimulationTest\#$1' SIMULATE_SECONDS=$2 SILENCE=$$(($2 + 3600)) \
	JVM_OPTIONS="$(if $(REPLAY),,$(OPTIMISE_ALL)) $(JVM_OPTIONS)"; $(LOOP) one

# Keys and their rules

simulate.about = runs the simulator for SECONDS (600) from a random SEED, favouring MOVE if that is given; or tells a REPLAY
simulate.needs = deps
simulate.run = $(call simulation,no_run*,$(or $(SECONDS),600))

simulate-removed.about = removes COUNT (30) checks, drawn by SEED (1) among those that match ONLY, from the product, and counts those that the simulator notices in SECONDS (900)
simulate-removed.needs = deps
simulate-removed.run = $(call simulation,removed*,$(or $(SECONDS),900))
simulate-removed.manual = it measures the simulator, and not the product

walk-keys.about = changes keys at random through every interface, STEPS (400) times for each of SEEDS (1-10), or replays ROUND
walk-keys.needs = deps
walk-keys.run = $(JUNIT) interop-tests 'NamedKeyWalkTest\#$(if $(ROUND),no_recorded,no_random)*' $(WALK) \
	-Dferrohsm.walk.steps=$(or $(STEPS),400)

walk-seals.about = changes seals, backups and copies of the store at random, STEPS (100) times for each of SEEDS (1-10), or replays ROUND
walk-seals.needs = deps
walk-seals.run = $(JUNIT) interop-tests 'SealWalkTest\#*$(if $(ROUND),recorded,random)*' $(WALK) -Dferrohsm.walk.steps=$(or $(STEPS),100)

ten-years.about = lets a server live through ten years, with a visit every DAYS (1), for each of SEEDS (1-3)
ten-years.needs = deps
ten-years.run = $(JUNIT) interop-tests TenYearsTest -Dferrohsm.walk.seeds=$(or $(SEEDS),1-3) -Dferrohsm.years.days=$(or $(DAYS),1)

insiders.about = plays the insiders of the threat model for each of SEEDS (1-10), with STEPS for each if given
insiders.needs = deps
insiders.run = $(JUNIT) interop-tests '*InsiderTest' $(WALK) $(STEPS:%=-Dferrohsm.walk.steps=%)

sequences.about = makes random sequences of calls against the security profiles, RUNS (10) times 40,000
sequences.needs =
sequences.run = for run in $$(seq $(or $(RUNS),10)); do $(JUNIT) hsm-core CallSequencesTest -Dtest.jvm.quick= || exit 1; done

rules.about = searches for calls that reveal a sensitive key, with DEPTH (3) derivations in a row
rules.needs =
rules.run = $(JUNIT) hsm-core KeySearchTest,RemoteSearchTest -Dferrohsm.search.depth=$(or $(DEPTH),3)

race.about = lets 32 threads of 4 processes race for one approval, ROUNDS (1,000) times
race.needs = deps
race.run = $(JUNIT) hsm-core ApprovalRaceTest -Dferrohsm.race.rounds=$(or $(ROUNDS),1000)

nonces.about = has 8 processes protect TEXTS (10,000) messages each with one key, and checks that no nonce repeats
nonces.needs = deps
nonces.run = $(JUNIT) hsm-core NonceStormTest -Dferrohsm.nonces=$(or $(TEXTS),10000)

lifecycle.about = imports and rotates KEYS (1,000) SoftHSM2 keys, killing each command KILLS (3) times
lifecycle.packages = test
lifecycle.run = interop-tests/lifecycle/run.py dist $(or $(KEYS),1000) $(KILLS)

cosigners.about = checks shared keys with a front and three co-signers
cosigners.packages = test cosigners
cosigners.run = $(PYTHON) $(call unittests,cosigners)

# Seals, stores and the log

seals.about = tests seals against emulators of the clouds, Vault, swtpm and SoftHSM2, and rotates root keys
seals.needs = dist vault-programs
seals.packages = seals
seals.run = $(WITH_VAULT) interop-tests/seals/run.sh $(call unittests,seals)

attested.about = tests attested seals with swtpm, a real guardian and a double of AWS KMS; SAMPLES=FOLDER adds genuine documents
attested.packages = attested
attested.run = no_proxy=127.0.0.1,localhost $(PYTHON) $(call unittests,attested) && $(if $(SAMPLES), \
	$(JUNIT) hsm-core GenuineSamplesTest -Dferrohsm.samples=$(abspath $(SAMPLES)), \
	echo "No genuine Nitro document or KMS answer was checked: see docs/testing.md")

crash.about = interrupts writes with kill -9 at POINTS (5,000) random points, and checks that nothing is lost; also with STORE=postgres
crash.needs = deps
crash.run = $(JUNIT) interop-tests 'CrashTest\#kill*' $(CRASH) -Dferrohsm.crash.points=$(or $(POINTS),5000) \
	-Dferrohsm.crash.stores=$(or $(STORES),100)

disk-full.about = fills the disk at every write of each operation on a store; also with STORE=postgres
disk-full.needs = deps
disk-full.run = $(JUNIT) interop-tests 'CrashTest\#a_full*' $(CRASH) -Dferrohsm.crash.writes=500

crash-daemon.about = kills the daemon ROUNDS (200) times while programs make keys
crash-daemon.run = $(JUNIT) interop-tests KilledDaemonIT -Dtest.jvm.args="-Dcrash.rounds=$(or $(ROUNDS),200) -Dhost.seconds=7200"

anchors.about = signs while the server of every anchor stalls, and checks the evidence afterwards
anchors.run = scripts/stalled-anchors.py dist

s3.about = installs VersityGW with Go, a real S3 server with object lock, and tries the anchor and the place for backups against it
s3.needs =
s3.packages = lint-go
s3.run = GOBIN="$(CURDIR)/target/tools" go install github.com/versity/versitygw/cmd/versitygw@v1.8.0 \
	&& $(JUNIT) hsm-core ObjectStoreServerTest,BucketServerTest

compliance-example.about = writes target/evidence.zip, from a store with a year of mixed use
compliance-example.needs =
compliance-example.run = mkdir -p target && $(JUNIT) interop-tests YearOfEvidenceTest -Dferrohsm.evidence=$(CURDIR)/target/evidence.zip

# Load and size

growth.about = compares costs with 1,000 and 1,000,000 audit records, and with 1 and 5,000 tokens; prunes the log
growth.needs = deps
growth.run = $(JUNIT) hsm-core GrowthTest -Dferrohsm.growth.records=1000000 -Dferrohsm.growth.tokens=5000 -Dferrohsm.growth.rounds=30

audit-search.about = checks that a search by key and month in RECORDS (10,000,000) costs at most a hundredth of a full scan
audit-search.needs = deps
audit-search.run = benchmarks/run.sh search

crowd.about = checks that others can still work on a token with 100,000 limited keys and a program that asks 10,000 times
crowd.needs = deps
crowd.run = $(JUNIT) hsm-core CrowdedTokenTest -Dferrohsm.crowd.keys=100000 -Dferrohsm.crowd.calls=10000 -Dferrohsm.crowd.store=sqlite

fairness.about = as root: two users sign while a third overuses their daemon for SECONDS (600)
fairness.run = python3 -B interop-tests/fairness/run.py "$(CURDIR)/dist" $(or $(SECONDS),600) $(LOADS)

soak.about = makes 10,000 TLS handshakes with keys in a token, and signs with one key in 64 threads for a minute
soak.needs = deps
soak.run = $(JUNIT) jca-provider HandshakesTest,ManyThreadsTest -Dtest.jvm.args="-Dsoak.handshakes=10000 -Dsoak.signatures=1500"

interrupts.about = interrupts CALLS (100,000) Java signatures in each mode, and counts sessions, threads and descriptors
interrupts.needs = deps
interrupts.run = $(JUNIT) interop-tests InterruptedCallsTest -Dferrohsm.interrupts=$(or $(CALLS),100000)

large.about = signs and encrypts a file of SIZE (5G) in constant memory, and has OpenSSL verify an approved ML-DSA signature of 4G; needs micromamba
large.packages = story large
large.run = interop-tests/large/run.sh dist $(SIZE) && interop-tests/large/ml-dsa.sh dist target/large/openssl $(SIZE)

# Clusters and networks

cluster.about = checks nodes on PostgreSQL from outside, with random faults for SECONDS (600)
cluster.packages = cluster
cluster.run = (cd interop-tests/cluster/linearizable && go build -buildvcs=false -o "$(CURDIR)/target/cluster/" .) \
	&& $(PYTHON) interop-tests/cluster/run.py $(SECONDS:%=--seconds %) $(OUTAGE:%=--outage %) $(ROUNDS:%=--rounds %) $(ONLY) $(CHECKS)

cluster-webhooks.about = checks that three nodes post each webhook's message once, and lose none when the sender is killed
cluster-webhooks.packages = cluster
cluster-webhooks.run = $(PYTHON) interop-tests/cluster/webhooks.py

network.about = as root: nginx, BIND, step-ca and Java sign over the network while nodes fail, and are upgraded FROM an earlier dist
network.needs = client-image
network.packages = cluster network
network.run = interop-tests/network/programs.sh target/network/programs && $(PYTHON) $(call unittests,network)

network-client.about = runs the C and Java network clients through every failure of two nodes, C under SANITIZER (asan or tsan) if given
network-client.needs = dist deps
network-client.run = $(JUNIT) interop-tests NetworkClientIT,FailoverIT -Dnetwork.all=true -Dnetwork.sanitizer=$(SANITIZER)

chart-test.about = as root: installs the Helm chart in a real Kubernetes, and breaks its pods
chart-test.needs = image client-image
chart-test.run = interop-tests/chart/sdk-image.sh target/image/chart-sdk.tar && interop-tests/chart/run.sh $(call unittests,chart)
chart-test.manual = $(if $(CGROUP_V1_RUNNER),,GitHub's machines lack cgroup v1; the repository variable CGROUP_V1_RUNNER can name another)
chart-test.runner = $(CGROUP_V1_RUNNER)

terraform-test.about = plans the modules in deploy/terraform (or CLOUDS) with mocked providers, and renders the chart with their values
terraform-test.needs =
terraform-test.run = deploy/terraform/test.sh $(or $(TOOLS),target/tools/terraform) $(CLOUDS)

# The HTTP service

service.about = runs all checks of the HTTP service, and its benchmark
service.needs = $(filter service-%,$(ROWS)) bench-service
service.manual = each of its parts has a job

service-clients.about = uses the service with curl, OpenSSL, Spring Vault, hvac, node-vault, PyJWT, SOPS, cosign and Vault; needs npm
service-clients.needs = dist vault-programs
service-clients.packages = service
service-clients.run = $(call service_check,clients)

service-vault.about = sends the same calls to a real Vault and to the service, and compares the differences with the manual's
service-vault.needs = dist vault-programs
service-vault.packages = service
service-vault.run = $(call service_check,vault)

service-browser.about = uses every page in Chromium, by keyboard and with passkeys, with KEYS (10,000) and REQUESTS (1,000)
service-browser.packages = service
service-browser.run = $(call service_check,browser)

service-roles.about = sets a token up as `ferrohsm setup` does, and uses its pages in Chromium as each role, with a CI job's sets of files
service-roles.packages = service
service-roles.run = $(call service_check,roles)

service-invitation.about = invites approvers at a terminal, and joins and signs in with Chromium's virtual passkeys
service-invitation.packages = service
service-invitation.run = $(call service_check,invitation)

everyday.about = as root: follows production.md and everyday.md on a server with real systemd, with Chromium, and again on its replacement
everyday.packages = test service systemd
everyday.run = interop-tests/service/run.sh && unshare --net --mount interop-tests/service/run.sh everyday

service-openapi.about = checks the API against openapi.yaml, with Schemathesis
service-openapi.packages = service
service-openapi.run = $(call service_check,openapi)

service-monitoring.about = checks the metrics, alerts and dashboard queries with Prometheus
service-monitoring.packages = service monitoring
service-monitoring.run = $(call service_check,monitoring)

service-kubernetes.about = checks the KMS plugin; needs etcd and kube-apiserver
service-kubernetes.packages = service
service-kubernetes.run = $(call service_check,kubernetes)

service-acme.about = gets and renews a certificate, from Pebble
service-acme.packages = service
service-acme.run = $(call service_check,acme)

service-faults.about = tries a daemon that hangs, dies or is sealed, and connections that stall
service-faults.packages = service
service-faults.run = $(call service_check,faults)

service-limits.about = has one client use all that the limits allow for SECONDS (600), and checks that no call of another fails
service-limits.packages = service
service-limits.run = $(call service_check,limits)

service-soak.about = runs 100 clients for SECONDS (3,600) and kills a process every minute; nothing may be lost, and memory must stay flat
service-soak.packages = service
service-soak.run = $(call service_check,soak)

sdk-across.about = finds each SDK's example in the audit log, and passes a stream of MIB (1024) MiB between SDKs and the command
sdk-across.run = python3 -B sdk/conformance/across.py $(filter-out terraform,$(or $(SDKS),$(SDK_NAMES)))

releases.about = runs the GitHub Action and the GitLab component as their runners do, and signs a whole release in two sittings, and files of 2 GiB; needs micromamba
releases.packages = releases
releases.run = interop-tests/releases/tools.sh "$(CURDIR)/target/releases" \
	&& PYTHONPATH=sdk/conformance /usr/bin/python3 -B $(call unittests,releases)

# Other programs, and input from outside

kmip.about = has PyKMIP, MongoDB's driver, OpenBao's wrapper and Ceph use the KMIP listener; runs OASIS's cases; needs Go
kmip.packages = cluster kmip
kmip.run = (cd interop-tests/kmip/openbao && go build -buildvcs=false -o "$(CURDIR)/target/kmip/" .) \
	&& interop-tests/kmip/run.sh $(call unittests,kmip) $(if $(ONLY)$(CHECKS),,&& $(JUNIT) interop-tests KmipReplayTest)

openpgp.about = has gpg, sqv, apt and rpm check keys of TYPES ("rsa:3072 ed25519") and a key's years, and signs with each release tool; needs micromamba
openpgp.packages = openpgp
openpgp.run = interop-tests/openpgp/check.sh $(TYPES) && interop-tests/openpgp/years.sh && interop-tests/openpgp/tools.sh

# Clang has libFuzzer for the C library; Jazzer, which Maven fetches, is the same for Java.
fuzz.about = fuzzes all decoders, or TARGETS ("reply message"), for SECONDS (60) each
fuzz.needs =
fuzz.packages = build fuzz
fuzz.run = $(MVN) -Pfuzz -pl pkcs11-bridge,admin-cli,rest-sidecar -am test-compile dependency:build-classpath \
	-Dmdep.outputFile=target/fuzz-classpath && $(MAKE) -s -C pkcs11-native all fuzz JAVA_HOME=$(JDK) \
	&& JAVA_HOME=$(JDK) scripts/fuzz.sh $(or $(SECONDS),60) $(TARGETS)

engines.about = compares the native post-quantum engine with Bouncy Castle for all 18 parameter sets, in ROUNDS (3) rounds from SEED (1)
engines.needs = deps
engines.run = $(JUNIT) hsm-crypto NativeEngineTest -Dferrohsm.engines.rounds=$(or $(ROUNDS),3) -Dferrohsm.engines.seed=$(or $(SEED),1)

wycheproof.about = runs Wycheproof's vectors through the core and the JCA provider
wycheproof.needs =
wycheproof.run = $(JUNIT) hsm-crypto,interop-tests WycheproofTest \
	"-Dferrohsm.wycheproof=$$(realpath "$(or $(VECTORS),$(error VECTORS must name the folder testvectors_v1 of Wycheproof))")"
wycheproof.manual = needs VECTORS, Wycheproof's folder testvectors_v1, which is not in this repository

conformance.about = runs PKCS\#11 conformance cases against the library
conformance.run = $(JUNIT) interop-tests ConformanceIT \
	"-Dconformance.cases=$$(realpath "$(or $(CASES),$(error CASES must name the folder with the cases))")"
conformance.manual = needs CASES, a folder of *.xml that is not in this repository

containers.about = exchanges keys and signatures with a SoftHSM2 in a container, in an engine of its own where none runs
containers.needs = deps
containers.run = scripts/containers.sh env $(JUNIT) interop-tests OtherMachineIT

java-only.about = builds and tests the Java modules with nothing on PATH but what Maven needs, and lists why tests were skipped
java-only.needs = build-deps
java-only.run = LC_ALL=C.UTF-8 JAVA_HOME=$(JDK) scripts/java-only.sh

frameworks.about = restarts Spring Boot, Tomcat, Vert.x and WSS4J applications (or APPLICATIONS) ten times, and looks for leaks
frameworks.run = export JAVA_HOME="$(JDK)" LC_ALL=C.UTF-8 url="$(OWN_REPOSITORY)"; \
	scripts/publish.sh "$$url" && interop-tests/frameworks/run.sh "$$url" $(APPLICATIONS)

packaging.about = packages applications with jlink, Shade and Spring Boot, and rotates a TLS key under load (ONLY names some tests)
packaging.packages = java-17
packaging.run = export JAVA_HOME="$(JDK)" SECOND_JAVA_HOME="$$(scripts/build-java.sh 17)" LC_ALL=C.UTF-8 PUBLISHED="$(OWN_REPOSITORY)"; \
	scripts/publish.sh "$$PUBLISHED" && $(PYTHON) $(call unittests,consumer)

softhsm2-suites.about = as root: runs the SoftHSM2 tests of Fabric, smallstep, ocicrypt, Boulder, GnuTLS, PyKCS11 and python-pkcs11 (or SUITES) on the drop-in's package
softhsm2-suites.needs = deb
softhsm2-suites.packages = softhsm2-suites
softhsm2-suites.run = interop-tests/softhsm2/run.sh target/deb target/softhsm2-suites $(SUITES)

softhsm2-folders.about = as root: the drop-in's token folders with several users, twenty suites at once, and the cost of 500 folders against SoftHSM2
softhsm2-folders.packages = test softhsm2-suites
softhsm2-folders.run = interop-tests/softhsm2/folders.sh dist

certificates.about = has Go's crypto/x509 verify a certificate for each purpose
certificates.needs = deps
certificates.packages = lint-go
certificates.run = (cd admin-cli/src/test/go/verify && go build -buildvcs=false -o "$(CURDIR)/target/tools/" .) \
	&& $(JUNIT) admin-cli CertPurposesTest "-Dferrohsm.go.verify=$(CURDIR)/target/tools/verify"

modules-openssl.about = has OpenSSL issue certificates under the example policy module, through pkcs11-provider
modules-openssl.packages = test
modules-openssl.run = interop-tests/backports.sh target/providers/debian pkcs11-provider \
	&& interop-tests/modules/openssl.sh dist $(or $(PROVIDER),target/providers/debian/usr/lib/*/ossl-modules/pkcs11.so)

providers.about = follows the recipes for OpenSSL 3 and 4, nginx, curl and Apache with pkcs11-provider; needs micromamba
providers.needs = dist deps
providers.packages = test
providers.run = interop-tests/providers.sh target/providers env $(JUNIT) interop-tests WebServersIT

# Other platforms

# Maven cannot start a Java under Wine, so it only compiles the tests, and fetches the launcher that fits them.
WINDOWS_SUITES = $(MVN) -pl interop-tests -am test-compile dependency:build-classpath -Dmdep.outputFile=target/test.cp \
	&& $(MVN) -N dependency:copy -Dmdep.stripVersion -DoutputDirectory=target/windows \
	"-Dartifact=org.junit.platform:junit-platform-launcher:$$(sed 's/.*junit-platform-engine-//; s/[.]jar.*//' token-store/target/test.cp)"
WINDOWS_JSIGN = $(MVN) -N dependency:copy -Dmdep.stripVersion -DoutputDirectory=target/windows '-Dartifact=net.jsign:jsign:$${jsign.version}'

cross.about = builds the packages for other platforms, and tries them with glibc 2.28 and musl; ONLY selects checks; needs micromamba
cross.needs = cross-packages
cross.packages = cross-test
cross.run = interop-tests/platforms/cross.sh $(ONLY)

arm.about = builds the packages for Linux on aarch64, and tries them in a machine that QEMU emulates; needs micromamba
arm.packages = cross arm
arm.run = scripts/cross/build.sh dist arm && interop-tests/platforms/arm.sh dist

windows-test.about = runs the provider, the command and their tests under Wine, or ONLY some checks; needs micromamba for a Windows JDK
windows-test.needs = windows-packages
windows-test.packages = windows fuzz
windows-test.run = $(if $(filter suites test-token calls failover,$(or $(ONLY),suites)),$(WINDOWS_SUITES) &&) \
	$(if $(filter jsign,$(or $(ONLY),jsign)),$(WINDOWS_JSIGN) &&) JAVA_HOME=$(JDK) interop-tests/platforms/wine.sh dist

# The manual and the release

pages.about = follows every page of the manual, or PAGES, in bash and zsh
pages.needs = dist deps
pages.packages = pages
pages.run = interop-tests/pages/run.sh dist $(PAGES)

site.about = builds the manual as a site with search, in target/site/html
site.needs =
site.packages = site
site.run = scripts/site/build.sh

packages.about = as root: installs, upgrades (FROM a folder of earlier packages) and removes the release on a fresh Debian 12; tries the image
packages.needs = release image
packages.packages = packages
packages.run = interop-tests/packages/run.sh target/release $(FROM) && interop-tests/packages/image.sh

systemd.about = as root: sets a server up under systemd in QEMU (or MACHINE=container), reboots, restores, joins and upgrades (FROM earlier packages)
systemd.needs = deb
systemd.packages = systemd
systemd.run = interop-tests/systemd/run.sh target/deb $(FROM)

reproducible.about = builds the release a second time, in another folder, and compares the two
reproducible.needs = release
reproducible.run = scripts/reproducible.sh target/release

# Benchmarks

bench-core.about = the default: the library, the provider and the core. WHAT can also name a part of benchmarks/run.sh, such as jca
bench-core.packages = build test bench cluster venv
bench-core.run = benchmarks/run.sh $(filter-out core,$(WHAT))

bench-production.about = a server and a cluster with a policy, backups and an anchor, against Vault. ONLY (trips lock apply rates network size) and STORE (sqlite or postgres) select parts
bench-production.packages = cluster bench
bench-production.run = $(WITH_VAULT) $(PYTHON) benchmarks/production.py dist $(if $(ONLY),--only $(ONLY)) $(STORE:%=--store %) \
	$(SECONDS:%=--seconds %) $(ROUNDS:%=--rounds %)

bench-symmetric.about = HMAC, CBC and GCM through a private daemon and the machine's, against SoftHSM2
bench-symmetric.packages = bench
bench-symmetric.run = benchmarks/run.sh default --only operations $(patsubst %,--operation %,hmac_sha256_1k cbcpad_1k gcm_1k gcm_16k)

bench-builds.about = the embedded library against that of the earlier dist in FROM
bench-builds.packages = bench
bench-builds.run = benchmarks/run.sh builds "$(or $(FROM),$(error FROM must name the dist folder of the earlier build))" dist

bench-command.about = the command against Vault's, which must be on the PATH, and against the earlier dist in FROM if given
bench-command.run = python3 -B benchmarks/command.py dist $(FROM:%=--before %) $(TURNS:%=--turns %)

bench-server.about = key sign --server, over HTTP and HTTPS, against the earlier dist in FROM
bench-server.run = python3 -B benchmarks/command.py dist --only-server $(TURNS:%=--turns %) \
	--before "$(or $(FROM),$(error FROM must name the dist folder of the earlier build))"

bench-import.about = the import of KEYS (10,000) SoftHSM2 keys against one C_CreateObject for each
bench-import.packages = test
bench-import.run = benchmarks/import.py dist $(or $(KEYS),10000)

bench-modules.about = policy modules, also failing ones, in TURNS (15) turns
bench-modules.packages = test
bench-modules.run = /usr/bin/python3 -B benchmarks/modules.py dist $(TURNS:%=--turns %)

bench-compliance.about = compliance collect, for a log of RECORDS (1,000,000), in 160 MiB
bench-compliance.run = benchmarks/run.sh evidence

bench-attested.about = unsealing by a guardian and by a TPM, and signing under each seal, in ROUNDS (7) rounds
bench-attested.packages = attested
bench-attested.run = no_proxy=127.0.0.1,localhost $(PYTHON) interop-tests/attested/benchmark.py $(or $(ROUNDS),7)

bench-cosigners.about = a shared key against others, with SIGNATURES (200) a round
bench-cosigners.packages = cosigners
bench-cosigners.run = $(PYTHON) interop-tests/cosigners/bench.py $(or $(SIGNATURES),200)

bench-service.about = the processor time of an HTTP request, against SoftHSM2 and, if it is installed, Vault
bench-service.packages = service
bench-service.run = $(call service_check,bench)

bench-kmip.about = Get and Locate against PyKMIP's server, and Locate among 1,000 and MANY (100,000) keys, in rounds of SECONDS (2)
bench-kmip.packages = cluster venv
bench-kmip.run = interop-tests/kmip/run.sh bench.py $(or $(SECONDS),2) $(MANY)

bench-commits.about = fsyncs and rates of KMIP Gets and counted signatures with 1 and 16 clients, in rounds of SECONDS (1)
bench-commits.packages = cluster venv
bench-commits.run = interop-tests/kmip/run.sh bench_commits.py $(SECONDS)

bench-sdk.about = each SDK against a plain HTTP client, and its memory while it encrypts 1 GiB
bench-sdk.run = sdk/benchmark.sh

bench-cluster.about = PostgreSQL against SQLite, and four nodes against one
bench-cluster.packages = cluster bench
bench-cluster.run = $(PYTHON) benchmarks/cluster.py $(SECONDS:%=--seconds %) $(ROUNDS:%=--rounds %)

bench-many-keys.about = tokens of 1,000 to MANY (1,000,000) keys on both stores; draws target/many-keys.svg
bench-many-keys.packages = cluster plot
bench-many-keys.run = $(MVN) -Dmaven.test.skip -pl benchmarks -am package \
	&& $(PYTHON) benchmarks/many_keys.py $(MANY:%=--many %)

bench-network.about = as root: network clients, and their failures in KILLS (100) kills and RESTARTS (10) rolling restarts
bench-network.packages = cluster network
bench-network.run = $(PYTHON) benchmarks/network.py $(SECONDS:%=--seconds %) $(ROUNDS:%=--rounds %) $(KILLS:%=--kills %) \
	$(RESTARTS:%=--restarts %)

bench-chart.about = as root: signatures a second and memory with 1, 2 and 3 pods, for SECONDS (10) each
bench-chart.needs = image
bench-chart.run = interop-tests/chart/run.sh scale.py $(SECONDS)
