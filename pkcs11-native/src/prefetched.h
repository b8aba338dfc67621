// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_PREFETCHED_H
#define FERROHSM_PREFETCHED_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "batch.h"

/* What the daemon has sent ahead for one session. */

#define PREFETCH_MAX ((size_t) 4096)
/* The most handles of a search that are kept. */
#define WHOLE_SEARCH ((CK_ULONG) 1 << 20)
#define HANDLE sizeof(uint64_t)

/* Bytes as the daemon has sent them. */
struct stock {
    size_t length;
    unsigned char bytes[PREFETCH_MAX];
};

struct prefetched {
    struct {
        bool known;     /* whether a search is running, and these are its next handles */
        bool complete;  /* whether no others follow */
        uint32_t taken; /* handles that the program has got, and the daemon's search has not passed yet */
        size_t next;
        size_t count;
        unsigned char *handles;
    } search;
    uint64_t object;
    struct stock attributes;
    struct stock random;
};

/* An attribute as an answer has it. NULL if the object has none, and empty if only the daemon can tell. */
struct encoded {
    uint32_t type;
    const unsigned char *bytes;
    size_t length;
};

/* Takes what a batch has brought. */
void prefetched_keep(struct prefetched *prefetched, struct batch *batch);

/* Finds the kept attribute of that type. False if only the daemon can tell. */
bool prefetched_look_up(struct prefetched *prefetched, struct encoded *attribute);

void prefetched_forget_search(struct prefetched *prefetched);
void prefetched_forget_attributes(struct prefetched *prefetched);

/* Forgets attributes and random bytes, and perhaps a search's handles, but not how many were taken. */
void prefetched_forget(struct prefetched *prefetched, bool with_search);

/* Whether the daemon's search must pass the handles that were taken before it gets this call. */
bool prefetched_must_advance(const struct prefetched *prefetched, const struct exchange *exchange);

/* Notes that a batch has travelled. */
void prefetched_travelled(struct prefetched *prefetched, bool advanced);

#endif
