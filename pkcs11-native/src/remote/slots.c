// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "slots.h"

#include <stdatomic.h>
#include <string.h>

#include "debug.h"
#include "family.h"
#include "functions.h"
#include "process.h"
#include "trip.h"
#include "waiting.h"

/* A listing does not wait for a missing token more often. */
#define ABSENCE (30 * SECOND)
/* Before the subject of what a batch prefetches: its session, and what that is. */
#define BEFORE_SUBJECT (sizeof(uint64_t) + 1)

static struct slot {
    /* Whether a node has told the token's slot there, and which that is. */
    atomic_bool known;
    _Atomic CK_SLOT_ID at_node;
    _Atomic uint64_t absent_until;
    /* Whether it has appeared since C_Initialize, and no C_WaitForSlotEvent has said so. */
    atomic_bool appeared;
} slots[MOST_TOKENS];

static void overwrite(struct message *message, size_t at, uint64_t number)
{
    put_u64(&(struct call){.message = message, .at = at}, number);
}

/* Sends a call that has a flag or flags, and perhaps room for one number. Returns the number in its answer. */
static CK_RV ask(size_t token, uint32_t id, uint64_t limit, CK_ULONG *number)
{
    struct message buffer = {0};
    struct call call = {.rv = buffer_prepare(&buffer), .id = id, .message = &buffer};
    if (id == CALL_C_GetSlotList) {
        call_write_head(&call, REQUEST_C_GetSlotList);
        put_byte(&call, CK_TRUE);
        put_u32(&call, 1);
    } else {
        call_write_head(&call, REQUEST_C_WaitForSlotEvent);
        put_ulong(&call, CKF_DONT_BLOCK);
    }
    if (call.rv == CKR_OK) {
        call.rv = trip_call(clients_get(token), &(struct exchange){.message = &buffer, .id = id, .request = call.at, .response = &call.end}, limit);
    }
    call.at = 0;
    call_read_head(&call, id == CALL_C_GetSlotList ? RESPONSE_C_GetSlotList : RESPONSE_C_WaitForSlotEvent);
    if (id == CALL_C_GetSlotList) {
        call_require(&call, get_byte(&call) == 1 && get_u32(&call) == 1, CKR_DEVICE_ERROR);
    }
    get_ulong(&call, number);
    buffer_free(&buffer, 0);
    return call.rv;
}

static CK_RV reach(size_t token, uint64_t limit)
{
    struct slot *slot = &slots[token];
    CK_SLOT_ID at_node = 0;
    if (slot->known) {
        return CKR_OK;
    }
    CK_RV rv = trip_connect(clients_get(token), limit, true);
    rv = rv == CKR_OK ? ask(token, CALL_C_GetSlotList, limit, &at_node) : rv;
    if (rv == CKR_OK) {
        slot->at_node = at_node;
        slot->appeared = process_is_initialised();
        slot->known = true;
    } else {
        slot->absent_until = bell_time() + ABSENCE;
        debug("slot %zu has no token for now", token);
    }
    return rv;
}

/* Leaves time for the tokens after this one. */
static uint64_t share_of(size_t token, uint64_t limit)
{
    uint64_t now = bell_time();
    return limit == NEVER || limit < now || token >= clients_count() ? limit : now + (limit - now) / (clients_count() - token);
}

static bool is_worth_trying(size_t token)
{
    return bell_time() >= slots[token].absent_until && !nodes_have_all_failed(&clients_get(token)->nodes);
}

static bool is_present(size_t token, uint64_t limit)
{
    return slots[token].known || (is_worth_trying(token) && reach(token, limit) == CKR_OK);
}

/* CKR_OK if a token is present, and CKR_DEVICE_ERROR if one may yet come. */
static CK_RV reach_all(bool also_failed, uint64_t limit)
{
    CK_RV best = CKR_GENERAL_ERROR;
    for (size_t token = 0; token < clients_count(); token++) {
        CK_RV rv = also_failed || is_worth_trying(token) ? reach(token, share_of(token, limit)) : CKR_DEVICE_ERROR;
        if (rv == CKR_ARGUMENTS_BAD) {
            return rv;
        }
        best = best != CKR_OK && (rv == CKR_OK || rv == CKR_DEVICE_ERROR) ? rv : best;
    }
    return best;
}

CK_RV slots_connect(uint64_t timeout, uint64_t limit)
{
    uint64_t deadline = earlier(bell_time() + timeout, limit);
    for (size_t token = 0; token < MOST_TOKENS; token++) {
        slots[token].known = slots[token].appeared = false;
        slots[token].absent_until = 0;
    }
    CK_RV rv = reach_all(false, limit);
    while (rv == CKR_DEVICE_ERROR && bell_time() < deadline && (rv = reach_all(true, limit)) == CKR_DEVICE_ERROR) {
        tcp_await(-1, 0, earlier(bell_time() + SECOND, deadline));
    }
    return rv;
}

static CK_RV list_slots(const struct exchange *exchange, uint64_t limit)
{
    CK_SLOT_ID listed[MOST_TOKENS];
    uint32_t count = 0;
    struct call in = exchange_parts(exchange);
    bool only_present = get_byte(&in) != 0;
    uint32_t room = get_u32(&in);
    size_t known = 0;
    for (size_t token = 0; token < clients_count(); token++) {
        known += slots[token].known;
    }
    for (size_t token = 0; token < clients_count(); token++) {
        /* A list must not grow between the query for its length and the call that fetches it. */
        if (only_present && !slots[token].known && (room == 0 || known < room)) {
            known += is_present(token, share_of(token, limit));
        }
        if (!only_present || slots[token].known) {
            listed[count++] = (CK_SLOT_ID) token;
        }
    }
    struct call answer = exchange_answer(exchange, RESPONSE_C_GetSlotList);
    bool fits = room > 0 && room >= count;
    put_byte(&answer, fits);
    put_u32(&answer, count);
    for (size_t i = 0; fits && i < count; i++) {
        put_ulong(&answer, listed[i]);
    }
    return exchange_answered(exchange, &answer);
}

