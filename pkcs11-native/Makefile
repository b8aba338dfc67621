# SPDX-FileCopyrightText: The FerroHSM authors
# SPDX-License-Identifier: Apache-2.0
#
# The PKCS#11 library. `make help` lists the targets; Maven calls `all` and `test`.

JAVA_HOME ?= $(patsubst %/bin/javac,%,$(realpath $(shell command -v javac)))
CC ?= cc
# The cross compilers of Debian 12 know C23 only as c2x.
C_STANDARD := c23
OUT := target

# Major and minor, as bytes of a CK_VERSION.
PRODUCT_VERSION := $(shell sed -n 's/^  <version>\([0-9]*\)\.\([0-9]*\)\..*/\1, \2/p' ../pom.xml)

# No warning fails a user's build, whose compiler may be newer than ours. The target `warnings` is strict.
WARNINGS := -Wall -Wextra -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wvla -Wundef
HARDENING := -fstack-protector-strong -D_FORTIFY_SOURCE=2
# A call passes through many small functions in several files; inlining them saves a tenth of an empty one. Clang would need a linker plugin.
LINK_TIME = $(if $(findstring clang,$(shell $(CC) --version)),,-flto -flto-partition=one) -fno-plt
# The prefix map keeps the build folder out of the libraries, so that builds are reproducible. -Isrc would hide the system's spawn.h and process.h.
CFLAGS_ALL := -std=$(C_STANDARD) -D_GNU_SOURCE -O2 -g "-ffile-prefix-map=$$(pwd)=." -fPIC -fvisibility=hidden $(WARNINGS) \
	"-DPRODUCT_VERSION=$(PRODUCT_VERSION)" -I$(OUT)/generated -iquote src -isystem $(JAVA_HOME)/include -isystem $(JAVA_HOME)/include/linux $(CFLAGS)
LDFLAGS_ALL := -pthread -Wl,-z,relro,-z,now,-z,noexecstack $(LDFLAGS)
# The JVM cannot be unloaded, so neither can we: dlclose leaves the library where it is.
LDFLAGS_LIBRARY = -shared -Wl,-soname,$(@F) -Wl,--no-undefined -Wl,-z,nodelete \
	-Wl,--version-script=$(OUT)/generated/exports.map
# The static libraries, and the Debian package that they come from. scripts/cross names its own.
OPENSSL = $(foreach name,ssl crypto,$(shell $(CC) -print-file-name=lib$(name).a))
OPENSSL_PACKAGE := libssl-dev
OPENSSL_SOURCE = $(if $(OPENSSL_PACKAGE),$(shell dpkg-query -W -f '$${source:Version}' $(OPENSSL_PACKAGE) 2>/dev/null))
has_header = $(shell $(CC) $(CFLAGS) -E -include $1 -x c /dev/null >/dev/null 2>&1 && echo yes)
# The product works without these two, and several distributions lack them.
TLS := $(if $(and $(word 2,$(wildcard $(OPENSSL))),$(call has_header,openssl/opensslv.h)),$(OUT)/libferrohsm-tls.so $(OUT)/libferrohsm-tls.properties)
ARGON2 := $(if $(call has_header,argon2.h),$(OUT)/libferrohsm-argon2.so)
# The drop-in for SoftHSM2. Its tool reads keys with the system's OpenSSL 3, so scripts/cross leaves it out.
SOFTHSM2 = $(if $(and $(OPENSSL_PACKAGE),$(call has_header,openssl/core_names.h)),$(OUT)/softhsm2/libsofthsm2.so $(OUT)/softhsm2/softhsm2-util)
NO_SOFTHSM2 := The drop-in for SoftHSM2 was not built. It needs the headers of OpenSSL 3 (apt: libssl-dev; dnf: openssl-devel).
NO_TLS := libferrohsm-tls.so was not built, so PKCS\#11 programs cannot use nodes over the network. It needs the static libssl.a and \
	libcrypto.a with their headers (apt: libssl-dev; apk: openssl-dev openssl-libs-static). The archives and RPMs of a release include it.
NO_ARGON2 := libferrohsm-argon2.so was not built, so PINs are hashed in Java, which is slower. It needs argon2.h \
	(apt: libargon2-dev; dnf: libargon2-devel; pacman: argon2; apk: argon2-dev).
