// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * The transport to a daemon. Each call has a connection to itself, so threads do not wait for each other. Every connection
 * starts with the application's C_Initialize message, which tells the daemon who it belongs to.
 */
#include "daemon.h"

#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "debug.h"
#include "functions.h"
#include "lifecycle.h"
#include "names.h"
#include "protocol.h"
#include "stack.h"

#define MOST_LINKS 256
/* An error: id, signature and a return value. */
#define ERROR_SIZE ((size_t) 17)
#define REASON_MAX ((size_t) 4096)
/* The connector may have to start a daemon. */
#define CONNECTOR_STACK ((size_t) 256 << 10)

/* One connection. It records the file's identity, because the host may close our descriptor and reuse the number. */
struct link {
    int fd;
    bool in_use;
    /* Whether it is connected; stays true while it is in use. */
    bool made;
    dev_t device;
    ino_t inode;
    unsigned long epoch;
    struct spin_state spin;
};

/* Atomic, because a call that began before C_Finalize may still be connecting during the next C_Initialize. */
static _Atomic daemon_connector connect_daemon;

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t given_back = PTHREAD_COND_INITIALIZER;
/* The lock guards this and the following variables. Descriptor 0 means unused, since we avoid the standard descriptors. */
static struct link links[MOST_LINKS];
/* Incremented when the application ends, which invalidates existing links. */
static unsigned long epoch;
/* The application's C_Initialize message. */
static unsigned char *introduction;
static size_t introduction_length;

static bool is_ours(const struct link *link)
{
    struct stat now;
    return fstat(link->fd, &now) == 0 && now.st_dev == link->device && now.st_ino == link->inode;
}

static void drop(struct link *link)
{
    if (link->fd > 0 && is_ours(link)) {
        close(link->fd);
    }
    memset(link, 0, sizeof *link);
}

/* Closes the parent's connections. Otherwise the daemon would not notice when the parent exits. */
static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
    pthread_cond_init(&given_back, NULL);
    for (size_t i = 0; i < MOST_LINKS; i++) {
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
static CK_RV introduce(int fd)
{
    unsigned char answer[64];
    struct message message = {.data = answer, .capacity = sizeof answer};
    size_t length;
    unsigned char *own = introduction_copy(&length);
    if (length == 0) {
        return CKR_OK;
    }
    if (own == NULL) {
        return CKR_HOST_MEMORY;
    }
    bool sent = protocol_send(fd, own, length);
    free(own);
    CK_RV rv = sent ? protocol_receive(fd, &message, sizeof answer, &length) : CKR_DEVICE_REMOVED;
    if (rv == CKR_OK && (length != 8 || protocol_call(answer) != CALL_C_Initialize)) {
        rv = CKR_DEVICE_REMOVED;
    }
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
    struct stat file;
    struct new_connection made = {.rv = CKR_HOST_MEMORY};
    stack_run(make_connection, &made, CONNECTOR_STACK);
    if (made.rv != CKR_OK) {
        return made.rv;
    }
    int fd = made.fd;
    CK_RV rv = introduce(fd);
    if (rv != CKR_OK || fstat(fd, &file) != 0) {
        close(fd);
        return rv == CKR_OK ? CKR_DEVICE_REMOVED : rv;
    }
    link->fd = fd;
    link->device = file.st_dev;
    link->inode = file.st_ino;
    return CKR_OK;
}

/* An idle connection only becomes readable when the daemon closes it. */
static bool is_alive(const struct link *link)
{
    char byte;
    return is_ours(link) && recv(link->fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT) < 0 && errno == EAGAIN;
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
        if (!links[i].in_use && links[i].fd > 0) {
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
    while ((link == NULL || link->fd == 0) && is_another_made()) {
        pthread_cond_wait(&given_back, &lock);
        link = find();
    }
    if (link != NULL && link->fd > 0) {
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
    while (link->fd > 0 && !is_alive(link)) {
        give_back(link, false);
        link = reserve();
    }
    if (link->fd == 0) {
        rv = connect_link(link);
        if (rv == CKR_OK) {
            mark_made(link);
        } else {
            give_back(link, false);
            link = reserve_made();
        }
    }
    while (rv != CKR_OK && link != NULL) {
        if (is_alive(link)) {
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
}

static CK_RV remember(const struct message *message, size_t length)
{
    unsigned char *copy = malloc(length);
    if (copy == NULL) {
        return CKR_HOST_MEMORY;
    }
    memcpy(copy, message->data, length);
    pthread_mutex_lock(&lock);
    introduction = copy;
    introduction_length = length;
    pthread_mutex_unlock(&lock);
    return CKR_OK;
}

/* Logs why a call failed, as an embedded token would. False if the connection is broken. */
static bool explain(int fd, size_t call, const struct message *error)
{
    /* The return value follows the signature. */
    size_t place = 8 + strlen(RESPONSE_ERROR) + 4;
    const char *result = name_of_result(protocol_call(error->data + place));
    unsigned char request[] = {0, 0, CALL_C_FailureReason >> 8, CALL_C_FailureReason & 0xff, 0, 0, 0, 0};
    struct message answer = {.data = malloc(REASON_MAX), .capacity = REASON_MAX, .generation = lifecycle_generation()};
    size_t length;
    bool answered = answer.data != NULL && protocol_send(fd, request, sizeof request)
        && protocol_receive(fd, &answer, REASON_MAX, &length) == CKR_OK;
    if (answered && protocol_call(answer.data) == CALL_C_FailureReason) {
        /* After the signature: a length and the text. */
        const size_t words = 8 + strlen(RESPONSE_C_FailureReason) + 4;
        if (length > words) {
            size_t count = protocol_call(answer.data + words - 4);
            debug("%s: %s: %.*s", name_of_call(call), result, (int) (count < length - words ? count : length - words), answer.data + words);
        }
    }
    free(answer.data);
    return answered;
}

CK_RV daemon_call(struct message *message, size_t request, size_t *response)
{
    struct link *link;
    size_t call = protocol_call(message->data);
    *response = 0;
    CK_RV rv = take(&link);
    if (rv != CKR_OK) {
        debug("lost the connection to the daemon: check that it is running");
        return rv;
    }
    /* A call that was not sent can be retried on another connection. One that was sent may have taken effect. */
    if (!protocol_send(link->fd, message->data, request)) {
        give_back(link, false);
        rv = take(&link);
        if (rv != CKR_OK) {
            debug("lost the connection to the daemon: check that it is running");
            return rv;
        }
        if (!protocol_send(link->fd, message->data, request)) {
            give_back(link, false);
            return CKR_DEVICE_REMOVED;
        }
    }
    bool usable = true;
    rv = call == CALL_C_Initialize ? remember(message, request) : CKR_OK;
    if (rv == CKR_OK) {
        protocol_await(link->fd, &link->spin);
        rv = protocol_receive(link->fd, message, MESSAGE_MAX, response);
        if (rv == CKR_OK && *response >= ERROR_SIZE && protocol_call(message->data) == CALL_ERROR && debug_wanted()) {
            usable = explain(link->fd, call, message);
        }
    }
    give_back(link, rv == CKR_OK && usable);
    return rv;
}
