// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "systemdaemon.h"

#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "daemon.h"
#include "debug.h"
#include "owners.h"
#include "protocol.h"
#include "unixsocket.h"

/* The time limit for the first answer. Socket activation may have to start the daemon first. */
#define GREETING_SECONDS 30
/* Long enough for a daemon to restart. */
#define MOST_PAUSES 50
#define PAUSE_NANOSECONDS 100000000L

/* Guards the next two variables: a call that began before C_Finalize may still be connecting during the next C_Initialize. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* Where the daemon was found. */
static char socket_path[PATH_MAX];
/* The connection that found the daemon, until it is first used; then -1. */
static int first = -1;

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

static enum system_daemon meaning_of(int reason)
{
    switch (reason) {
    case ENOENT:
    case ENOTDIR:
        return SYSTEM_DAEMON_ABSENT;
    case EACCES:
    case EPERM:
        return SYSTEM_DAEMON_FOREIGN;
    default:
        return SYSTEM_DAEMON_SILENT;
    }
}

static enum system_daemon reach(const char *path, int *fd)
{
    int reason = unix_connect(path, fd);
    for (int i = 0; reason == ECONNREFUSED && i < MOST_PAUSES; i++) {
        struct timespec pause = {.tv_nsec = PAUSE_NANOSECONDS};
        nanosleep(&pause, NULL);
        reason = unix_connect(path, fd);
    }
    if (reason != 0) {
        return meaning_of(reason);
    }
    enum greeting greeting = protocol_offer(*fd) ? protocol_greeted(*fd, GREETING_SECONDS) : GREETING_NONE;
    if (greeting != GREETING_OK) {
        close(*fd);
        *fd = -1;
    }
    return greeting == GREETING_OK ? SYSTEM_DAEMON_SERVES
        : greeting == GREETING_REFUSED ? SYSTEM_DAEMON_FOREIGN : SYSTEM_DAEMON_SILENT;
}

/* Does not wait: a running program learns at once that the daemon is gone. */
static CK_RV connect_once(int *fd)
{
    char path[sizeof socket_path];
    pthread_mutex_lock(&lock);
    memcpy(path, socket_path, sizeof path);
    *fd = first;
    first = -1;
    pthread_mutex_unlock(&lock);
    if (*fd >= 0) {
        return CKR_OK;
    }
    if (unix_connect(path, fd) != 0) {
        return CKR_DEVICE_REMOVED;
    }
    if (protocol_offer(*fd) && protocol_greeted(*fd, GREETING_SECONDS) == GREETING_OK) {
        return CKR_OK;
    }
    close(*fd);
    return CKR_DEVICE_REMOVED;
}

enum system_daemon system_daemon_open(const struct settings *settings)
{
    enum system_daemon last = SYSTEM_DAEMON_ABSENT;
    for (int i = 0; i < settings->socket_count; i++) {
        const char *path = settings->sockets[i];
        /* PINs go to the socket, and sudo can keep its caller's XDG_RUNTIME_DIR. */
        if (!settings->socket_named && others_can_make_socket(path)) {
            if (access(path, F_OK) != 0) {
                continue;
            }
            /* The last socket is the machine's. A store that nobody has named must not take the place of that daemon's. */
            bool fails = i == settings->socket_count - 1 && settings->mode == MODE_AUTO && !settings->store_set;
            debug("the default socket %s is not used, because another user could have made it: if you trust it, name it in FERROHSM_SOCKET%s",
                path, fails ? "; for a store of your own, set FERROHSM_STORE, or mode = embedded" : "");
            if (fails) {
                return SYSTEM_DAEMON_SILENT;
            }
            continue;
        }
        int fd;
        enum system_daemon found = reach(path, &fd);
        if (found == SYSTEM_DAEMON_SERVES) {
            pthread_mutex_lock(&lock);
            snprintf(socket_path, sizeof socket_path, "%s", path);
            first = fd;
            pthread_mutex_unlock(&lock);
            return daemon_open(connect_once) == CKR_OK ? SYSTEM_DAEMON_SERVES : SYSTEM_DAEMON_SILENT;
        }
        if (found == SYSTEM_DAEMON_SILENT) {
            debug("the daemon at %s does not respond: restart it, or remove the socket if you no longer use it", path);
            return SYSTEM_DAEMON_SILENT;
        }
        last = found;
    }
    return last;
}
