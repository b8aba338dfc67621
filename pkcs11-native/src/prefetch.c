// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "prefetch.h"

#include <string.h>

#include "functions.h"

#define RANDOM_MAX 256
#define WANTED_MAX 64

/* The part that follows the session. */
static struct call after_session(const struct exchange *exchange)
{
    struct call in = exchange_parts(exchange);
    get_bytes(&in, HANDLE);
    return in;
}

static bool has_search(const struct session *session)
{
    return session->prefetched.search.known && (session->backend->fetches_whole_searches || stamp_is_fresh(&session->stamp));
}

static bool find(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    struct call in = after_session(exchange);
    size_t wanted = get_u32(&in);
    struct prefetched *prefetched = &session->prefetched;
    size_t left = prefetched->search.count - prefetched->search.next;
    if (wanted == 0 || (wanted > left && !prefetched->search.complete) || !has_search(session)) {
        return false;
    }
    uint32_t count = (uint32_t) (wanted < left ? wanted : left);
    struct call answer = exchange_answer(exchange, RESPONSE_C_FindObjects);
    put_byte(&answer, 1);
    put_u32(&answer, count);
    put_bytes(&answer, prefetched->search.handles + prefetched->search.next * HANDLE, count * HANDLE);
    prefetched->search.next += count;
    prefetched->search.taken += count;
    *rv = exchange_answered(exchange, &answer);
    return true;
}

static bool end_search(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    if (!has_search(session)) {
        return false;
    }
    prefetched_forget_search(&session->prefetched);
    session->prefetched.search.taken = 0;
    session->cancelled |= CKF_FIND_OBJECTS;
    struct call answer = exchange_answer(exchange, RESPONSE_C_FindObjectsFinal);
    *rv = exchange_answered(exchange, &answer);
    return true;
}

/* Every value is sent in full: the decoder knows what the caller has room for. */
static bool read_attributes(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    struct encoded wanted[WANTED_MAX];
    uint64_t object = 0;
    struct call in = after_session(exchange);
    get_u64(&in, &object);
    uint32_t count = get_u32(&in);
    /* A request for a nested template is longer. */
    if (session->prefetched.attributes.length == 0 || object == CK_INVALID_HANDLE || object != session->prefetched.object
        || count > WANTED_MAX || in.end - in.at != count * HANDLE) {
        return false;
    }
    for (uint32_t i = 0; i < count; i++) {
        wanted[i].type = get_u32(&in);
        get_u32(&in);
        if (!prefetched_look_up(&session->prefetched, &wanted[i])) {
            return false;
        }
    }
    if (!stamp_is_fresh(&session->stamp)) {
        return false;
    }
    CK_RV result = CKR_OK;
    struct call answer = exchange_answer(exchange, RESPONSE_C_GetAttributeValue);
    put_u32(&answer, count);
    for (uint32_t i = 0; i < count; i++) {
        if (wanted[i].bytes == NULL) {
            put_u32(&answer, wanted[i].type);
            put_byte(&answer, 0);
            result = CKR_ATTRIBUTE_TYPE_INVALID;
        } else {
            put_bytes(&answer, wanted[i].bytes, wanted[i].length);
        }
    }
    put_ulong(&answer, result);
    *rv = exchange_answered(exchange, &answer);
    return true;
}

static uint32_t random_length(const struct exchange *exchange)
{
    struct call in = after_session(exchange);
    return get_u32(&in);
}

/* The kernel's bytes are mixed in, so that clones of a virtual machine do not hand out the same stock. */
static bool take_random(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    unsigned char bytes[RANDOM_MAX];
    struct stock *stock = &session->prefetched.random;
    size_t length = random_length(exchange);
    if (length == 0 || length > RANDOM_MAX || length > stock->length || !stamp_is_recent(&session->stamp)
        || getrandom(bytes, length, GRND_NONBLOCK) != (ssize_t) length) {
        return false;
    }
    stock->length -= length;
    for (size_t i = 0; i < length; i++) {
        bytes[i] ^= stock->bytes[stock->length + i];
    }
    explicit_bzero(stock->bytes + stock->length, length);
    struct call answer = exchange_answer(exchange, RESPONSE_C_GenerateRandom);
    put_byte_array(&answer, bytes, length);
    explicit_bzero(bytes, length);
    *rv = exchange_answered(exchange, &answer);
    return true;
}

static bool answer_here(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    switch (exchange->id) {
    case CALL_C_FindObjects:
        return find(session, exchange, rv);
    case CALL_C_FindObjectsFinal:
        return end_search(session, exchange, rv);
    case CALL_C_GetAttributeValue:
        return read_attributes(session, exchange, rv);
    case CALL_C_GenerateRandom:
        return take_random(session, exchange, rv);
    default:
        return false;
    }
}

/* Whether a C_GetAttributeValue has room for nothing. */
static bool asks_for_lengths(const struct exchange *exchange)
{
    struct call in = after_session(exchange);
    uint32_t room = 0;
    get_bytes(&in, HANDLE);
    for (uint32_t count = get_u32(&in); count > 0 && room == 0; count--) {
        get_u32(&in);
        room = get_u32(&in);
    }
    return room == 0;
}

static struct batch batch_for(const struct session *session, const struct exchange *exchange)
{
    struct batch batch = {0};
    if (exchange->id == CALL_C_FindObjectsInit || exchange->id == CALL_C_FindObjects) {
        batch.prefetch = PREFETCH_HANDLES;
        batch.subject = exchange->id == CALL_C_FindObjectsInit && session->backend->fetches_whole_searches ? WHOLE_SEARCH : 0;
    } else if (exchange->id == CALL_C_GetAttributeValue && (session->backend->shows_changes || asks_for_lengths(exchange))) {
        struct call in = after_session(exchange);
        get_u64(&in, &batch.subject);
        batch.prefetch = PREFETCH_ATTRIBUTES;
    } else if (exchange->id == CALL_C_GenerateRandom && random_length(exchange) <= RANDOM_MAX && session->prefetched.random.length < RANDOM_MAX) {
        batch.prefetch = PREFETCH_RANDOM;
    }
    return batch;
}

bool prefetch_serves(uint32_t id)
{
    return id == CALL_C_FindObjectsInit || id == CALL_C_FindObjects || id == CALL_C_FindObjectsFinal || id == CALL_C_GetAttributeValue
        || id == CALL_C_GenerateRandom || id == CALL_C_GetSessionInfo;
}

CK_RV prefetch_call(struct session *session, const struct exchange *exchange)
{
    CK_RV rv = CKR_OK;
    bool answered = answer_here(session, exchange, &rv);
    if (!session->backend->shows_changes) {
        prefetched_forget_attributes(&session->prefetched);
    }
    session->searching = session->prefetched.search.known;
    if (answered || (session->held_operation != 0 && (rv = session_flush(session)) != CKR_OK)) {
        return rv;
    }
    struct batch batch = batch_for(session, exchange);
    rv = session_send(session, &batch, exchange);
    prefetched_keep(&session->prefetched, &batch);
    batch_end(&batch, exchange);
    if (exchange->id == CALL_C_FindObjectsInit && rv == CKR_OK && exchange_succeeded(exchange)) {
        session->prefetched.search.taken = 0;
    }
    session->prefetched.search.known &= exchange->id != CALL_C_FindObjectsFinal;
    session->searching = session->prefetched.search.known;
    return rv;
}
