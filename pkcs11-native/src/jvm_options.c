// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "jvm_options.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "debug.h"
#include "environment.h"
#include "homefolder.h"

#define BLANKS " \t\n"

/* From here on Java warns of native access that was not allowed beforehand. */
#define WARNS_OF_NATIVE_ACCESS 22

static void add(struct jvm_options *options, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void add(struct jvm_options *options, const char *format, ...)
{
    char *text = options->text + options->used;
    size_t left = sizeof options->text - options->used;
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(text, left, format, arguments);
    va_end(arguments);
    if (length < 0 || (size_t) length >= left || options->count == OPTIONS_MAX) {
        options->overflow = true;
        return;
    }
    options->used += (size_t) length + 1;
    options->list[options->count++].optionString = text;
}

/* What the user adds, separated by blanks; the last word on each setting. */
static void add_from_environment(struct jvm_options *options)
{
    const char *at = environment_code("FERROHSM_JAVA_OPTIONS");
    while (at != NULL && *(at += strspn(at, BLANKS)) != '\0') {
        size_t length = strcspn(at, BLANKS);
        add(options, "%.*s", (int) length, at);
        at += length;
    }
}

/* Whether the user's options have one that begins with `start` and ends with `end`. */
static bool user_sets(const char *start, const char *end)
{
    const char *at = environment_code("FERROHSM_JAVA_OPTIONS");
    while (at != NULL && *(at += strspn(at, BLANKS)) != '\0') {
        size_t length = strcspn(at, BLANKS);
        if (length >= strlen(start) + strlen(end) && strncmp(at, start, strlen(start)) == 0
            && strncmp(at + length - strlen(end), end, strlen(end)) == 0) {
            return true;
        }
        at += length;
    }
    return false;
}

/* HotSpot's heap takes half of the addresses that a process may have. Its threads, for each of which the C library reserves 64 MB or
   more, then find too few. */
static unsigned long long heap_within(unsigned long long limit)
{
    unsigned long long usual = (unsigned long long) sysconf(_SC_PHYS_PAGES) / 4 * (unsigned long long) sysconf(_SC_PAGESIZE);
    unsigned long long part = limit / 10 * 3;
    unsigned long long least = 32 * 1024 * 1024;
    return part < least ? least : part < usual ? part : usual;
}

/* A small guest that starts fast, with room for some thousand calls between two collections. HotSpot refuses two collectors, and a
   heap that begins above its limit. */
static void add_memory(struct jvm_options *options)
{
    struct rlimit space;
    bool is_limited = getrlimit(RLIMIT_AS, &space) == 0 && space.rlim_cur != RLIM_INFINITY;
    if (!user_sets("-XX:+Use", "GC")) {
        add(options, "-XX:+UseSerialGC");
    }
    if (!user_sets("-Xm", "") && !user_sets("-XX:Max", "") && !user_sets("-XX:NewSize=", "")) {
        add(options, "-Xms24m");
        add(options, "-XX:NewSize=16m");
        if (is_limited) {
            add(options, "-Xmx%lluk", heap_within(space.rlim_cur) / 1024);
        }
    }
    /* By default HotSpot reserves more than 1.5 GB of addresses besides its heap. */
    if (is_limited) {
        add(options, "-XX:CompressedClassSpaceSize=48m");
        add(options, "-XX:ReservedCodeCacheSize=48m");
    }
}

/* Whether the environment asks for no locale, as that of services and cron does. */
static bool has_no_locale(void)
{
    static const char *const variables[] = {"LC_ALL", "LC_CTYPE", "LANG"};
    const char *locale = NULL;
    for (size_t i = 0; i < sizeof variables / sizeof variables[0] && locale == NULL; i++) {
        locale = environment_value(variables[i]);
    }
    return locale == NULL || strcmp(locale, "C") == 0 || strcmp(locale, "POSIX") == 0;
}

/* Java sees the surroundings as this half of the library does. */
static void add_surroundings(struct jvm_options *options)
{
    /* As in bin/ferrohsm: Java would take paths for ASCII, and not find those that have other letters. */
    if (has_no_locale()) {
        add(options, "-Dsun.jnu.encoding=UTF-8");
        add(options, "-Dfile.encoding=UTF-8");
    }
    char home[PATH_MAX];
    if (environment_is_foreign()) {
        add(options, "-Dferrohsm.environment=foreign");
    }
    add(options, "-Duser.home=%s", home_folder(home) ? home : "");
}

bool jvm_options(struct jvm_options *options, const struct java *java, const char *folder, const char *jar)
{
    memset(options, 0, sizeof *options);
    /* As in lib/find-java.sh: the class-data archive only fits the class path that it was made with. */
    if (java->needs_signed_jars) {
        add(options, "-Djava.class.path=%s", jar);
    } else {
        add(options, "-Djava.class.path=%s/java/unsigned/accp.jar:%s/java/unsigned/bcprov.jar:%s", folder, folder, jar);
    }
    add(options, "-Dferrohsm.native.dir=%s/native", folder);
    add(options, "-Djava.library.path=%s/native", folder);
    add(options, "-Dorg.sqlite.lib.path=%s/native", folder);
    add(options, "-Dorg.sqlite.tmpdir=%s/native", folder);
    /* What the SQLite binding logs to, and the plainest dates and numbers: looking for others takes 100 ms. Linux has no HOST
       provider, so Java uses its built-in formats without searching the jars. */
    add(options, "-Dslf4j.provider=org.slf4j.nop.NOPServiceProvider");
    add(options, "-Dslf4j.internal.verbosity=WARN");
    add(options, "-Djava.locale.providers=HOST");
    /* The host's signals and its console are its own. */
    add(options, "-Xrs");
    add(options, "-Xlog:disable");
    add(options, debug_wanted() ? "-Xlog:all=warning:stderr" : "-Xlog:all=off");
    /* An archive of another Java's is passed over, which `ferrohsm doctor` tells, too. */
    add(options, "-Xlog:cds*=off:stderr");
    /* A crash leaves neither a page of text nor a file in the host's folder. */
    add(options, "-XX:+SuppressFatalErrorMessage");
    add(options, "-XX:+UnlockDiagnosticVMOptions");
    add(options, "-XX:-PrintWarnings");
    /* Nobody looks into the process through files or sockets that the JVM leaves behind. */
    add(options, "-XX:-UsePerfData");
    add(options, "-XX:+DisableAttachMechanism");
    /* HotSpot would raise the host's limit of open files. */
    add(options, "-XX:-MaxFDLimit");
    add_memory(options);
    add_surroundings(options);
    add(options, "-Xshare:auto");
    char archive[PATH_MAX];
    if (snprintf(archive, sizeof archive, "%s/java/ferrohsm.jsa", folder) < (int) sizeof archive
        && access(archive, R_OK) == 0) {
        add(options, "-XX:SharedArchiveFile=%s", archive);
    }
    if (java->version >= WARNS_OF_NATIVE_ACCESS) {
        add(options, "--enable-native-access=ALL-UNNAMED");
    }
    add_from_environment(options);
    return !options->overflow;
}
