// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_NODES_H
#define FERROHSM_NODES_H

#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>

#include "channel.h"
#include "family.h"
#include "query.h"
#include "source.h"

#define MOST_ADDRESSES 128

/* In the order in which they are tried. An address is not a node: a load balancer leads to several. */
struct addresses {
    size_t count;
    struct place {
        struct node_name node;
        union address address;
        /* Its name in family.h. */
        uint64_t key;
        enum health health;
    } places[MOST_ADDRESSES];
};

/*
 * A token's remote file and the addresses of its nodes, as they were last seen. Both outlive C_Finalize and fork, so a program may drop its
 * privileges or call chroot once it has used them.
 */
struct nodes {
    /* It is never held while a name is looked up. */
    pthread_mutex_t lock;
    struct source source;
    struct addresses known;
    /* For each name, a lookup that was too slow. The next search waits for the same one. */
    struct query *late[MOST_NODES];
};

/* As source_open and source_refresh. */
bool nodes_open(struct nodes *nodes, size_t token, const char *path);
void nodes_refresh(struct nodes *nodes, bool only_if_changed);

/* The fingerprint of the file's credential. */
uint64_t nodes_credential(struct nodes *nodes);

/* Whether there are addresses, and all count as failed. */
bool nodes_have_all_failed(struct nodes *nodes);

/*
 * Resolves the names. Preferred addresses come before standbys, those that have failed come last, and otherwise the order is random. The caller
 * frees the result, which is NULL if memory is short. `problem` says why a name has no address. It takes at most half of the time until
 * `limit`, which leaves the rest for the addresses that are known.
 */
struct addresses *nodes_list(struct nodes *nodes, uint64_t limit, char problem[PROBLEM_SIZE]);

/* Fills in what the file says about that place. */
void nodes_describe(struct nodes *nodes, const struct place *place, struct destination *destination);

/* Gives it the file's present CA, and perhaps its credential. */
void nodes_update(struct nodes *nodes, struct destination *destination, bool with_credential);

#endif