# Its symbols stay inside, so that neither it nor the host's OpenSSL calls the other. Threads keep destructors in it.
LDFLAGS_TLS := -shared -Wl,-soname,libferrohsm-tls.so -Wl,--no-undefined -Wl,-z,nodelete -Wl,-Bsymbolic -Wl,--gc-sections \
	-Wl,--version-script=src/remote/tls.map
ASAN_RUNTIME = $(shell $(CC) -print-file-name=libasan.so)
THREADS := -O1 -fsanitize=thread -fno-omit-frame-pointer
SANITIZE := -O1 -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer

OS := os/posix os/linux
BATCHING := batch batching holding mechanismcache prefetch prefetched promises protocol sessions
DAEMON := $(BATCHING) bell connection daemon descriptor mailbox stream
REMOTE_FILE := $(addprefix remote/,certificates filetext remotefile)
MOVE := $(addprefix remote/,answer channel client family move nodes objects operations pool query remote replay requests search slots source state trip) $(REMOTE_FILE)
PORTABLE := $(BATCHING) $(MOVE) bell configfile daemon daemonvariables fingerprint folder identity keeptokens places settings settingsuse stack transport vacant
POSIX := descriptor homefolder remote/tcp stream
TRANSPORTS := $(PORTABLE) $(POSIX) connection daemonlog embedded entryclass jvm_environment jvm_find jvm_guard jvm_options jvm_start local mailbox owners \
	privatedaemon remote/tlslibrary signals socketfolder spawn surroundings systemdaemon unixsocket
COMMON := $(OS) attributes_in attributes_out call debug decode encode environment handles interfaces introduction lifecycle mechanisms message messageparameters pending process special table threadmessage
GENERATED := entry functionlists names wiretables
DROP_IN := $(filter-out entry special settings local,$(COMMON) $(GENERATED) $(TRANSPORTS)) $(addprefix softhsm2/,config dropin sessioncalls slotcalls slotids) \
	plain/entry plain/special
DROP_IN_TOOL := $(DROP_IN) $(addprefix softhsm2/,import objectfile tokens tool util)
PLAIN_NAMES := $(shell sed -n 's/^CK_RV plain_\([A-Za-z]*\).*/-DC_\1=plain_\1/p' src/softhsm2/plain.h)
ELSEWHERE := $(filter-out $(OS),$(COMMON)) $(GENERATED) $(PORTABLE) daemononly plainconnection remote/linkedtls remote/tls
MACOS := $(ELSEWHERE) $(POSIX) $(addprefix os/,posix darwin darwin_launch)
WINDOWS := $(ELSEWHERE) $(addprefix os/,windows windows_files windows_launch windows_sockets windows_stream)
TESTS := $(patsubst tests/test_%.c,%,$(wildcard tests/test_*.c))
FUZZ_TARGETS := request reply link batch settings node remotefile softhsm2
# These also run with the types and the packing of Windows, in folders that end with 32.
WINDOWS_ABI := -DFERROHSM_WINDOWS_ABI
TESTS_32 := $(filter-out debug,$(TESTS))
FUZZ_TARGETS_32 := reply handles
CALLS := tests/fake tests/check fuzz/calls fuzz/hostile fuzz/input fuzz/mechanisms fuzzcalls $(COMMON) $(GENERATED)
PARTS_request := $(CALLS)
PARTS_reply := $(CALLS)
PARTS_handles := fuzz/input $(COMMON) $(GENERATED)
PARTS_link := fuzz/input $(DAEMON) stack unixsocket $(COMMON) $(GENERATED)
PARTS_batch := fuzz/input $(BATCHING) stream $(COMMON) $(GENERATED)
PARTS_softhsm2 := $(OS) softhsm2/config configfile debug environment homefolder
PARTS_settings := $(OS) settings settingsuse configfile places debug environment fingerprint homefolder introduction
PARTS_node := fuzz/input $(BATCHING) $(MOVE) bell configfile descriptor fingerprint stack stream $(COMMON) $(GENERATED)
PARTS_remotefile := $(OS) $(REMOTE_FILE) configfile
WRAPPED_node := -Wl,--wrap=bell_time
WRAPPED_link := -Wl,--wrap=socket,--wrap=connect,--wrap=recv
WRAPPED_request := -Wl,--wrap=message_wipe
WRAPPED_reply := -Wl,--wrap=message_wipe