static CK_RV wait_for_event(const struct exchange *exchange, uint64_t limit)
{
    bool blocks = (exchange_subject(exchange) & CKF_DONT_BLOCK) == 0;
    do {
        for (size_t token = 0; token < clients_count(); token++) {
            CK_RV rv = !is_present(token, share_of(token, limit)) ? CKR_NO_EVENT
                : atomic_exchange(&slots[token].appeared, false)  ? CKR_OK
                                                                  : ask(token, CALL_C_WaitForSlotEvent, share_of(token, limit), &(CK_ULONG){0});
            if (rv == CKR_OK) {
                struct call answer = exchange_answer(exchange, RESPONSE_C_WaitForSlotEvent);
                put_u64(&answer, token);
                return exchange_answered(exchange, &answer);
            }
            if (rv == CKR_CRYPTOKI_NOT_INITIALIZED) {
                return rv;
            }
        }
    } while (blocks && !tcp_await(-1, 0, bell_time() + SECOND));
    return CKR_NO_EVENT;
}

static CK_RV describe_empty_slot(const struct exchange *exchange)
{
    static const char DESCRIPTION[64 + 1] = "FerroHSM: no node of this token can be used                     ";
    static const char MAKER[32 + 1] = "FerroHSM                        ";
    struct call answer = exchange_answer(exchange, RESPONSE_C_GetSlotInfo);
    put_space_string(&answer, DESCRIPTION, sizeof DESCRIPTION - 1);
    put_space_string(&answer, MAKER, sizeof MAKER - 1);
    put_ulong(&answer, CKF_REMOVABLE_DEVICE);
    put_bytes(&answer, (const CK_BYTE[]){PRODUCT_VERSION, PRODUCT_VERSION}, 4);
    return exchange_answered(exchange, &answer);
}

/* Programs that list the slots give up at any error but this one, and so would lose the other tokens too. */
static CK_RV call_about_slot(const struct exchange *exchange, const struct request *request, uint64_t limit)
{
    size_t token = request->subject;
    if (token >= clients_count()) {
        return CKR_SLOT_ID_INVALID;
    }
    bool is_listing = request->id == CALL_C_GetSlotInfo || request->id == CALL_C_GetTokenInfo;
    CK_RV rv = CKR_TOKEN_NOT_PRESENT;
    if (is_listing ? is_present(token, limit) : reach(token, limit) == CKR_OK) {
        overwrite(exchange->message, request->rest.at - sizeof(uint64_t), slots[token].at_node);
        if (exchange->id == CALL_C_Batch && request->id != CALL_C_OpenSession2) {
            overwrite(exchange->message, exchange_parts(exchange).at + BEFORE_SUBJECT, slots[token].at_node);
        }
        rv = trip_call(clients_get(token), exchange, limit);
    }
    if (is_listing && rv != CKR_CRYPTOKI_NOT_INITIALIZED && (rv != CKR_OK || !exchange_succeeded(exchange))) {
        return request->id == CALL_C_GetSlotInfo ? describe_empty_slot(exchange) : CKR_TOKEN_NOT_PRESENT;
    }
    return rv;
}

static bool has_session(struct client *client, uint64_t session)
{
    pthread_mutex_lock(&client->lock);
    bool has = state_operations(&client->state, session) != NULL;
    pthread_mutex_unlock(&client->lock);
    return has;
}

/* The answer of C_GetSessionInfo begins with the slot. */
static void name_slot(const struct exchange *exchange, size_t token)
{
    struct call in = {.id = CALL_C_GetSessionInfo, .message = exchange->message, .end = *exchange->response};
    get_bytes(&in, exchange->id == CALL_C_Batch ? BATCH_ANSWER_AT : 0);
    call_read_head(&in, RESPONSE_C_GetSessionInfo);
    if (get_bytes(&in, sizeof(uint64_t)) != NULL) {
        overwrite(exchange->message, in.at - sizeof(uint64_t), token);
    }
}

static CK_RV call_in_session(const struct exchange *exchange, uint64_t session, uint64_t limit)
{
    for (size_t token = 0; token < clients_count(); token++) {
        if (has_session(clients_get(token), session)) {
            CK_RV rv = trip_call(clients_get(token), exchange, limit);
            if (rv == CKR_OK) {
                name_slot(exchange, token);
            }
            return rv;
        }
    }
    return CKR_SESSION_HANDLE_INVALID;
}

CK_RV slots_call(const struct exchange *exchange, uint64_t limit)
{
    struct requests requests = requests_of(exchange);
    struct request first = {0};
    requests_next(&requests, &first);
    switch (first.id) {
    case CALL_C_GetSlotList:
        return list_slots(exchange, limit);
    case CALL_C_WaitForSlotEvent:
        return wait_for_event(exchange, limit);
    case CALL_C_GetSlotInfo:
    case CALL_C_GetTokenInfo:
    case CALL_C_GetMechanismList:
    case CALL_C_GetMechanismInfo:
    case CALL_C_OpenSession2:
    case CALL_C_CloseAllSessions:
        return call_about_slot(exchange, &first, limit);
    default:
        return call_in_session(exchange, first.subject, limit);
    }
}
