// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_REQUESTS_H
#define FERROHSM_REQUESTS_H

#include <stdbool.h>

#include "batch.h"

/* Reads the calls that a message carries, and collects calls to send later. */

/* One call, alone or in a batch. */
struct request {
    uint32_t id;
    const unsigned char *bytes;
    size_t length;
    /* The first part, which for most calls is the session, and the others. */
    uint64_t subject;
    struct call rest;
    bool last;
};

/* The calls of an exchange. */
struct requests {
    struct call in;
    bool batch;
};

struct requests requests_of(const struct exchange *exchange);
bool requests_next(struct requests *requests, struct request *request);

bool exchange_opens_session(const struct exchange *exchange);

/* Calls as a batch has them, each after its length. Initially all zeros. If memory is short, `failed` is set and stays. */
struct script {
    struct message buffer;
    size_t length;
    bool failed;
};

/* Adds a call that begins with `count` numbers. The caller may put further parts before it ends the call. */
struct call script_begin(struct script *script, uint32_t id, const char *signature, const uint64_t *numbers, size_t count);
void script_end(struct script *script, const struct call *call);

/* Adds a call that has only numbers. */
void script_add(struct script *script, uint32_t id, const char *signature, const uint64_t *numbers, size_t count);
void script_add_request(struct script *script, const struct request *request);
void script_add_all(struct script *script, const struct script *others);

struct requests script_requests(struct script *script);

/* Wipes and empties it. */
void script_free(struct script *script);

/* Gives an empty message its first memory, from which it can grow. */
CK_RV buffer_prepare(struct message *buffer);

/* Wipes and frees it. */
void buffer_free(struct message *buffer, size_t used);

#endif
