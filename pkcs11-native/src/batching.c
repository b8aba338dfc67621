// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "batching.h"

#include <string.h>

#include "functions.h"
#include "holding.h"
#include "mechanismcache.h"
#include "prefetch.h"
#include "protocol.h"
#include "sessions.h"

/* More than a request about a slot has. */
#define SLOT_REQUEST_MAX 64

/* The last C_OpenSession of this thread, if the daemon has promised that it will work again. */
static _Thread_local struct opening promised;
static _Thread_local struct stamp promised_at;

static CK_RV send_alone(const struct exchange *exchange)
{
    return exchange->backend->call(exchange->message, exchange->request, exchange->response);
}

static CK_RV send_opening(struct session *session, const struct exchange *exchange)
{
    struct call out = {.id = CALL_C_OpenSession2, .message = exchange->message};
    call_write_head(&out, REQUEST_C_OpenSession2);
    put_ulong(&out, session->opening.slot);
    put_ulong(&out, session->opening.flags);
    put_u64(&out, session->handle);
    put_ulong(&out, 0);
    struct exchange rewritten = {exchange->backend, exchange->message, exchange->id, out.at, exchange->response};
    struct batch batch = {.prefetch = PREFETCH_APPLICATION};
    CK_RV rv = batch_send(&batch, &rewritten);
    get_u64(&batch.prefetched, &session->opening.application);
    batch_end(&batch, &rewritten);
    session->opened_in = batch.prefetched.rv == CKR_OK ? session->opening.application : 0;
    promised = session->opening;
    promised_at = batch.prefetched.rv == CKR_OK ? batch.stamp : (struct stamp){0};
    return rv;
}

/* Only beside an open session, because a private daemon that knows of none ends. */
static bool hold_opening(struct session *session)
{
    if (!session->backend->holds_open_session) {
        return false;
    }
    /* Set first, so that a thread that is closing the other session sends this one. */
    session->unopened = session->opening.slot == promised.slot && session->opening.flags == promised.flags && stamp_is_fresh(&promised_at);
    if (session->unopened && !sessions_are_open_in(promised.application)) {
        session->unopened = false;
    }
    return session->unopened;
}

static CK_RV open_session(const struct exchange *exchange)
{
    struct opening opening = {.application = promised.application};
    struct call in = exchange_parts(exchange);
    get_ulong(&in, &opening.slot);
    get_ulong(&in, &opening.flags);
    struct session *session = (opening.flags & CKF_ASYNC_SESSION) == 0 ? session_create(exchange->backend, &opening) : NULL;
    if (session == NULL) {
        return send_alone(exchange);
    }
    bool held = hold_opening(session);
    CK_RV rv = held ? CKR_OK : send_opening(session, exchange);
    if (held || (rv == CKR_OK && exchange_succeeded(exchange))) {
        struct call answer = exchange_answer(exchange, RESPONSE_C_OpenSession);
        put_u64(&answer, session->handle);
        rv = exchange_answered(exchange, &answer);
    } else {
        session_drop(session);
    }
    session_unlock(session);
    return rv;
}

/* A call about a slot must also work if the daemon has just been replaced by one without batches. */
static CK_RV call_about_slot(const struct exchange *exchange, CK_RV (*batched)(const struct exchange *))
{
    unsigned char request[SLOT_REQUEST_MAX];
    if (bell_is_open() && exchange->request <= sizeof request) {
        memcpy(request, exchange->message->data, exchange->request);
        CK_RV rv = batched(exchange);
        if (rv != CKR_FUNCTION_NOT_SUPPORTED) {
            return rv;
        }
        memcpy(exchange->message->data, request, exchange->request);
    }
    return send_alone(exchange);
}

/* The slot whose sessions a call in this session concerns, or NULL for all. */
static const CK_SLOT_ID *slot_of(const struct exchange *exchange, CK_SLOT_ID *slot)
{
    return exchange->backend->has_independent_slots && sessions_slot_of(exchange_subject(exchange), slot) ? slot : NULL;
}

/* A call after which any session's calls may have another result. What was held runs first, and nothing that the daemon has said holds afterwards. */
static CK_RV change(const struct exchange *exchange, const CK_SLOT_ID *slot)
{
    sessions_flush(slot, false);
    CK_RV rv = send_alone(exchange);
    bell_expire_stamps();
    return rv;
}