GENERATOR := generator/src/main/java
TABLES := functions.def attributes.def mechanisms.def $(wildcard spec/*.csv)
STAMP := $(OUT)/generated/stamp
# The pom has the version that the library reports.
HEADERS := $(wildcard src/*.h src/*/*.h src/*.inc tests/*.h fuzz/*.h ../pom.xml)
FUZZ_SANITIZE := -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer

.PHONY: all essential warnings windows windows-tests macos asan tsan fuzz test test-quick test-rest test-release test-asan test-32 help clean
all: essential $(TLS) $(SOFTHSM2) $(OUT)/ferrohsm-client-check pq  ## the library, its TLS, and what Java needs to hash PINs, use post-quantum keys and call the system
	@$(if $(TLS),,echo "$(NO_TLS)" >&2)
	@$(if $(SOFTHSM2),,$(if $(OPENSSL_PACKAGE),echo "$(NO_SOFTHSM2)" >&2))
essential: $(patsubst %,$(OUT)/libferrohsm-%.so,pkcs11 platform) $(ARGON2) $(OUT)/ferrohsm-private-daemon  ## only what local tokens need
	@$(if $(ARGON2),,echo "$(NO_ARGON2)" >&2)
windows: $(OUT)/ferrohsm-pkcs11.dll $(OUT)/libferrohsm-tls.properties  ## the library for Windows, with the CC and OPENSSL of scripts/cross
windows-tests: $(patsubst %,$(OUT)/test_%.exe,$(TESTS_32))  ## its tests, which `make windows-test` in the project's root runs
macos: $(OUT)/libferrohsm-pkcs11.dylib $(OUT)/libferrohsm-tls.properties  ## the same for macOS
asan: $(OUT)/asan/libferrohsm-pkcs11.so $(OUT)/asan/softhsm2/libsofthsm2.so $(OUT)/asan/softhsm2/softhsm2-util $(OUT)/asan/native/libferrohsm-tls.so  ## the library with ASan and UBSan, see README.md
tsan: $(OUT)/tsan/libferrohsm-pkcs11.so $(OUT)/tsan/native/libferrohsm-tls.so  ## the library with TSan, for programs that are served by a daemon: a JVM is no sight for it
fuzz: $(patsubst %,$(OUT)/clang/fuzz_%,$(FUZZ_TARGETS)) $(patsubst %,$(OUT)/clang32/fuzz_%,$(FUZZ_TARGETS_32))  ## the fuzzers, with clang's libFuzzer: see scripts/fuzz.sh
test: test-quick test-rest  ## the tests, plain and with ASan and UBSan
test-quick: test-release test-asan  ## the tests in the project's `make test`
test-rest: test-32 test-pq  ## the same tests with the types of Windows, and those of the post-quantum engine, which need cargo

help:
	@sed -n 's/^\([a-z-]*\):.*  ## /\1\t/p' $(MAKEFILE_LIST)

clean:  ## removes what was built
	rm -rf $(OUT)

$(STAMP): $(wildcard $(GENERATOR)/org/ferrohsm/generator/*.java) $(TABLES)
	@mkdir -p $(OUT)/generator $(OUT)/generated
	$(JAVA_HOME)/bin/javac -J-XX:TieredStopAtLevel=1 -d $(OUT)/generator -sourcepath $(GENERATOR) $(GENERATOR)/org/ferrohsm/generator/Main.java
	$(JAVA_HOME)/bin/java -XX:TieredStopAtLevel=1 -cp $(OUT)/generator org.ferrohsm.generator.Main native . $(OUT)/generated
	@touch $@

$(OUT)/generated/mechanismnames.inc: spec/constants.csv $(STAMP)
	sed -n 's/^CKM,\(CKM_[A-Za-z0-9_]*\),\(0x[0-9A-Fa-f]*\).*/{"\1", \2},/p' $< >$@

# $(1) folder of objects, $(2) extra flags
define build
$(1)/%.o: src/%.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -c $$< -o $$@
$(1)/remote/exported-tls.o: src/remote/tls.c $$(HEADERS)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -fvisibility=default -c $$< -o $$@
$(1)/%.o: $$(OUT)/generated/%.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -c $$< -o $$@
$(1)/tests/%.o: tests/%.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -Itests -c $$< -o $$@
$(1)/fuzz/%.o: fuzz/%.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -Itests -Ifuzz -c $$< -o $$@
$(1)/fuzzcalls.o: $$(OUT)/generated/fuzzcalls.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) -Itests -Ifuzz -c $$< -o $$@
$$(OUT)/generated/%.c: $$(STAMP) ;
$(1)/libferrohsm-pkcs11.so: $$(patsubst %,$(1)/%.o,$$(COMMON) $$(GENERATED) $$(TRANSPORTS))
	$$(CC) $$(CFLAGS_ALL) $(2) $$(LDFLAGS_ALL) $$(LDFLAGS_LIBRARY) $$^ -o $$@ -ldl
