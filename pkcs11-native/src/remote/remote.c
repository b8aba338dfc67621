// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "remote.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>

#include "debug.h"
#include "functions.h"
#include "names.h"
#include "process.h"
#include "protocol.h"
#include "slots.h"
#include "tlslibrary.h"
#include "trip.h"

/* Below the handles of sessions.c. */
#define SESSION_MARKER ((uint64_t) 1 << 44)

/* What was opened last, and by which process. The lifecycle's lock guards them. */
static char opened_path[PATH_MAX];
static uint64_t opened_timeout;
static unsigned long opened_in;
static _Atomic uint64_t call_timeout;

/* When this thread's call fails. */
static _Thread_local uint64_t limit = NEVER;

CK_RV remote_open(const char *path, unsigned timeout, unsigned seconds_for_call)
{
    if (!clients_open(path) || !tls_library_load()) {
        return CKR_GENERAL_ERROR;
    }
    snprintf(opened_path, sizeof opened_path, "%s", path);
    opened_timeout = timeout * SECOND;
    call_timeout = seconds_for_call * SECOND;
    opened_in = process_generation();
    bell_open_remote();
    return CKR_OK;
}

bool remote_open_inherited(CK_RV *rv)
{
    if (opened_path[0] == '\0' || opened_in == process_generation()) {
        opened_path[0] = '\0';
        return false;
    }
    *rv = clients_open(opened_path) ? CKR_OK : CKR_GENERAL_ERROR;
    if (*rv == CKR_OK) {
        bell_open_remote();
    }
    return true;
}

void remote_close(void)
{
    int before;
    pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &before);
    for (size_t token = 0; token < clients_count(); token++) {
        client_end(clients_get(token), limit);
    }
    pthread_setcancelstate(before, NULL);
}

void remote_start_call(void)
{
    uint64_t timeout = call_timeout;
    limit = timeout == 0 ? NEVER : bell_time() + timeout;
}

static CK_RV forward(const struct exchange *exchange)
{
    bool waits_for_event = exchange->id == CALL_C_WaitForSlotEvent && (exchange_subject(exchange) & CKF_DONT_BLOCK) == 0;
    uint64_t until = waits_for_event ? NEVER : limit;
    return clients_are_in_folder() ? slots_call(exchange, until) : trip_call(clients_get(0), exchange, until);
}

static CK_RV succeed(const struct exchange *exchange)
{
    struct call answer = exchange_answer(exchange, "");
    return exchange_answered(exchange, &answer);
}

static CK_RV initialize(const struct exchange *exchange)
{
    size_t length;
    struct call in = exchange_parts(exchange);
    get_byte(&in);
    get_length_and_bytes(&in, &length);
    get_bytes(&in, 2);
    const char *lines = (const char *) get_length_and_bytes(&in, &length);
    if (lines == NULL) {
        return CKR_GENERAL_ERROR;
    }
    for (size_t token = 0; token < clients_count(); token++) {
        char introduction[INTRODUCTION_SIZE];
        introduction_for_token(introduction, lines, token);
        client_begin(clients_get(token), introduction, opened_timeout);
    }
    CK_RV rv = clients_are_in_folder() ? slots_connect(opened_timeout, limit) : trip_connect(clients_get(0), limit, false);
    return rv == CKR_OK ? succeed(exchange) : rv == CKR_PIN_INCORRECT ? CKR_GENERAL_ERROR : rv;
}

/* The credential has logged the client in. What follows the PIN, a user's name, stays. */
static CK_RV log_in_without_pin(const struct exchange *exchange)
{
    size_t length;
    struct call in = exchange_parts(exchange);
    get_bytes(&in, 2 * sizeof(uint64_t));
    struct call out = {.message = exchange->message, .at = in.at};
    get_byte(&in);
    get_length_and_bytes(&in, &length);
    put_byte_array(&out, "", 0);
    memmove(exchange->message->data + out.at, exchange->message->data + in.at, in.end - in.at);
    return forward(&(struct exchange){exchange->backend, exchange->message, exchange->id, out.at + in.end - in.at, exchange->response});
}

/* A session that is not batched needs a handle of our own too, or no other node could open it. */
static CK_RV open_session(const struct exchange *exchange)
{
    static _Atomic uint64_t made;
    uint64_t handle = SESSION_MARKER | made++ % SESSION_MARKER;
    CK_SLOT_ID slot = 0;
    CK_FLAGS flags = 0;
    struct call in = exchange_parts(exchange);
    get_ulong(&in, &slot);
    get_ulong(&in, &flags);
    struct call out = {.id = CALL_C_OpenSession2, .message = exchange->message};
    call_write_head(&out, REQUEST_C_OpenSession2);
    put_ulong(&out, slot);
    put_ulong(&out, flags);
    put_u64(&out, handle);
    put_ulong(&out, 0);
    CK_RV rv = forward(&(struct exchange){exchange->backend, exchange->message, out.id, out.at, exchange->response});
    if (rv != CKR_OK || !exchange_succeeded(exchange)) {
        return rv;
    }
    struct call answer = exchange_answer(exchange, RESPONSE_C_OpenSession);
    put_u64(&answer, handle);
    return exchange_answered(exchange, &answer);
}

static CK_RV dispatch(const struct exchange *exchange)
{
    switch (exchange->id) {
    case CALL_C_Initialize:
        return initialize(exchange);
    case CALL_C_Finalize:
        /* remote_close follows, and does not wait for a node that is gone. */
        return succeed(exchange);
    case CALL_C_Login:
    case CALL_C_LoginUser:
        return log_in_without_pin(exchange);
    case CALL_C_InitToken2:
    case CALL_C_InitPIN:
    case CALL_C_SetPIN:
        debug("%s: CKR_ACTION_PROHIBITED: no PIN crosses the network, so do this on a node", name_of_call(exchange->id));
        return CKR_ACTION_PROHIBITED;
    case CALL_C_OpenSession:
        return open_session(exchange);
    default:
        return forward(exchange);
    }
}

/* A thread that was cancelled here would leave others waiting for its move. */
static CK_RV remote_call(struct message *message, size_t request, size_t *response)
{
    int before;
    *response = 0;
    pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &before);
    CK_RV rv = dispatch(&(struct exchange){&remote_backend, message, (uint32_t) protocol_call(message->data), request, response});
    pthread_setcancelstate(before, NULL);
    return rv;
}

static CK_RV remote_call_batch(size_t id, struct message *message, size_t request, size_t *response)
{
    (void) id;
    return remote_call(message, request, response);
}

const struct backend remote_backend = {
    .call = remote_call,
    .call_batch = remote_call_batch,
    /* An outage must not take a session that the program already has. */
    .holds_open_session = false,
    /* A cluster has no bell, and its revision changes all the time. */
    .shows_changes = false,
    /* Another node could not continue a search. */
    .fetches_whole_searches = true,
    /* Each token has its own nodes and connections. */
    .has_independent_slots = true,
};
