// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SEARCH_H
#define FERROHSM_SEARCH_H

#include "pool.h"

/* The node that had the application last. All zeros if there was none. */
struct home {
    uint64_t key;
    CK_ULONG move;
    char node[NODE_NAME_SIZE];
    bool standby;
};

enum reach {
    UNTIL_DEADLINE,
    ONE_ROUND,
    ONLY_PREFERRED /* one round, without standbys and what has failed */
};

/* The search for a node that is ready (docs/spec/remote.md, "The move"). */
struct search {
    struct pool *pool;
    enum reach reach;
    /* No further address is tried after the deadline, and nothing is waited for after the limit. */
    uint64_t deadline;
    uint64_t limit;
    /* It is replaced if the search succeeds. */
    struct home home;
    /* Whether that node has something that no other can be given, and whether it may be left only for one that is better. */
    bool would_lose;
    bool may_stay;
    /* For C_Attach. */
    char introduction[INTRODUCTION_SIZE];
    uint64_t count;
    /* Gives a node the state, and notes which version of it that was. */
    enum attachment (*restore)(struct channel *channel, struct search *search);
    void *argument;
    unsigned long version;
    /* Whether the new application has the earlier one's session objects. */
    bool resumed;
};

/*
 * Makes the first node that takes the state the pool's. Otherwise it logs why, and returns CKR_PIN_INCORRECT if the credential is refused,
 * CKR_ARGUMENTS_BAD if a setting is, CKR_GENERAL_ERROR if no node is trusted, or CKR_DEVICE_ERROR.
 */
CK_RV search_run(struct search *search);

/* Whether a preferred node is ready. It asks one address that does not count as failed, and waits a second at most. */
bool search_finds_preferred(struct pool *pool, uint64_t limit);

#endif