$(1)/softhsm2/config.o: $$(OUT)/generated/mechanismnames.inc
$(1)/plain/entry.o: $$(OUT)/generated/entry.c
$(1)/plain/special.o: src/special.c
$(1)/plain/entry.o $(1)/plain/special.o: $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) $$(PLAIN_NAMES) -c $$(filter %.c,$$^) -o $$@
# In a program that has loaded another module too, the drop-in's function list must still lead to its own functions.
$(1)/softhsm2/libsofthsm2.so: $$(patsubst %,$(1)/%.o,$$(DROP_IN))
	$$(CC) $$(CFLAGS_ALL) $(2) $$(LDFLAGS_ALL) $$(LDFLAGS_LIBRARY) -Wl,-Bsymbolic $$^ -o $$@ -ldl
$(1)/softhsm2/softhsm2-util: $$(patsubst %,$(1)/%.o,$$(DROP_IN_TOOL))
	$$(CC) $$(CFLAGS_ALL) $(2) $$(LDFLAGS_ALL) -pie $$^ -o $$@ -ldl -lcrypto
$(1)/native/libferrohsm-tls.so: $(1)/remote/exported-tls.o $$(patsubst %,$(1)/%.o,$$(OS)) $$(OPENSSL) src/remote/tls.map
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) $(2) $$(LDFLAGS_ALL) $$(LDFLAGS_TLS) $$(filter %.o,$$^) $$(OPENSSL) -o $$@ -ldl
$(1)/test_%: $(1)/tests/test_%.o $(1)/tests/fake.o $(1)/tests/check.o $$(patsubst %,$(1)/%.o,$$(COMMON) $$(GENERATED))
	$$(CC) $$(CFLAGS_ALL) $(2) $$(LDFLAGS_ALL) -Wl,--wrap=message_wipe $$^ -o $$@
$(1)/embedded/embedded: tests/embedded/embedded.c tests/check.c $$(HEADERS) $$(STAMP)
	@mkdir -p $$(@D)
	$$(CC) $$(CFLAGS_ALL) -Itests $$(LDFLAGS_ALL) tests/embedded/embedded.c tests/check.c -o $$@ -ldl
