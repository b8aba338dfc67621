// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "dropin.h"

#include <errno.h>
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

/* As in org.ferrohsm.core.config.DropInStore. */
#define SCHEME "softhsm2:"
#define STORE_FOLDER "/ferrohsm-softhsm2"
#define STORE_FILE STORE_FOLDER "/store.db"

static struct softhsm2_config config;
static const char *program;

const struct softhsm2_config *dropin_config(void)
{
    return &config;
}

int dropin_lock(int operation)
{
    int folder = open(config.token_folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    while (flock(folder, operation) != 0 && errno == EINTR) {
    }
    return folder;
}

void dropin_unlock(int lock)
{
    if (lock >= 0) {
        /* A child that another thread has forked shares the lock, so closing is not enough. */
        flock(lock, LOCK_UN);
        close(lock);
    }
}

void dropin_set_program(const char *path)
{
    program = path;
}

/* The product's files lie relative to the main library, which is in the folder above. */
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
        debug("%s is not in FerroHSM's folder: link to the drop-in instead of copying it", name);
        library[0] = '\0';
        return false;
    }
    library_set_path(library);
    return true;
}

static bool has_file(const char *folder, const char *name)
{
    char path[PATH_MAX];
    return snprintf(path, sizeof path, "%s/%s/%s", config.token_folder, folder, name) < PATH_MAX && os_exists(path);
}

static void count_token(void *count, const char *name, bool readable)
{
    (void) readable;
    /* SoftHSM2 takes every folder for a token, and leaves files in ours too. */
    if (name[0] != '.' && strcmp(name, STORE_FOLDER + 1) != 0 && (has_file(name, "token.object") || has_file(name, "sqlite3.db"))) {
        ++*(unsigned *) count;
    }
}

/* Once in a process. */
static void mention_hidden_tokens(void)
{
    static bool mentioned;
    unsigned count = 0;
    if (!mentioned && os_list(config.token_folder, count_token, &count) && count > 0) {
        mentioned = true;
        warn_user("%s has %u token%s of SoftHSM2, which this drop-in neither shows nor changes: `ferrohsm doctor --store " SCHEME
             "%s` says how to import %s", config.token_folder, count, count == 1 ? "" : "s", config.token_folder, count == 1 ? "it" : "them");
    }
}

bool settings_read(struct settings *settings)
{
    memset(settings, 0, sizeof *settings);
    if (!find_product() || !softhsm2_config_read(&config)) {
        return false;
    }
    if (snprintf(settings->store, PATH_MAX, STORE_IN_FILE "%s" STORE_FILE, config.token_folder) >= PATH_MAX
        || snprintf(settings->store_variable, PATH_MAX, SCHEME "%s", config.token_folder) >= PATH_MAX) {
        debug("the path of the token folder is too long");
        return false;
    }
    settings->plain = true;
    strcpy(settings->folder, "/");
    fingerprint_begin(&settings->text);
    fingerprint_add_text(&settings->text, settings->store_variable);
    mention_hidden_tokens();
    return true;
}

/* A JVM in this process would read the user's own configuration, so only a private daemon will do. */
CK_RV local_open_store(const struct settings *settings, enum route *route)
{
    char folder[PATH_MAX + sizeof STORE_FOLDER];
    if (environment_is_foreign()) {
        debug("a set-user-ID or set-group-ID program cannot use the drop-in for SoftHSM2: use the machine's daemon");
        return CKR_GENERAL_ERROR;
    }
    /* The daemon's name depends on this folder, so the next program would otherwise start a second one. */
    snprintf(folder, sizeof folder, "%s" STORE_FOLDER, config.token_folder);
    if (mkdir(folder, 0700) != 0 && errno != EEXIST) {
        debug("cannot create %s: %s", folder, strerror(errno));
        return CKR_GENERAL_ERROR;
    }
    CK_RV rv = private_daemon_open(settings);
    *route = DAEMON;
    return rv == CKR_DEVICE_REMOVED ? CKR_GENERAL_ERROR : rv;
}

CK_RV local_open(struct settings *settings, enum route *route)
{
    slot_ids_forget();
    *route = NO_STORE;
    return settings_lack_store(settings) ? CKR_OK : local_open_store(settings, route);
}
