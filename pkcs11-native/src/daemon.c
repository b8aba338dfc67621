// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * The transport to a daemon. Each call has a connection to itself, so threads do not wait for each other. Every connection
 * starts with the application's C_Initialize message, which tells the daemon who it belongs to.
 */
#include "daemon.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "batch.h"
#include "bell.h"
#include "connection.h"
#include "debug.h"
#include "functions.h"
#include "names.h"
#include "protocol.h"
#include "stack.h"

#define MOST_LINKS 256
/* An error: id, signature and a return value. */
#define ERROR_SIZE ((size_t) 17)
#define REASON_MAX ((size_t) 4096)
/* The connector may have to start a daemon. */
#define CONNECTOR_STACK ((size_t) 256 << 10)

/* A place in the pool. */
struct link {
    struct connection connection;
    bool in_use;
    /* Whether it is connected; stays true while it is in use. */
    bool made;
    unsigned long epoch;
};

/* Atomic, because a call that began before C_Finalize may still be connecting during the next C_Initialize. */
static _Atomic daemon_connector connect_daemon;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t given_back = PTHREAD_COND_INITIALIZER;
/* The lock guards this and the following variables. */
static struct link links[MOST_LINKS];
/* Incremented when the application ends, which invalidates existing links. */
static unsigned long epoch;
/* The application's C_Initialize message. */
static unsigned char *introduction;
static size_t introduction_length;

static void drop(struct link *link)
{
    connection_close(&link->connection);
    memset(link, 0, sizeof *link);
}

/* Closes the parent's connections. Otherwise the daemon would not notice when the parent exits. */
static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
    pthread_cond_init(&given_back, NULL);
    for (size_t i = 0; i < MOST_LINKS; i++) {
        connection_forked(&links[i].connection);
        drop(&links[i]);
    }
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

/* A copy of the introduction, NULL with length 0 before C_Initialize. */
static unsigned char *introduction_copy(size_t *length)
{
    pthread_mutex_lock(&lock);
    unsigned char *copy = introduction == NULL ? NULL : malloc(introduction_length);
    *length = introduction == NULL ? 0 : introduction_length;
    if (copy != NULL) {
        memcpy(copy, introduction, introduction_length);
    }
    pthread_mutex_unlock(&lock);
    return copy;
}

/* Identifies the application on a new connection. Does nothing before C_Initialize. */
static CK_RV introduce(struct connection *connection)
{
    size_t length;
    struct message message = {.data = introduction_copy(&length), .capacity = 0};
    if (length == 0) {
        return CKR_OK;
    }
    if (message.data == NULL) {
        return CKR_HOST_MEMORY;
    }
    bool sent;
    message.capacity = length;
    CK_RV rv = connection_call(connection, &message, length, &length, &sent);
    if (rv == CKR_OK && (length != 8 || protocol_call(message.data) != CALL_C_Initialize)) {
        rv = CKR_DEVICE_REMOVED;
    }
    free(message.data);
    return rv;
}

struct new_connection {
    int fd;
    CK_RV rv;
};

static void make_connection(void *argument)
{
    struct new_connection *made = argument;
    daemon_connector connector = atomic_load(&connect_daemon);
    made->rv = connector(&made->fd);
}

static CK_RV connect_link(struct link *link)
{
    struct new_connection made = {.rv = CKR_HOST_MEMORY};
    stack_run(make_connection, &made, CONNECTOR_STACK);
    if (made.rv != CKR_OK) {
        return made.rv;
    }
    return connection_open(&link->connection, made.fd) ? introduce(&link->connection) : CKR_DEVICE_REMOVED;
}

/* Whether another thread is using a connection, which it will release. */
static bool is_another_made(void)
{
    for (size_t i = 0; i < MOST_LINKS; i++) {
        if (links[i].made && links[i].in_use && links[i].epoch == epoch) {
            return true;
        }
    }
    return false;
}

/* Returns an idle link, or else an unused slot, or else NULL. */
static struct link *find(void)
{
    struct link *place = NULL;
    for (size_t i = 0; i < MOST_LINKS; i++) {
        if (!links[i].in_use && links[i].made) {
            return &links[i];
        }
        if (!links[i].in_use && place == NULL) {
            place = &links[i];
        }
    }
    return place;
}

static struct link *reserve(void)
{
    pthread_mutex_lock(&lock);
    struct link *link = find();
    while (link == NULL) {
        pthread_cond_wait(&given_back, &lock);
        link = find();
    }
    link->in_use = true;
    link->epoch = epoch;
    pthread_mutex_unlock(&lock);
    return link;
}

/* Waits for an existing connection; NULL if there is none. */
static struct link *reserve_made(void)
{
    pthread_mutex_lock(&lock);
    struct link *link = find();
    while ((link == NULL || !link->made) && is_another_made()) {
        pthread_cond_wait(&given_back, &lock);
        link = find();
    }
    if (link != NULL && link->made) {
        link->in_use = true;
        link->epoch = epoch;
    } else {
        link = NULL;
    }
    pthread_mutex_unlock(&lock);
    return link;
}

static void give_back(struct link *link, bool usable)
{
    pthread_mutex_lock(&lock);
    if (usable && link->epoch == epoch) {
        link->in_use = false;
    } else {
        drop(link);
    }
    pthread_cond_broadcast(&given_back);
    pthread_mutex_unlock(&lock);
}