/* A logout ends all searches. Those that were fetched whole outlive stamps, and would not notice. */
static CK_RV log_out(const struct exchange *exchange, const CK_SLOT_ID *slot)
{
    CK_RV rv = change(exchange, slot);
    if (exchange->backend->fetches_whole_searches && rv == CKR_OK && exchange_succeeded(exchange)) {
        sessions_forget_searches(slot);
    }
    return rv;
}

/* Sessions that are closed together are dropped first, so that a session which another thread opens meanwhile keeps what it holds. */
static CK_RV close_sessions(const struct exchange *exchange, const CK_SLOT_ID *slot)
{
    const CK_SLOT_ID *concerned = exchange->backend->has_independent_slots ? slot : NULL;
    sessions_flush(concerned, false);
    sessions_drop(slot);
    return change(exchange, concerned);
}

static CK_RV close_session(const struct exchange *exchange)
{
    const CK_SLOT_ID *slot = slot_of(exchange, &(CK_SLOT_ID){0});
    struct session *session = session_lock(exchange_subject(exchange));
    if (session == NULL) {
        return change(exchange, slot);
    }
    bool unopened = session->unopened && stamp_is_recent(&promised_at);
    bool may_own = session->may_own;
    if (!unopened) {
        session_flush(session);
    }
    session_drop(session);
    session_unlock(session);
    if (unopened) {
        struct call answer = exchange_answer(exchange, RESPONSE_C_CloseSession);
        return exchange_answered(exchange, &answer);
    }
    if (may_own) {
        return change(exchange, slot);
    }
    /* Closing the last session that the daemon knows would log the others out. */
    sessions_flush(NULL, true);
    return send_alone(exchange);
}

/* Prepares a session for a call that travels alone, without the lock, since it can take long. */
static CK_RV step_aside(struct session *session, uint32_t id)
{
    CK_RV rv = session_flush(session);
    session->promises.current.operation = 0;
    session->prefetched.object = CK_INVALID_HANDLE;
    if (holding_operation(id) == 0) {
        session->may_own = true;
        session->running = NO_SESSION;
    }
    if (id == CALL_C_SessionCancel) {
        session->prefetched.search.known = false;
        session->failed_operation = 0;
    }
    return rv;
}

static CK_RV call_in_session(const struct exchange *exchange)
{
    struct session *session = session_lock(exchange_subject(exchange));
    if (session == NULL) {
        return send_alone(exchange);
    }
    CK_RV rv = CKR_OK;
    bool made = true;
    if (prefetch_serves(exchange->id)) {
        rv = prefetch_call(session, exchange);
    } else if (holding_operation(exchange->id) == 0 || !holding_call(session, exchange, &rv)) {
        rv = step_aside(session, exchange->id);
        made = false;
    }
    session_unlock(session);
    return made || rv != CKR_OK ? rv : send_alone(exchange);
}

CK_RV batching_call(const struct backend *backend, struct message *message, size_t request, size_t *response)
{
    const struct exchange exchange = {backend, message, (uint32_t) protocol_call(message->data), request, response};
    switch (exchange.id) {
    case CALL_C_Initialize:
    case CALL_C_GetInfo:
    case CALL_C_GetSlotList:
    case CALL_C_GetSlotInfo:
    case CALL_C_WaitForSlotEvent:
        return send_alone(&exchange);
    case CALL_C_GetTokenInfo:
        /* It counts the sessions. */
        sessions_flush(NULL, true);
        return send_alone(&exchange);
    case CALL_C_GetMechanismList:
    case CALL_C_GetMechanismInfo:
        return call_about_slot(&exchange, mechanism_cache_call);
    case CALL_C_OpenSession:
        return call_about_slot(&exchange, open_session);
    case CALL_C_CloseSession:
        return close_session(&exchange);
    case CALL_C_CloseAllSessions:
        return close_sessions(&exchange, &(CK_SLOT_ID){narrow(exchange_subject(&exchange))});
    case CALL_C_Finalize:
        return close_sessions(&exchange, NULL);
    case CALL_C_Logout:
        return log_out(&exchange, slot_of(&exchange, &(CK_SLOT_ID){0}));
    case CALL_C_InitToken2:
    case CALL_C_InitPIN:
    case CALL_C_SetPIN:
    case CALL_C_Login:
    case CALL_C_LoginUser:
    case CALL_C_SetAttributeValue:
    case CALL_C_DestroyObject:
    case CALL_C_AsyncComplete:
    case CALL_C_SeedRandom:
        return change(&exchange, slot_of(&exchange, &(CK_SLOT_ID){0}));
    default:
        return call_in_session(&exchange);
    }
}
