// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* local.h for macOS and Windows, where the only way to local tokens is a private daemon. */
#include <stdio.h>

#include "daemon.h"
#include "debug.h"
#include "embedded.h"
#include "environment.h"
#include "folder.h"
#include "identity.h"
#include "launch.h"
#include "local.h"
#include "protocol.h"
#include "stream.h"

#define REFUSAL "ferrohsm: cannot serve: "
#define MOST_STARTS 5
#define PAUSE_MILLISECONDS 20
/* A virus scanner can make the first start of Java very slow. */
#define START_SECONDS 120
#define GREETING_SECONDS 30
#define OUTPUT_SIZE 900

enum found { FOUND, NOBODY, UNUSABLE };

/* C_Initialize sets these, and any later call may need them to reconnect. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct settings chosen;
static char address[PATH_MAX];

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

static enum found look(int *fd)
{
    enum listener listener = launch_connect(address, fd);
    if (listener == LISTENER_FOREIGN) {
        debug("%s belongs to another user, so it cannot be your private daemon: ask an administrator to end that user's program", address);
    }
    if (listener != LISTENER_OURS) {
        return listener == LISTENER_ABSENT ? NOBODY : UNUSABLE;
    }
    enum greeting greeting = protocol_offer(*fd) ? protocol_greeted(*fd, GREETING_SECONDS) : GREETING_NONE;
    if (greeting == GREETING_OK) {
        return FOUND;
    }
    stream_close(*fd);
    if (greeting == GREETING_LATE) {
        debug("the daemon at %s does not respond: stop it with `ferrohsm daemon --stop`", address);
    }
    /* Otherwise it was exiting. */
    return greeting == GREETING_LATE ? UNUSABLE : NOBODY;
}

/* Keeps the beginning of what the daemon prints. False if it has ended. */
static bool take_output(int output, char text[OUTPUT_SIZE])
{
    char part[OUTPUT_SIZE];
    size_t used = strlen(text);
    size_t length = stream_receive(output, &(struct iovec){part, sizeof part}, 1, NULL);
    snprintf(text + used, OUTPUT_SIZE - used, "%.*s", (int) length, part);
    return length > 0;
}

/* A daemon that loses the race against another's exits in silence. */
static enum found await(int output, int *fd)
{
    char text[OUTPUT_SIZE] = "";
    const uint64_t end = os_time() + START_SECONDS * (uint64_t) 1000000000;
    for (bool runs = true; runs;) {
        runs = !stream_await(output, PAUSE_MILLISECONDS) || take_output(output, text);
        enum found found = look(fd);
        if (found != NOBODY) {
            return found;
        }
        if (os_time() > end) {
            debug("the private daemon has not started within %d s: run `ferrohsm doctor` to see why", START_SECONDS);
            return UNUSABLE;
        }
    }
    const char *refusal = strstr(text, REFUSAL);
    if (text[0] != '\0') {
        debug("cannot start a private daemon: %s", refusal != NULL ? refusal + strlen(REFUSAL) : text);
    }
    return text[0] == '\0' ? NOBODY : UNUSABLE;
}

static bool find_installed(char path[PATH_MAX + NAME_MAX], const char *name)
{
    if (!library_folder(path)) {
        return false;
    }
    bool exists = os_exists(strcat(path, name));
    if (!exists) {
        debug("cannot start a private daemon: %s is missing. For local tokens, leave the library where it was installed", path);
    }
    return exists;
}

static enum found start(int *fd)
{
    char program[PATH_MAX + NAME_MAX];
    /* The jar shows that this is an installation. A copy in C:\tools would otherwise run C:\bin, which any user can create. */
    if (!find_installed(program, "/java/ferrohsm-pkcs11-bridge.jar") || !find_installed(program, launch_program)) {
        return UNUSABLE;
    }
    struct daemon_variables *variables = calloc(1, sizeof *variables);
    int output = variables == NULL ? -1 : launch_daemon(program, address, &chosen, variables);
    free(variables);
    if (output < 0) {
        debug("cannot start a private daemon: this program cannot run %s", program);
        return UNUSABLE;
    }
    enum found found = await(output, fd);
    stream_close(output);
    return found;
}

static CK_RV connect_or_start(int *fd)
{
    pthread_mutex_lock(&lock);
    enum found found = look(fd);
    for (int i = 0; found == NOBODY && i < MOST_STARTS; i++) {
        found = start(fd);
    }
    pthread_mutex_unlock(&lock);
    if (found == NOBODY) {
        debug("the private daemon keeps exiting: run `ferrohsm doctor` to see why");
    }
    return found == FOUND ? CKR_OK : CKR_DEVICE_REMOVED;
}

CK_RV local_open_store(const struct settings *settings, enum route *route)
{
    char identity[IDENTITY_SIZE];
    identity_prepare();
    identity_of(identity, settings);
    pthread_mutex_lock(&lock);
    chosen = *settings;
    launch_address(address, identity);
    pthread_mutex_unlock(&lock);
    *route = DAEMON;
    CK_RV rv = daemon_open(connect_or_start);
    return rv == CKR_DEVICE_REMOVED ? CKR_GENERAL_ERROR : rv;
}

/* Why these settings cannot be served, or NULL. */
static const char *obstacle(const struct settings *settings)
{
    struct os_file store;
    const char *file = settings_store_file(settings);
    if (settings->mode == MODE_EMBEDDED) {
        return "mode = embedded needs Linux: leave out `mode` and FERROHSM_MODE, and the library starts a private daemon";
    }
    if (settings->mode == MODE_DAEMON || settings->socket_named) {
        return "the machine's daemon needs Linux: leave out `mode` and `daemon.socket` to use a private daemon, or set `remote` to use nodes on Linux";
    }
    if (settings->store[0] == '\0') {
        return "cannot tell which file `store` names: write its absolute path";
    }
    if (environment_is_foreign()) {
        return "a set-user-ID or set-group-ID program may not start a daemon: set `remote` in the machine's configuration to use nodes on Linux";
    }
    if (geteuid() == 0 && file != NULL && os_stat(file, &store) && store.owner != 0) {
        return "root's daemon would lock the store's owner out: run this program as that user";
    }
    return NULL;
}

CK_RV local_open(struct settings *settings, enum route *route)
{
    const char *why = obstacle(settings);
    if (why != NULL) {
        debug("%s", why);
        return CKR_GENERAL_ERROR;
    }
    *route = NO_STORE;
    return settings_lack_store(settings) ? CKR_OK : local_open_store(settings, route);
}

/* The route is never EMBEDDED while the library is initialised. */
CK_RV embedded_call(struct message *message, size_t request, size_t *response)
{
    (void) message;
    (void) request;
    (void) response;
    return CKR_CRYPTOKI_NOT_INITIALIZED;
}

void embedded_leave(void)
{
}
