// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "jvm_find.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "debug.h"
#include "folder.h"
#include "jvm_environment.h"
#include "owners.h"

#define JAVA "/bin/java"

/* Tried in this order, each newest first. */
static const char *const well_known[] = {
    "/usr/lib/jvm/default-java",
    "/usr/lib/jvm/*",
    "/usr/lib64/jvm/*",
    "/usr/java/*",
    "/opt/java/*",
    "/opt/*",
    "/usr/local/*",
};

/* Reads the runtime's release file. The version is 17 for 17.0.15, 8 for 1.8.0_402, and 0 if there is none. */
static void read_release(struct java *java)
{
    char path[PATH_MAX];
    char line[256];
    java->version = 0;
    java->needs_signed_jars = false;
    FILE *release = snprintf(path, sizeof path, "%s/release", java->home) < (int) sizeof path ? fopen(path, "re") : NULL;
    if (release == NULL) {
        return;
    }
    while (fgets(line, sizeof line, release) != NULL) {
        int minor = 0;
        if (sscanf(line, "JAVA_VERSION=\"%d.%d", &java->version, &minor) == 2 && java->version == 1) {
            java->version = minor;
        }
        java->needs_signed_jars |= strstr(line, "IMPLEMENTOR=\"Oracle") == line;
    }
    fclose(release);
}

static bool examine(const char *home, struct java *java)
{
    if (snprintf(java->home, sizeof java->home, "%s", home) >= (int) sizeof java->home
        || snprintf(java->libjvm, sizeof java->libjvm, "%s/lib/server/libjvm.so", home) >= (int) sizeof java->libjvm) {
        return false;
    }
    read_release(java);
    return access(java->libjvm, R_OK) == 0 && (java->version == 0 || java->version >= JAVA_OLDEST);
}

/* The same for a Java that nobody has named. Root does not take another account's. */
static bool examine_found(const char *home, struct java *java)
{
    char program[PATH_MAX];
    if (!examine(home, java) || snprintf(program, sizeof program, "%s" JAVA, home) >= (int) sizeof program) {
        return false;
    }
    if (geteuid() == 0 && (others_own(program) || others_own(java->libjvm))) {
        debug("root does not use the Java in %s, because another account owns it or a folder above it: if you trust it, name it in FERROHSM_JAVA_HOME", home);
        return false;
    }
    return true;
}

/* The home of the java on PATH: links resolved, /bin/java cut off. */
static bool home_on_path(char home[PATH_MAX])
{
    const char *path = environment_code("PATH");
    while (path != NULL && *path != '\0') {
        size_t length = strcspn(path, ":");
        char candidate[PATH_MAX];
        if (length > 0
            && snprintf(candidate, sizeof candidate, "%.*s/java", (int) length, path) < (int) sizeof candidate
            && access(candidate, X_OK) == 0 && realpath(candidate, home) != NULL) {
            size_t end = strlen(home);
            if (end > strlen(JAVA) && strcmp(home + end - strlen(JAVA), JAVA) == 0) {
                home[end - strlen(JAVA)] = '\0';
                return true;
            }
        }
        path += length;
        path += *path == ':';
    }
    return false;
}

static bool newest_of(const char *pattern, struct java *found)
{
    glob_t homes;
    if (glob(pattern, GLOB_NOSORT, NULL, &homes) != 0) {
        return false;
    }
    bool any = false;
    for (size_t i = 0; i < homes.gl_pathc; i++) {
        struct java java;
        if (examine_found(homes.gl_pathv[i], &java) && (!any || java.version > found->version)) {
            *found = java;
            any = true;
        }
    }
    globfree(&homes);
    return any;
}

bool jvm_find(struct java *found)
{
    const char *own = environment_code("FERROHSM_JAVA_HOME");
    if (own != NULL) {
        if (!examine(own, found)) {
            debug("FERROHSM_JAVA_HOME is %s, which is not Java %d or newer: correct or unset it",
                own, JAVA_OLDEST);
            return false;
        }
        return true;
    }
    /* The one that came with this library. */
    char folder[PATH_MAX];
    char beside[PATH_MAX];
    if (library_folder(folder)
        && snprintf(beside, sizeof beside, "%s/../runtime", folder) < (int) sizeof beside && examine(beside, found)) {
        return true;
    }
    const char *home = environment_code("JAVA_HOME");
    if (home != NULL && examine(home, found)) {
        return true;
    }
    char on_path[PATH_MAX];
    if (home_on_path(on_path) && examine_found(on_path, found)) {
        return true;
    }
    for (size_t i = 0; i < sizeof well_known / sizeof well_known[0]; i++) {
        if (newest_of(well_known[i], found)) {
            return true;
        }
    }
    debug("cannot find Java %d or newer: install it or set FERROHSM_JAVA_HOME; looked at JAVA_HOME (%s), the java on PATH, "
          "/usr/lib/jvm, /usr/lib64/jvm, /usr/java, /opt/java, /opt and /usr/local",
        JAVA_OLDEST, home == NULL ? "not set" : home);
    return false;
}
