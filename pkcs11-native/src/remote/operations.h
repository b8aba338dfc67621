// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OPERATIONS_H
#define FERROHSM_OPERATIONS_H

#include "answer.h"
#include "requests.h"

/* The operations of one session, kept so that another node can begin them again. Flags name them, as in C_SessionCancel. */
struct operations {
    struct operation *running;
    /* The move whose node has them, except for those that are `behind`. */
    CK_ULONG move;
    CK_FLAGS behind;
    /* Those that ended with a move, and whose next step has not come yet. */
    CK_FLAGS lost;
    /* Counts those of all sessions that a move would lose. */
    size_t *unkept;
};

/* Follows the calls that an answer of that move's node reports on. The step of a lost operation gets CKR_DEVICE_ERROR. */
void operations_note(struct operations *operations, const struct exchange *exchange, struct answer *answer, CK_ULONG move);

/* Ends the operations that a failed exchange was part of. */
void operations_abandon(struct operations *operations, const struct exchange *exchange);

/* Writes the calls that bring one operation up to date on that move's node, and returns its flag; 0 if none is behind. */
CK_FLAGS operations_replay(struct operations *operations, uint64_t session, CK_ULONG move, struct script *script);
void operations_replayed(struct operations *operations, CK_FLAGS flag, bool succeeded);

void operations_clear(struct operations *operations);

#endif
