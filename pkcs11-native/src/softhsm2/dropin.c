// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "dropin.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "debug.h"
#include "environment.h"
#include "folder.h"
#include "local.h"
#include "privatedaemon.h"
#include "settings.h"
#include "slotids.h"
#include "surroundings.h"

/* As in org.ferrohsm.core.config.DropInStore. */
#define SCHEME "softhsm2:"
#define TOKEN_FILE "ferrohsm.token"
#define OLD_FOLDER "ferrohsm-softhsm2"
#define OLD_FILE "store.db"

/* The rest of the caller's settings is for the folder's identity, and for a purpose. */
#define LONGEST_FOLDER (SETTINGS_SIZE - 64 - PURPOSE_LINE_SIZE)
#define MOST_GROUPS 1024
#define PACKAGED_LIBRARY "/usr/lib/ferrohsm/lib/libferrohsm-pkcs11.so"

static struct softhsm2_config config;
static const char *program;
static bool offers_daemon;

const struct softhsm2_config *dropin_config(void)
{
    return &config;
}

void dropin_set_program(const char *path)
{
    program = path;
}

/* The product's files lie relative to the main library, which is in the folder above. A copy of the drop-in uses the Debian package. */
static bool find_product(void)
{
    static char library[PATH_MAX + 32];
    char own[PATH_MAX];
    const char *name = program != NULL ? program : os_library_name();
    /* A relative name means nothing once the program has changed its working folder. */
    if (library[0] != '\0') {
        return true;
    }
    if (name == NULL || realpath(name, own) == NULL) {
        debug("cannot find the path of this library: load it by its absolute path");
        return false;
    }
    *strrchr(own, '/') = '\0';
    snprintf(library, sizeof library, "%s/../libferrohsm-pkcs11.so", own);
    if (!os_exists(library)) {
        strcpy(library, PACKAGED_LIBRARY);
    }
    if (!os_exists(library)) {
        debug("%s is not in FerroHSM's folder: link to the drop-in instead of copying it", name);
        library[0] = '\0';
        return false;
    }
    library_set_path(library);
    return true;
}

static bool can_read(const char *folder, const char *name)
{
    char path[PATH_MAX];
    return snprintf(path, sizeof path, "%s/%s/%s", config.token_folder, folder, name) < PATH_MAX && faccessat(AT_FDCWD, path, R_OK, AT_EACCESS) == 0;
}

struct census {
    unsigned ours;
    unsigned softhsm2s;
};

static void count_token(void *argument, const char *name, bool readable)
{
    struct census *census = argument;
    (void) readable;
    if (name[0] == '.') {
        return;
    }
    /* SoftHSM2 takes every folder for a token, and leaves files in ours too. */
    if (can_read(name, TOKEN_FILE) || (strcmp(name, OLD_FOLDER) == 0 && can_read(name, OLD_FILE))) {
        census->ours++;
    } else if (can_read(name, "token.object") || can_read(name, "sqlite3.db")) {
        census->softhsm2s++;
    }
}

static struct census take_census(void)
{
    struct census census = {0};
    os_list(config.token_folder, count_token, &census);
    return census;
}

/* Once in a process. */
static void mention_hidden_tokens(void)
{
    static bool mentioned;
    unsigned count = mentioned ? 0 : take_census().softhsm2s;
    if (count > 0) {
        mentioned = true;
        warn_user("%s has %u token%s of SoftHSM2, which this drop-in neither shows nor changes: `ferrohsm doctor --store " SCHEME
             "%s` says how to import %s", config.token_folder, count, count == 1 ? "" : "s", config.token_folder, count == 1 ? "it" : "them");
    }
}

/* The daemon opens tokens with the rights of the program that has started it, so only programs with the same rights share one. */
static void add_rights(struct fingerprint *text)
{
    gid_t groups[MOST_GROUPS];
    int count = getgroups(MOST_GROUPS, groups);
    fingerprint_add_number(text, getegid());
    fingerprint_add(text, groups, count < 0 ? 0 : (size_t) count * sizeof *groups);
    surroundings_add_privileges(text);
}

bool settings_read(struct settings *settings)
{
    struct stat folder;
    memset(settings, 0, sizeof *settings);
    if (!find_product() || (!offers_daemon && !softhsm2_config_read(&config)) || stat(config.token_folder, &folder) != 0) {
        return false;
    }
    if (strlen(config.token_folder) > LONGEST_FOLDER || strchr(config.token_folder, '\n') != NULL) {
        debug("the path of the token folder has a line break, or more than %zu bytes", LONGEST_FOLDER);
        return false;
    }
    snprintf(settings->lines, SETTINGS_SIZE, "folder=%llu %llu %.*s\n", (unsigned long long) folder.st_dev, (unsigned long long) folder.st_ino,
        (int) LONGEST_FOLDER, config.token_folder);
    strcpy(settings->store, SCHEME);
    strcpy(settings->store_variable, SCHEME);
    strcpy(settings->folder, "/");
    settings->for_folders = true;
    fingerprint_begin(&settings->text);
    add_rights(&settings->text);
    mention_hidden_tokens();
    return true;
}

bool settings_lack_store(const struct settings *settings)
{
    (void) settings;
    return !offers_daemon && take_census().ours == 0;
}

void dropin_offer_daemon(void)
{
    offers_daemon = true;
    /* It uses no token, and must outlast every token folder. */
    strcpy(config.token_folder, "/");
}

/* A JVM in this process would read the user's own configuration, so only a private daemon will do. */
CK_RV local_open_store(const struct settings *settings, enum route *route)
{
    if (environment_is_foreign()) {
        debug("a set-user-ID or set-group-ID program cannot use the drop-in for SoftHSM2: use the machine's daemon");
        return CKR_GENERAL_ERROR;
    }
    *route = DAEMON;
    CK_RV rv = offers_daemon ? private_daemon_open_offered(settings, true) : private_daemon_open(settings);
    if (rv != CKR_OK && !offers_daemon) {
        rv = private_daemon_open_offered(settings, false);
        debug(rv == CKR_OK ? "using the daemon of softhsm2-util --keep-running"
                           : "if this program's restrictions keep Java from starting, run softhsm2-util --keep-running outside them, as the same user");
    }
    return rv == CKR_DEVICE_REMOVED ? CKR_GENERAL_ERROR : rv;
}

CK_RV local_open(struct settings *settings, enum route *route)
{
    slot_ids_forget();
    *route = NO_STORE;
    return settings_lack_store(settings) ? CKR_OK : local_open_store(settings, route);
}
