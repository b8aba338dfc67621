// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Chooses the transport: see docs/operate/daemon.md, "Modes". */
#include "transport.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "batching.h"
#include "daemon.h"
#include "debug.h"
#include "embedded.h"
#include "functions.h"
#include "keeptokens.h"
#include "local.h"
#include "names.h"
#include "process.h"
#include "protocol.h"
#include "remote/remote.h"
#include "settings.h"
#include "stack.h"
#include "vacant.h"

/* More than the longest C_Initialize, see introduction.h. */
#define INTRODUCTION_MAX ((size_t) 4096)
/* Paths take a lot of stack, and looking up the home folder may call a directory service. */
#define OPENING_STACK ((size_t) 256 << 10)

/* Where messages go. Atomic, because a call from before C_Finalize may still be running. */
static _Atomic enum route route;
/* The route that is being opened. */
static enum route next;
static atomic_bool keeps_tokens;

/* The settings and the C_Initialize message, saved until a store exists. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct settings saved_settings;
static unsigned char introduction[INTRODUCTION_MAX];
static size_t introduction_length;

struct open_task {
    char *caller_settings;
    CK_RV rv;
};

static void open_as_set(void *argument)
{
    struct open_task *task = argument;
    CK_RV *rv = &task->rv;
    struct settings *settings = malloc(sizeof *settings);
    if (settings == NULL) {
        return;
    }
    bool valid = settings_read(settings);
    next = REMOTE;
    /* A forked child that has lost its environment or its configuration must not fall back on a local store. */
    if (valid && settings->remote[0] != '\0') {
        *rv = remote_open(settings->remote, settings->remote_timeout, settings->call_timeout);
        memcpy(task->caller_settings, settings->lines, SETTINGS_SIZE);
        settings_report_unused(settings);
    } else if (!remote_open_inherited(rv)) {
        *rv = valid ? local_open(settings, &next) : CKR_GENERAL_ERROR;
        memcpy(task->caller_settings, settings->lines, SETTINGS_SIZE);
    }
    keeps_tokens = next != REMOTE && settings->keeps_tokens;
    if (next == NO_STORE) {
        saved_settings = *settings;
        introduction_length = 0;
    }
    free(settings);
}

CK_RV transport_open(char caller_settings[SETTINGS_SIZE])
{
    struct open_task task = {caller_settings, CKR_HOST_MEMORY};
    stack_run(open_as_set, &task, OPENING_STACK);
    route = next;
    return task.rv;
}

static CK_RV forward(enum route to, struct message *message, size_t request, size_t *response)
{
    if (to == EMBEDDED) {
        return embedded_call(message, request, response);
    }
    bool nested = process_mark_call(true);
    /* Exit handlers close sessions before they finalise. C_Finalize has marked itself, and comes here only if it has interrupted nothing. */
    if (to == REMOTE && nested && protocol_call(message->data) != CALL_C_Finalize) {
        debug("%s: CKR_FUNCTION_FAILED: a signal handler has interrupted another call, whose locks this one would wait for",
            name_of_call(protocol_call(message->data)));
        return CKR_FUNCTION_FAILED;
    }
    if (to == REMOTE) {
        remote_start_call();
    }
    CK_RV rv = batching_call(to == REMOTE ? &remote_backend : &daemon_backend, message, request, response);
    process_mark_call(nested);
    return rv;
}

/* Replays the saved C_Initialize on the new route. */
static CK_RV introduce(void)
{
    struct message message = {.data = malloc(INTRODUCTION_MAX), .capacity = INTRODUCTION_MAX};
    size_t response;
    if (message.data == NULL) {
        return CKR_HOST_MEMORY;
    }
    memcpy(message.data, introduction, introduction_length);
    CK_RV rv = forward(next, &message, introduction_length, &response);
    if (rv == CKR_OK && protocol_call(message.data) != CALL_C_Initialize) {
        debug("cannot open or create the store: run `ferrohsm doctor` to see why");
        rv = CKR_GENERAL_ERROR;
    }
    message_free(&message);
    return rv;
}

static void open_and_introduce(void *result)
{
    CK_RV *rv = result;
    *rv = local_open_store(&saved_settings, &next);
    if (*rv == CKR_OK) {
        *rv = introduce();
    }
}

/* Opens the store, for the first call that needs it or finds that it exists. */
static CK_RV open_store_late(void)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = CKR_OK;
    if (route == NO_STORE) {
        rv = CKR_HOST_MEMORY;
        next = EMBEDDED;
        stack_run(open_and_introduce, &rv, OPENING_STACK);
        route = rv == CKR_OK ? next : NO_STORE;
    }
    pthread_mutex_unlock(&lock);
    return rv;
}

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

CK_RV transport_call(struct message *message, size_t request, size_t *response)
{
    /* This answer is constant, so it needs no round trip. */
    if (protocol_call(message->data) == CALL_C_GetInfo && vacant_call(message, request, response)) {
        return CKR_OK;
    }
    if (protocol_call(message->data) == CALL_C_InitToken2 && keeps_tokens) {
        CK_RV rv = keep_tokens(message, transport_call);
        if (rv != CKR_OK) {
            return rv;
        }
    }
    if (route == NO_STORE) {
        if (protocol_call(message->data) == CALL_C_Initialize && request <= sizeof introduction) {
            memcpy(introduction, message->data, request);
            introduction_length = request;
        }
        if (settings_lack_store(&saved_settings) && vacant_call(message, request, response)) {
            return CKR_OK;
        }
        debug("%s needs a store: opening or creating it", name_of_call(protocol_call(message->data)));
        CK_RV rv = open_store_late();
        if (rv != CKR_OK) {
            return rv;
        }
    }
    return forward(route, message, request, response);
}

void transport_close(void)
{
    if (route == DAEMON) {
        daemon_close();
    } else if (route == REMOTE) {
        remote_close();
    }
}

void transport_leave(void)
{
    embedded_leave();
}
