// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "client.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "debug.h"
#include "family.h"
#include "functions.h"
#include "process.h"
#include "waiting.h"

#define SUFFIX ".remote"

/* The lock keeps a fork from meeting a list that is half made. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct client *_Atomic clients[MOST_TOKENS];
static atomic_size_t count;
static atomic_bool in_folder;
static char opened_path[PATH_MAX];
/* Whether the thread that forks was in a call already. */
static _Thread_local bool forks_in_call;

static void forget_application(struct client *client)
{
    client->application++;
    client->introduction[0] = '\0';
    client->home = (struct home){0};
    client->current = 0;
    client->moving = false;
    client->calls_under_way = 0;
    client->looked_in_vain = client->next_renewal = 0;
    state_clear(&client->state);
}

/* A server's master may never make a call, and its workers may be unable to read the file. */
static void before_fork(void)
{
    /* A signal that comes during the fork is handled while the locks are held. */
    forks_in_call = process_mark_call(true);
    pthread_mutex_lock(&lock);
    for (size_t i = 0; i < count; i++) {
        int before;
        pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &before);
        nodes_refresh(&clients[i]->nodes, true);
        pthread_setcancelstate(before, NULL);
    }
    for (size_t i = 0; i < MOST_TOKENS && clients[i] != NULL; i++) {
        pthread_mutex_lock(&clients[i]->lock);
        pthread_mutex_lock(&clients[i]->pool.lock);
        pthread_mutex_lock(&clients[i]->nodes.lock);
    }
}

static void after_fork(void)
{
    for (size_t i = 0; i < MOST_TOKENS && clients[i] != NULL; i++) {
        pthread_mutex_unlock(&clients[i]->nodes.lock);
        pthread_mutex_unlock(&clients[i]->pool.lock);
        pthread_mutex_unlock(&clients[i]->lock);
    }
    pthread_mutex_unlock(&lock);
    process_mark_call(forks_in_call);
}

static void in_child(void)
{
    for (size_t i = 0; i < MOST_TOKENS && clients[i] != NULL; i++) {
        os_condition_init(&clients[i]->changed);
        forget_application(clients[i]);
        pool_in_child(&clients[i]->pool);
    }
    after_fork();
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(before_fork, after_fork, in_child);
}

static bool open_client(size_t token, const char *path)
{
    if (clients[token] == NULL) {
        struct client *client = calloc(1, sizeof *client);
        if (client == NULL) {
            debug("there is no memory for %s", path);
            return false;
        }
        pthread_mutex_init(&client->nodes.lock, NULL);
        pthread_mutex_init(&client->pool.lock, NULL);
        os_condition_init(&client->pool.given_back);
        pthread_mutex_init(&client->lock, NULL);
        os_condition_init(&client->changed);
        client->pool.nodes = &client->nodes;
        clients[token] = client;
    }
    return nodes_open(&clients[token]->nodes, token, path);
}

struct listing {
    char names[MOST_TOKENS][NAME_MAX + 1];
    /* It may be more than `names` has room for. */
    size_t count;
    bool readable;
};

static int by_bytes(const void *one, const void *other)
{
    return strcmp(one, other);
}

static void add_name(void *argument, const char *name, bool readable)
{
    struct listing *listing = argument;
    const char *suffix = strrchr(name, '.');
    if (name[0] != '.' && suffix != NULL && strcmp(suffix, SUFFIX) == 0 && listing->count++ < MOST_TOKENS) {
        snprintf(listing->names[listing->count - 1], sizeof *listing->names, "%s", name);
        listing->readable &= readable;
    }
}

static bool open_folder(const char *path, struct listing *listing)
{
    if (listing->count == 0 || listing->count > MOST_TOKENS) {
        debug("the folder %s has %zu files whose names end with " SUFFIX ", and must have 1 to %d", path, listing->count, MOST_TOKENS);
        return false;
    }
    qsort(listing->names, listing->count, sizeof *listing->names, by_bytes);
    for (size_t i = 0; i < listing->count; i++) {
        char file[PATH_MAX + NAME_MAX + 1];
        snprintf(file, sizeof file, "%s/%s", path, listing->names[i]);
        if (!open_client(i, file)) {
            return false;
        }
    }
    return true;
}

static bool open_all(const char *path)
{
    struct listing listing = {.readable = true};
    bool is_folder = os_list(path, add_name, &listing);
    listing.readable &= is_folder || errno == ENOTDIR;
    /* A process that has dropped its privileges keeps the tokens that it had, in their slots. */
    if (in_folder && count > 0 && !listing.readable && strcmp(path, opened_path) == 0) {
        for (size_t i = 0; i < count; i++) {
            nodes_refresh(&clients[i]->nodes, false);
        }
        return true;
    }
    bool opened = is_folder ? open_folder(path, &listing) : open_client(0, path);
    count = !opened ? 0 : is_folder ? listing.count : 1;
    in_folder = is_folder;
    snprintf(opened_path, sizeof opened_path, "%s", path);
    return opened;
}

bool clients_open(const char *path)
{
    pthread_mutex_lock(&lock);
    bool opened = open_all(path);
    pthread_mutex_unlock(&lock);
    return opened;
}

bool clients_are_in_folder(void)
{
    return in_folder;
}

size_t clients_count(void)
{
    return count;
}

struct client *clients_get(size_t token)
{
    return clients[token];
}

void client_begin(struct client *client, const char *introduction, uint64_t timeout)
{
    client_end(client, NEVER);
    pthread_mutex_lock(&client->lock);
    snprintf(client->introduction, sizeof client->introduction, "%s", introduction);
    client->timeout = timeout;
    pthread_mutex_unlock(&client->lock);
}

void client_end(struct client *client, uint64_t limit)
{
    static const unsigned char FINALIZE[] = {0, 0, 0, CALL_C_Finalize, 0, 0, 0, 0};
    pthread_mutex_lock(&client->lock);
    CK_ULONG ended = client->current;
    /* A node keeps session keys for a client that may come back, so it is worth a new connection to say that this one will not. */
    bool must_tell = state_has_objects(&client->state);
    forget_application(client);
    pthread_cond_broadcast(&client->changed);
    pthread_mutex_unlock(&client->lock);
    struct channel *channel = pool_take_idle(&client->pool, ended);
    if (channel == NULL && must_tell) {
        channel = pool_take(&client->pool, ended, earlier(bell_time() + SECOND, limit));
    }
    if (channel != NULL) {
        struct answer answer = {0};
        channel->limit = limit;
        channel_call(channel, REQUEST_STAY, FINALIZE, sizeof FINALIZE, &answer);
        answer_free(&answer);
        pool_give_back(&client->pool, channel);
    }
    pool_close(&client->pool);
}