$(1)/test_%.ran: $(1)/test_% $$(wildcard tests/golden/*)
	$$< && touch $$@
# What the fuzzers know runs with the tests.
$(1)/fuzz_%.ran: $(1)/fuzz_% fuzz/corpus/%.hex
	$$< fuzz/corpus/$$*.hex && touch $$@
endef

# $(1) folder of objects, $(2) target, $(3) extra flags, $(4) what calls it
define fuzzer
$(1)/fuzz_$(2): $$(patsubst %,$(1)/%.o,fuzz/fuzz_$(2) $$(PARTS_$(2)) $(4))
	$$(CC) $$(CFLAGS_ALL) $(3) $$(LDFLAGS_ALL) $$(WRAPPED_$(2)) $$^ -o $$@
endef

$(eval $(call build,$(OUT)/release,$(HARDENING)))
# The unit tests use the objects above, because --wrap cannot replace a function that was inlined.
$(eval $(call build,$(OUT)/lto,$(HARDENING) $(LINK_TIME)))
$(eval $(call build,$(OUT)/strict,$(HARDENING) -g0 -Werror))
$(eval $(call build,$(OUT)/strict32,$(WINDOWS_ABI) -O0 -g0 -Werror))
$(eval $(call build,$(OUT)/asan,$(SANITIZE)))
$(eval $(call build,$(OUT)/tsan,$(THREADS)))
$(eval $(call build,$(OUT)/clang,$(FUZZ_SANITIZE)))
$(eval $(call build,$(OUT)/asan32,$(SANITIZE) $(WINDOWS_ABI)))
$(eval $(call build,$(OUT)/clang32,$(FUZZ_SANITIZE) $(WINDOWS_ABI)))
$(OUT)/clang/% $(OUT)/clang32/%: CC = clang-22
$(foreach target,$(FUZZ_TARGETS),$(eval $(call fuzzer,$(OUT)/asan,$(target),$(SANITIZE),fuzz/replay)))
$(foreach target,$(FUZZ_TARGETS),$(eval $(call fuzzer,$(OUT)/clang,$(target),$(FUZZ_SANITIZE) -fsanitize=fuzzer,)))
$(foreach target,$(FUZZ_TARGETS_32),$(eval $(call fuzzer,$(OUT)/asan32,$(target),$(SANITIZE),fuzz/replay)))
$(foreach target,$(FUZZ_TARGETS_32),$(eval $(call fuzzer,$(OUT)/clang32,$(target),$(FUZZ_SANITIZE) -fsanitize=fuzzer,)))

# The objects of the library, the programs, the tests and the fuzzers on Linux. The shared ones are also compiled with the types of Windows.
TEST_PARTS := $(CALLS) fuzz/replay $(addprefix tests/test_,$(TESTS))
LINUX_PARTS := $(TEST_PARTS) $(TRANSPORTS) $(DROP_IN_TOOL) $(addprefix fuzz/fuzz_,$(FUZZ_TARGETS)) tests/embedded/embedded \
	argon2id platform platform_sharing finddaemon remote/clientcheck remote/exported-tls
warnings: $(patsubst %,$(OUT)/strict/%.o,$(LINUX_PARTS)) $(patsubst %,$(OUT)/strict32/%.o,$(TEST_PARTS) $(addprefix fuzz/fuzz_,$(FUZZ_TARGETS_32)))  ## fails at any warning of the compiler
# Only these targets compile the code for other systems, and their compilers have fixed versions.
windows windows-tests macos: CFLAGS_ALL += -Werror

$(OUT)/libferrohsm-argon2.so: $(OUT)/release/argon2id.o
	$(CC) $(CFLAGS_ALL) $(HARDENING) $(LDFLAGS_ALL) -shared -Wl,--no-undefined $< -o $@ -largon2

$(OUT)/libferrohsm-platform.so: $(patsubst %,$(OUT)/release/%.o,platform platform_sharing mailbox)
	$(CC) $(CFLAGS_ALL) $(HARDENING) $(LDFLAGS_ALL) -shared -Wl,--no-undefined $^ -o $@

$(OUT)/ferrohsm-client-check: $(patsubst %,$(OUT)/lto/%.o,remote/clientcheck $(COMMON) $(GENERATED) $(TRANSPORTS))
	$(CC) $(CFLAGS_ALL) $(HARDENING) $(LINK_TIME) $(LDFLAGS_ALL) -pie $^ -o $@ -ldl

$(OUT)/ferrohsm-private-daemon: $(patsubst %,$(OUT)/lto/%.o,finddaemon $(COMMON) $(GENERATED) $(TRANSPORTS))
	$(CC) $(CFLAGS_ALL) $(HARDENING) $(LINK_TIME) $(LDFLAGS_ALL) -pie $^ -o $@ -ldl

$(OUT)/exports.def: $(STAMP)
	echo EXPORTS >$@
	sed -n 's/^ *\(C_.*\);/\1/p' $(OUT)/generated/exports.map >>$@

$(OUT)/ferrohsm-pkcs11.dll: $(patsubst %,$(OUT)/release/%.o,$(WINDOWS)) $(OUT)/exports.def $(OPENSSL)
	$(CC) $(HARDENING) $(LDFLAGS) -shared -Wl,--gc-sections $^ -o $@ -ladvapi32 -lbcrypt -lcrypt32 -lntdll -luser32 -luserenv -lws2_32

# Only ASan needs message_wipe wrapped.
$(OUT)/test_%.exe: tests/test_%.c tests/fake.c tests/check.c tests/windows/dlfcn.c \
		$(patsubst %,$(OUT)/release/%.o,$(filter-out $(OS),$(COMMON)) $(GENERATED) os/windows os/windows_files)
	$(CC) $(CFLAGS_ALL) $(HARDENING) $(LDFLAGS) -Itests -include tests/windows/dlfcn.h -D__real_message_wipe=message_wipe $^ -o $@ -lbcrypt -lntdll -luserenv

# The padding lets Homebrew rewrite the library's name.
$(OUT)/libferrohsm-pkcs11.dylib: $(patsubst %,$(OUT)/release/%.o,$(MACOS)) $(OPENSSL)
	$(CC) $(HARDENING) $(LDFLAGS) -shared -Wl,-dead_strip -Wl,-install_name,@rpath/$(@F) -Wl,-headerpad_max_install_names $^ -o $@

$(OUT)/libferrohsm-tls.so: $(OUT)/release/native/libferrohsm-tls.so
	cp $< $@

# Which OpenSSL is inside, for `ferrohsm doctor`, the package and the SBOM. Only dpkg knows the second line.
$(OUT)/libferrohsm-tls.properties: $(OPENSSL)
	@mkdir -p $(@D)
	echo OPENSSL_VERSION_STR | $(CC) $(CFLAGS) -E -P -include openssl/opensslv.h -x c - | sed -n 's/^"\(.*\)"$$/openssl=\1/p' >$@
	$(if $(OPENSSL_SOURCE),echo 'source=$(OPENSSL_SOURCE)' >>$@)

# The compiler gives these bare names for files that it does not find.
libssl.a libcrypto.a:
	@echo "$(NO_TLS)" >&2; exit 1

$(OUT)/libferrohsm-pkcs11.so: $(OUT)/lto/libferrohsm-pkcs11.so
	cp $< $@

$(OUT)/softhsm2/%: $(OUT)/lto/softhsm2/%
	install -D $< $@

test-release: $(OUT)/libferrohsm-pkcs11.so $(SOFTHSM2) $(OUT)/libferrohsm-tls.so $(OUT)/libferrohsm-argon2.so $(OUT)/release/embedded/embedded $(patsubst %,$(OUT)/release/test_%.ran,$(TESTS))  ## the tests without sanitizers
	tests/platforms.sh src
	tests/exports.sh $(OUT)/libferrohsm-pkcs11.so functions.def
	tests/exports.sh $(OUT)/softhsm2/libsofthsm2.so functions.def
	test "$$(nm -D --defined-only -j $(OUT)/libferrohsm-tls.so | xargs)" = "$(addprefix ferrohsm_tls_,close open read version write)"
	JAVA_HOME=$(JAVA_HOME) tests/embedded.sh $< $(OUT)/release/embedded

test-asan: $(OUT)/asan/libferrohsm-pkcs11.so $(OUT)/asan/embedded/embedded $(patsubst %,$(OUT)/asan/test_%.ran,$(TESTS)) $(patsubst %,$(OUT)/asan/fuzz_%.ran,$(FUZZ_TARGETS))  ## the tests with ASan and UBSan
	tests/layers.sh src $(patsubst %,$(OUT)/asan/%.o,$(COMMON) $(TRANSPORTS))
	JAVA_HOME=$(JAVA_HOME) PRELOAD=$(ASAN_RUNTIME) tests/embedded.sh $< $(OUT)/asan/embedded

test-32: $(patsubst %,$(OUT)/asan32/test_%.ran,$(TESTS_32)) $(patsubst %,$(OUT)/asan32/fuzz_%.ran,$(FUZZ_TARGETS_32))  ## the tests with ASan, UBSan and a 32-bit CK_ULONG

include pq/pq.mk

.SECONDARY:
