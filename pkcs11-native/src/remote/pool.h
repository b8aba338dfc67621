// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_POOL_H
#define FERROHSM_POOL_H

#include <pthread.h>

#include "channel.h"
#include "nodes.h"

/* A token's connections to the node in use. Each call has one to itself, so threads do not wait for each other. */
struct pool {
    /* It is never held in TLS, because a fork takes both locks. */
    pthread_mutex_t lock;
    pthread_cond_t given_back;
    struct nodes *nodes;
    struct link *links;
    /* Its move is 0 if there is no node in use. It has no CA, since each connection takes the file's. */
    struct destination current;
    uint64_t sharing_until;
};

/*
 * A connection to the application of that move: an idle one, or else a new one, or else the next that is given back. NULL if the application can no
 * longer be reached, or if `limit` passes.
 */
struct channel *pool_take(struct pool *pool, CK_ULONG move, uint64_t limit);

/* Only an idle one, or NULL. */
struct channel *pool_take_idle(struct pool *pool, CK_ULONG move);

/* A channel that is not connected yet, for a move; NULL if memory is short. */
struct channel *pool_reserve(struct pool *pool, uint64_t limit);

/* Closes it if it is broken, or belongs to another move or credential than the pool's. */
void pool_give_back(struct pool *pool, struct channel *channel);

/* Takes over a reserved channel and its destination. The connections of earlier moves are closed as soon as they are idle. */
void pool_switch(struct pool *pool, struct channel *channel, struct destination *destination);

/* Goes on with the file's credential, if that is new. False if the application cannot be joined with it. */
bool pool_renew(struct pool *pool, uint64_t limit);

/* Closes all connections, so that calls which are under way fail. */
void pool_close(struct pool *pool);

/* Closes the parent's sockets, with the lock that the fork holds. */
void pool_in_child(struct pool *pool);

#endif
