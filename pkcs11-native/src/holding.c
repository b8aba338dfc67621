// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "holding.h"

#include <string.h>

#include "functions.h"

enum step {
    INIT,
    UPDATE, /* a part without output */
    WHOLE,  /* all the data, for a result of fixed length */
    FINAL,  /* the end of the parts, likewise */
    OTHER
};

struct role {
    CK_FLAGS operation;
    enum step step;
};

static const struct role ROLES[] = {
    [CALL_C_EncryptInit] = {CKF_ENCRYPT, INIT},
    [CALL_C_Encrypt] = {CKF_ENCRYPT, OTHER},
    [CALL_C_EncryptUpdate] = {CKF_ENCRYPT, OTHER},
    [CALL_C_EncryptFinal] = {CKF_ENCRYPT, OTHER},
    [CALL_C_DecryptInit] = {CKF_DECRYPT, INIT},
    [CALL_C_Decrypt] = {CKF_DECRYPT, OTHER},
    [CALL_C_DecryptUpdate] = {CKF_DECRYPT, OTHER},
    [CALL_C_DecryptFinal] = {CKF_DECRYPT, OTHER},
    [CALL_C_DigestInit] = {CKF_DIGEST, INIT},
    [CALL_C_Digest] = {CKF_DIGEST, WHOLE},
    [CALL_C_DigestUpdate] = {CKF_DIGEST, UPDATE},
    [CALL_C_DigestFinal] = {CKF_DIGEST, FINAL},
    [CALL_C_SignInit] = {CKF_SIGN, INIT},
    [CALL_C_Sign] = {CKF_SIGN, WHOLE},
    [CALL_C_SignUpdate] = {CKF_SIGN, UPDATE},
    [CALL_C_SignFinal] = {CKF_SIGN, FINAL},
    [CALL_C_VerifyInit] = {CKF_VERIFY, INIT},
    [CALL_C_Verify] = {CKF_VERIFY, OTHER},
    [CALL_C_VerifyUpdate] = {CKF_VERIFY, UPDATE},
    [CALL_C_VerifyFinal] = {CKF_VERIFY, OTHER},
};

CK_FLAGS holding_operation(uint32_t id)
{
    return id < sizeof ROLES / sizeof *ROLES ? ROLES[id].operation : 0;
}

static bool hold(struct session *session, const struct exchange *exchange, CK_FLAGS operation, CK_RV *rv)
{
    if (!session_can_hold(session, operation) || !stamp_is_fresh(&session->stamp) || !held_add(&session->held, exchange->message->data, exchange->request)) {
        return false;
    }
    session_holds(session, operation);
    struct call answer = exchange_answer(exchange, "");
    *rv = exchange_answered(exchange, &answer);
    return true;
}

static CK_RV init(struct session *session, const struct exchange *exchange, CK_FLAGS operation)
{
    struct promises *promises = &session->promises;
    struct shape shape;
    bool comparable = shape_of(exchange, &shape);
    const struct terms *promised = comparable ? promises_find(promises, operation, &shape) : NULL;
    CK_RV rv;
    if (promised != NULL && (session->running & operation) == 0 && hold(session, exchange, operation, &rv)) {
        promises_begin(promises, *promised);
    } else if (session->held_operation == 0 || (rv = session_flush(session)) == CKR_OK) {
        struct batch batch = {.prefetch = comparable ? PREFETCH_PROMISE : PREFETCH_NOTHING, .subject = operation};
        rv = session_send(session, &batch, exchange);
        struct terms terms = {.operation = operation};
        terms.takes_parts = get_byte(&batch.prefetched) != 0;
        terms.length = get_u32(&batch.prefetched);
        terms.operation = batch.prefetched.rv == CKR_OK && comparable ? operation : 0;
        batch_end(&batch, exchange);
        promises_add(promises, &shape, terms);
        promises_begin(promises, terms);
    }
    session->failed_operation &= ~operation;
    return rv;
}

/* The daemon does not look at the data of such a query, but notes whether the operation is in one part. */
static bool hold_length_query(struct session *session, const struct exchange *exchange, struct role role, CK_RV *rv)
{
    static const char NO_DATA_NO_ROOM[] = {1, 0, 0, 0, 0, 0, 0, 0, 0};
    static const char NO_ROOM[sizeof(uint32_t)];
    struct promises *promises = &session->promises;
    bool query = memcmp(exchange->message->data + exchange->request - sizeof NO_ROOM, NO_ROOM, sizeof NO_ROOM) == 0;
    bool mixes = role.step == WHOLE ? promises->in_parts : promises->in_one;
    if (!query || mixes || promises->current.length == 0 || !session_can_hold(session, role.operation) || !stamp_is_fresh(&session->stamp)) {
        return false;
    }
    if (role.step == WHOLE && !promises->in_one) {
        const uint64_t handle = session->handle;
        if (!held_add_call(&session->held, exchange->id, REQUEST_C_Sign, &handle, 1, NO_DATA_NO_ROOM, sizeof NO_DATA_NO_ROOM)) {
            return false;
        }
        session_holds(session, role.operation);
        promises->in_one = true;
    }
    struct call answer = exchange_answer(exchange, RESPONSE_C_Sign);
    put_byte(&answer, 0);
    put_u32(&answer, promises->current.length);
    *rv = exchange_answered(exchange, &answer);
    return true;
}

static bool hold_step(struct session *session, const struct exchange *exchange, struct role role, CK_RV *rv)
{
    struct promises *promises = &session->promises;
    if (role.step == UPDATE && promises->current.takes_parts && !promises->in_one && hold(session, exchange, role.operation, rv)) {
        promises->in_parts = true;
        return true;
    }
    return (role.step == WHOLE || role.step == FINAL) && hold_length_query(session, exchange, role, rv);
}

static CK_RV send_step(struct session *session, const struct exchange *exchange, struct role role)
{
    struct batch batch = {0};
    CK_RV rv = session_send(session, &batch, exchange);
    batch_end(&batch, exchange);
    if (rv == CKR_OK && role.step == UPDATE && exchange_succeeded(exchange)) {
        session->promises.in_parts = true;
    } else {
        /* Further steps travel as batches too, whose answers tell when the next Init can be held. */
        session->promises.current.takes_parts = false;
        session->promises.current.length = 0;
    }
    return rv;
}

bool holding_call(struct session *session, const struct exchange *exchange, CK_RV *rv)
{
    struct role role = ROLES[exchange->id];
    if (role.step == INIT) {
        *rv = init(session, exchange, role.operation);
        return true;
    }
    /* A long message gains nothing from a batch, which could make it too long for the daemon. */
    bool is_long = exchange->request > HELD_MAX;
    if (is_long && (*rv = session_flush(session)) != CKR_OK) {
        return true;
    }
    if ((session->failed_operation & role.operation) != 0) {
        session->failed_operation = 0;
        *rv = session->failure;
        return true;
    }
    bool promised = session->promises.current.operation == role.operation && (session->held_operation & ~role.operation) == 0;
    if (is_long || (!promised && session->held_operation != role.operation)) {
        return false;
    }
    if (!promised || !hold_step(session, exchange, role, rv)) {
        *rv = send_step(session, exchange, role);
    }
    return true;
}
