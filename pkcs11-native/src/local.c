// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Linux has three ways to local tokens: see docs/operate/daemon.md, "Modes". */
#include "local.h"

#include <sys/stat.h>

#include "debug.h"
#include "embedded.h"
#include "environment.h"
#include "identity.h"
#include "jvm_start.h"
#include "privatedaemon.h"
#include "systemdaemon.h"

/* Connects to the system's daemon if there is one; fails if one is required and unavailable. */
static CK_RV open_system_daemon(const struct settings *settings, enum route *route)
{
    enum system_daemon found = system_daemon_open(settings);
    if (found == SYSTEM_DAEMON_SERVES) {
        *route = DAEMON;
    }
    if (found != SYSTEM_DAEMON_SERVES && found != SYSTEM_DAEMON_SILENT && settings->mode == MODE_DAEMON) {
        debug("cannot connect to the daemon at %s%s%s: check that it is running and that daemon.allow includes this user",
            settings->socket_count == 0 ? "the configured socket" : settings->sockets[0],
            settings->socket_count > 1 ? " or " : "", settings->socket_count > 1 ? settings->sockets[1] : "");
        return CKR_GENERAL_ERROR;
    }
    /* A configured socket means that the tokens are there, so do not create an empty store. */
    bool elsewhere = found == SYSTEM_DAEMON_ABSENT || found == SYSTEM_DAEMON_FOREIGN;
    if (elsewhere && settings->socket_named && !settings->store_named && settings_lack_store(settings)) {
        debug(found == SYSTEM_DAEMON_ABSENT ? "the configured socket %s does not exist: start the daemon, or correct the path"
                                            : "the daemon at %s refused this user: add the user to daemon.allow",
            settings->sockets[0]);
        return CKR_GENERAL_ERROR;
    }
    return found == SYSTEM_DAEMON_SILENT ? CKR_GENERAL_ERROR : CKR_OK;
}

/* A store in memory belongs to one program, and a set-user-ID program must not start a daemon. */
static bool may_be_private(const struct settings *settings)
{
    return settings_store_file(settings) != NULL && !environment_is_foreign();
}

/* The owner of the store, or the current user if it does not exist yet. */
static uid_t owner_of(const struct settings *settings)
{
    struct stat store;
    return stat(settings_store_file(settings), &store) == 0 ? store.st_uid : geteuid();
}

static CK_RV open_private_daemon(const struct settings *settings, enum route *route)
{
    CK_RV rv = private_daemon_open(settings);
    *route = rv == CKR_OK ? DAEMON : *route;
    return rv;
}

/* Falls back to a private daemon if the process has a JVM that cannot be used. */
static CK_RV open_embedded(const struct settings *settings, enum route *route)
{
    CK_RV rv = embedded_lost() ? CKR_FUNCTION_NOT_SUPPORTED : embedded_open();
    if (rv == CKR_FUNCTION_NOT_SUPPORTED && environment_is_foreign()) {
        debug("Java cannot run in this process, and a set-user-ID or set-group-ID program may not start a daemon: use the machine's daemon");
        return CKR_GENERAL_ERROR;
    }
    rv = rv == CKR_FUNCTION_NOT_SUPPORTED ? open_private_daemon(settings, route) : rv;
    return rv == CKR_DEVICE_REMOVED ? CKR_GENERAL_ERROR : rv;
}

/* Root never starts a daemon for another user's store, since its files would lock the owner out. */
CK_RV local_open_store(const struct settings *settings, enum route *route)
{
    uid_t owner = owner_of(settings);
    if (geteuid() == 0 && owner != 0) {
        bool served = private_daemon_open_owners(settings, owner) == CKR_OK;
        *route = served ? DAEMON : *route;
        return served ? CKR_OK : open_embedded(settings, route);
    }
    CK_RV rv = open_private_daemon(settings, route);
    if (rv == CKR_DEVICE_REMOVED) {
        rv = open_embedded(settings, route);
        debug(rv == CKR_OK ? "falling back to embedded mode: the keys are in this program's memory"
                           : "use the machine's daemon (docs/operate/daemon.md), or lift this program's restrictions and set mode = embedded");
    }
    return rv;
}

/*
 * SunPKCS11 calls ciphers inside a JNI critical region, which blocks garbage collection. A token in the same JVM then runs out of
 * memory or deadlocks, so a private daemon takes its place if one can start.
 */
static bool open_beside_sunpkcs11(const struct settings *settings, enum route *route)
{
    if (!jvm_has_sunpkcs11() || environment_is_foreign() || (settings_store_file(settings) != NULL && owner_of(settings) != geteuid())) {
        return false;
    }
    debug("this program uses SunPKCS11, which cannot safely share its JVM with a token: trying a private daemon");
    identity_prepare();
    return open_private_daemon(settings, route) == CKR_OK;
}

CK_RV local_open(struct settings *settings, enum route *route)
{
    /* An explicit store wins over a daemon that happens to be running. */
    bool own_store = settings->mode == MODE_AUTO && settings->store_named && !settings->socket_named;
    *route = EMBEDDED;
    if (settings->mode != MODE_EMBEDDED && !own_store) {
        CK_RV rv = open_system_daemon(settings, route);
        if (*route == DAEMON) {
            settings_report_unused(settings);
            /* This daemon has its own store, whichever the program has named. */
            settings->keeps_tokens = environment_value("SOFTHSM2_CONF") != NULL && environment_value("FERROHSM_SOCKET") == NULL;
        }
        if (rv != CKR_OK || *route == DAEMON) {
            return rv;
        }
    }
    if (settings->mode != MODE_AUTO || !may_be_private(settings)) {
        return open_beside_sunpkcs11(settings, route) ? CKR_OK : open_embedded(settings, route);
    }
    if (settings_lack_store(settings)) {
        *route = NO_STORE;
        return CKR_OK;
    }
    return local_open_store(settings, route);
}