static void mark_made(struct link *link)
{
    pthread_mutex_lock(&lock);
    link->made = true;
    pthread_mutex_unlock(&lock);
}

/*
 * A program that has dropped privileges or called chroot cannot open new connections, so its threads share the existing
 * ones.
 */
static CK_RV take(struct link **taken)
{
    CK_RV rv = CKR_OK;
    struct link *link = reserve();
    while (link->made && !connection_is_alive(&link->connection)) {
        give_back(link, false);
        link = reserve();
    }
    if (!link->made) {
        rv = connect_link(link);
        if (rv == CKR_OK) {
            mark_made(link);
        } else {
            give_back(link, false);
            link = reserve_made();
        }
    }
    while (rv != CKR_OK && link != NULL) {
        if (connection_is_alive(&link->connection)) {
            rv = CKR_OK;
        } else {
            give_back(link, false);
            link = reserve_made();
        }
    }
    *taken = link;
    return rv;
}

CK_RV daemon_open(daemon_connector connector)
{
    struct link *link;
    daemon_close();
    atomic_store(&connect_daemon, connector);
    CK_RV rv = take(&link);
    if (rv == CKR_OK) {
        give_back(link, true);
    }
    return rv;
}

void daemon_close(void)
{
    pthread_mutex_lock(&lock);
    epoch++;
    for (size_t i = 0; i < MOST_LINKS; i++) {
        if (!links[i].in_use) {
            drop(&links[i]);
        }
    }
    free(introduction);
    introduction = NULL;
    pthread_mutex_unlock(&lock);
    bell_close();
}

/* Takes over the application's C_Initialize message. */
static void remember(unsigned char *message, size_t length)
{
    pthread_mutex_lock(&lock);
    free(introduction);
    introduction = message;
    introduction_length = length;
    pthread_mutex_unlock(&lock);
}

/* Logs why a call failed, as an embedded token would. False if the connection is broken. */
static bool explain(struct connection *connection, size_t call, const unsigned char *error)
{
    /* The return value follows the signature. */
    const char *result = name_of_result(protocol_call(error + 8 + strlen(RESPONSE_ERROR) + 4));
    const unsigned char request[] = {0, 0, CALL_C_FailureReason >> 8, CALL_C_FailureReason & 0xff, 0, 0, 0, 0};
    struct message answer = {.data = malloc(REASON_MAX), .capacity = REASON_MAX};
    if (answer.data == NULL) {
        return true;
    }
    size_t length;
    bool sent;
    memcpy(answer.data, request, sizeof request);
    bool answered = connection_call(connection, &answer, sizeof request, &length, &sent) == CKR_OK;
    /* After the signature: a length and the text. */
    const size_t words = 8 + strlen(RESPONSE_C_FailureReason) + 4;
    if (answered && length > words && protocol_call(answer.data) == CALL_C_FailureReason) {
        size_t count = protocol_call(answer.data + words - 4);
        debug("%s: %s: %.*s", name_of_call((CK_ULONG) call), result, (int) (count < length - words ? count : length - words), answer.data + words);
    }
    free(answer.data);
    return answered;
}

/* The ERROR that an answer is, or that the answer of a batch begins with; otherwise NULL. */
static const unsigned char *error_in(const unsigned char *answer, size_t length)
{
    size_t at = length >= BATCH_ANSWER_AT && protocol_call(answer) == CALL_C_Batch ? BATCH_ANSWER_AT : 0;
    return length - at >= ERROR_SIZE && protocol_call(answer + at) == CALL_ERROR ? answer + at : NULL;
}

/* Sets `attempts` to 0 unless the call can be made again. */
static CK_RV attempt(size_t call, struct message *message, size_t request, size_t *response, int *attempts)
{
    struct link *link;
    CK_RV rv = take(&link);
    if (rv != CKR_OK) {
        debug("lost the connection to the daemon: check that it is running");
        *attempts = 0;
        return rv;
    }
    bool sent;
    bool shared = link->connection.shared;
    rv = connection_call(&link->connection, message, request, response, &sent);
    const unsigned char *error = rv == CKR_OK && debug_wanted() ? error_in(message->data, *response) : NULL;
    give_back(link, rv == CKR_OK && (error == NULL || explain(&link->connection, call, error)));
    /* A call that was sent may have taken effect. A killed daemon can leave many connections with shared memory that still look alive. */
    *attempts = sent ? 0 : shared ? *attempts : *attempts - 1;
    return rv;
}

static CK_RV daemon_call_for(size_t call, struct message *message, size_t request, size_t *response)
{
    int attempts = 2;
    CK_RV rv;
    *response = 0;
    do {
        rv = attempt(call, message, request, response, &attempts);
    } while (attempts > 0);
    if (rv != CKR_OK) {
        bell_expire_stamps();
    }
    return rv;
}

CK_RV daemon_call(struct message *message, size_t request, size_t *response)
{
    size_t call = protocol_call(message->data);
    if (call != CALL_C_Initialize) {
        return daemon_call_for(call, message, request, response);
    }
    unsigned char *copy = malloc(request);
    if (copy == NULL) {
        return CKR_HOST_MEMORY;
    }
    memcpy(copy, message->data, request);
    CK_RV rv = daemon_call_for(call, message, request, response);
    remember(copy, request);
    return rv;
}

const struct backend daemon_backend = {.call = daemon_call, .call_batch = daemon_call_for, .holds_open_session = true, .shows_changes = true};
