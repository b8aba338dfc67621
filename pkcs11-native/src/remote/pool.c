// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "pool.h"

#include <stdlib.h>
#include <string.h>

#include "bell.h"
#include "debug.h"
#include "family.h"
#include "waiting.h"

#define MOST_LINKS 256
/* After a connection could not join, threads share the others for so long. */
#define SHARING (2 * SECOND)
/* A spare connection takes one of the relay's places. */
#define SPARE (30 * SECOND)

struct link {
    struct channel channel;
    struct link *next;
    /* The move that it is attached to; 0 while it connects. */
    CK_ULONG move;
    bool in_use;
};

static bool is_current(const struct pool *pool, const struct link *link)
{
    return link->move != 0 && link->move == pool->current.move && link->channel.credential == pool->current.accepted;
}

/* Releases the lock, and closes the idle connections that are of no more use. Calls take the first idle one, so the others grow old. */
static void release_and_sweep(struct pool *pool)
{
    struct link *useless = NULL;
    bool one_stays = false;
    for (struct link **place = &pool->links, *link; (link = *place) != NULL;) {
        if (!link->in_use && (link->channel.broken || !is_current(pool, link) || (one_stays && bell_time() - link->channel.heard > SPARE))) {
            *place = link->next;
            link->next = useless;
            useless = link;
        } else {
            one_stays |= !link->in_use;
            place = &link->next;
        }
    }
    pthread_cond_broadcast(&pool->given_back);
    pthread_mutex_unlock(&pool->lock);
    while (useless != NULL) {
        struct link *link = useless;
        useless = link->next;
        channel_close(&link->channel);
        free(link);
    }
}

static struct link *add_link(struct pool *pool, uint64_t limit)
{
    struct link *link = calloc(1, sizeof *link);
    if (link != NULL) {
        link->channel.limit = limit;
        link->in_use = true;
        link->next = pool->links;
        pool->links = link;
    }
    return link;
}

struct channel *pool_reserve(struct pool *pool, uint64_t limit)
{
    pthread_mutex_lock(&pool->lock);
    struct link *link = add_link(pool, limit);
    pthread_mutex_unlock(&pool->lock);
    return link == NULL ? NULL : &link->channel;
}

void pool_give_back(struct pool *pool, struct channel *channel)
{
    pthread_mutex_lock(&pool->lock);
    ((struct link *) channel)->in_use = false;
    release_and_sweep(pool);
}

/* Joins with the file's credential, which then becomes the pool's, or with the pool's. Called with the lock, which it releases meanwhile. */
static struct link *join(struct pool *pool, bool renewing, unsigned tries, uint64_t limit)
{
    struct link *link = add_link(pool, limit);
    if (link == NULL) {
        return NULL;
    }
    struct destination copy = pool->current;
    pthread_mutex_unlock(&pool->lock);
    nodes_update(pool->nodes, &copy, renewing);
    bool joined = channel_join(&link->channel, &copy, tries);
    if (!joined) {
        debug("cannot join the application at %s%s: %s", copy.label, renewing ? " with the new credential" : "", link->channel.reason);
        if (link->channel.silent) {
            family_note_failure(copy.key, true);
        }
        pool_give_back(pool, &link->channel);
    }
    pthread_mutex_lock(&pool->lock);
    if (joined) {
        link->move = copy.move;
    }
    if (joined && renewing && copy.move == pool->current.move) {
        strcpy(pool->current.credential, copy.credential);
        pool->current.accepted = link->channel.credential;
    }
    destination_clear(&copy);
    return joined ? link : NULL;
}

static struct link *take_idle(struct pool *pool, size_t *attached)
{
    *attached = 0;
    for (struct link *link = pool->links; link != NULL; link = link->next) {
        if (is_current(pool, link) && !link->in_use) {
            link->in_use = true;
            return link;
        }
        *attached += link->move == pool->current.move;
    }
    return NULL;
}

static struct link *acquire(struct pool *pool, CK_ULONG move, uint64_t limit)
{
    while (move == pool->current.move) {
        size_t attached;
        struct link *link = take_idle(pool, &attached);
        if (link != NULL) {
            return link;
        }
        if (attached == 0) {
            return join(pool, false, TRIES_FOR_OWN_NODE, limit);
        }
        uint64_t now = bell_time();
        if (now >= limit) {
            break;
        }
        if (attached >= MOST_LINKS || now < pool->sharing_until) {
            /* The others may be busy for long, so the wait ends in time to try joining again. */
            await_signal(&pool->given_back, &pool->lock, earlier(now + SHARING, limit));
        } else if ((link = join(pool, false, TRIES, limit)) != NULL) {
            return link;
        } else if (move == pool->current.move) {
            pool->sharing_until = bell_time() + SHARING;
        }
    }
    return NULL;
}

static struct channel *take_open(struct pool *pool, CK_ULONG move, uint64_t limit, bool only_idle)
{
    /* A relay that ends each new connection at once must not keep the call here. */
    for (int tries = MOST_LINKS + TRIES; move != 0 && tries > 0; tries--) {
        pthread_mutex_lock(&pool->lock);
        struct link *link = !only_idle ? acquire(pool, move, limit) : move == pool->current.move ? take_idle(pool, &(size_t){0}) : NULL;
        pthread_mutex_unlock(&pool->lock);
        if (link == NULL) {
            break;
        }
        link->channel.limit = limit;
        if (channel_is_open(&link->channel)) {
            return &link->channel;
        }
        pool_give_back(pool, &link->channel);
    }
    return NULL;
}

struct channel *pool_take(struct pool *pool, CK_ULONG move, uint64_t limit)
{
    return take_open(pool, move, limit, false);
}

struct channel *pool_take_idle(struct pool *pool, CK_ULONG move)
{
    return take_open(pool, move, NEVER, true);
}

void pool_switch(struct pool *pool, struct channel *channel, struct destination *destination)
{
    struct link *link = (struct link *) channel;
    pthread_mutex_lock(&pool->lock);
    /* A move from before C_Finalize can end after a later one. */
    if (destination->move > pool->current.move) {
        pool->current = *destination;
        pool->current.ca = NULL;
        pool->current.accepted = channel->credential;
        strcpy(pool->current.node, channel->node);
        pool->sharing_until = 0;
    }
    link->move = destination->move;
    link->in_use = false;
    release_and_sweep(pool);
}

bool pool_renew(struct pool *pool, uint64_t limit)
{
    uint64_t credential = nodes_credential(pool->nodes);
    pthread_mutex_lock(&pool->lock);
    bool due = pool->current.move != 0 && pool->current.accepted != credential;
    struct link *link = due ? join(pool, true, TRIES_FOR_OWN_NODE, limit) : NULL;
    if (link != NULL) {
        link->in_use = false;
        debug("using the new credential");
    }
    release_and_sweep(pool);
    return !due || link != NULL;
}

void pool_close(struct pool *pool)
{
    pthread_mutex_lock(&pool->lock);
    destination_clear(&pool->current);
    for (const struct link *link = pool->links; link != NULL; link = link->next) {
        if (link->in_use && link->move != 0 && descriptor_is_ours(&link->channel.socket)) {
            os_shutdown(link->channel.socket.fd);
        }
    }
    release_and_sweep(pool);
}

/* Otherwise the node would not notice when the parent exits. TLS is not usable yet, so the next pool_close frees the rest. */
void pool_in_child(struct pool *pool)
{
    os_condition_init(&pool->given_back);
    for (struct link *link = pool->links; link != NULL; link = link->next) {
        descriptor_close(&link->channel.socket);
        link->in_use = false;
    }
    pool->current.move = 0;
}
