// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_STATE_H
#define FERROHSM_STATE_H

#include "answer.h"
#include "objects.h"
#include "operations.h"
#include "requests.h"

/*
 * What the node has confirmed, and another must be told: sessions, the login, stored objects' handles and readable session objects
 * (docs/spec/remote.md, "The move"). Initially all zeros.
 */
struct state {
    struct table sessions;
    struct table stored;
    struct objects objects;
    /* How many operations a move would lose. */
    size_t unkept_operations;
    /* A client has one token. */
    CK_SLOT_ID slot;
    bool logged_in;
    /* The calls under way that open a session. While there are any, closing the last session may not end the login. */
    int openings;
    bool counted;
    uint64_t count;
    /* It changes with what state_write writes. */
    unsigned long version;
};

/* Follows the calls that an answer of that move's node reports on. */
void state_note(struct state *state, const struct exchange *exchange, struct answer *answer, CK_ULONG move);

/* Notes a call that closes sessions as done, without a node. False for other calls, and for a session that is not open. */
bool state_close_sessions(struct state *state, const struct exchange *exchange);

/* The operations of a session; NULL if it is not open. */
struct operations *state_operations(struct state *state, uint64_t session);

bool state_has_objects(const struct state *state);

/* Whether the node has a session object or an operation that no other can be given. */
bool state_would_lose(const struct state *state);

/* Writes the calls that give a new application this state. */
void state_write(const struct state *state, struct script *script);

/* Forgets the object of a C_CreateObject2 among those calls. False for any other call. */
bool state_lose_object(struct state *state, const struct request *request);

/* A count for C_Attach beyond all handles that earlier nodes can have given. */
uint64_t state_next_count(const struct state *state);

/* Notes that a node has taken the state with that count, and whether it still had the session objects. */
void state_moved(struct state *state, uint64_t count, bool resumed);

void state_clear(struct state *state);

#endif
