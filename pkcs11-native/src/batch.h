// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_BATCH_H
#define FERROHSM_BATCH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "backend.h"
#include "bell.h"
#include "codec.h"

/* The message C_Batch (docs/spec/wire.md, "Batches"). */

/* Where the answer of a batch has the answer of its last call. */
#define BATCH_ANSWER_AT ((size_t) 20)
/* What `running` is if the daemon does not know the session. */
#define NO_SESSION (~(CK_FLAGS) 0)

/* A program's call on its way through the transport. */
struct exchange {
    const struct backend *backend;
    struct message *message;
    uint32_t id;
    size_t request;
    size_t *response;
};

/* Reads the parts of the request. */
struct call exchange_parts(const struct exchange *exchange);

/* The first of them, which is a session or a slot. */
uint64_t exchange_subject(const struct exchange *exchange);

/* Begins to overwrite the request with an answer of our own, and ends that. */
struct call exchange_answer(const struct exchange *exchange, const char *signature);
CK_RV exchange_answered(const struct exchange *exchange, const struct call *answer);

/* Whether the daemon's answer is not an ERROR. */
bool exchange_succeeded(const struct exchange *exchange);

/* Calls that have been held back, each after its length. The memory never grows. */
struct held {
    unsigned char *data;
    size_t capacity;
    size_t length;
    uint32_t count;
};

/* Both return false if there is no room. */
bool held_add(struct held *held, const unsigned char *message, size_t length);
bool held_add_call(struct held *held, uint32_t id, const char *signature, const uint64_t *numbers, size_t count, const char *rest, size_t rest_length);

void held_wipe(struct held *held);

/* What the daemon is asked to send along. */
enum prefetch { PREFETCH_NOTHING, PREFETCH_PROMISE, PREFETCH_HANDLES, PREFETCH_ATTRIBUTES, PREFETCH_RANDOM, PREFETCH_MECHANISMS, PREFETCH_APPLICATION };

struct batch {
    uint64_t session;
    enum prefetch prefetch;
    uint64_t subject;
    /* They run in this order, before the program's call. */
    struct held held[2];

    /* The rest is filled in by batch_send. */
    CK_ULONG succeeded;     /* how many calls did */
    bool reported;          /* whether the following are known */
    struct stamp stamp;
    CK_FLAGS running;       /* the session's operations, as C_SessionCancel names them */
    struct call prefetched; /* valid until batch_end */
    size_t used;
};

/*
 * Sends the held calls and the program's, and leaves the answer of the last one that ran, as transport_call does. CKR_FUNCTION_NOT_SUPPORTED if the
 * daemon has been replaced by one that knows no batches.
 */
CK_RV batch_send(struct batch *batch, const struct exchange *exchange);

/* Wipes what the batch has left behind the answer. */
void batch_end(const struct batch *batch, const struct exchange *exchange);

#endif
