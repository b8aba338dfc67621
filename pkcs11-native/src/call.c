// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "call.h"

#include <string.h>

#include "debug.h"
#include "functions.h"
#include "names.h"
#include "os.h"
#include "pending.h"
#include "process.h"
#include "threadmessage.h"
#include "transport.h"

void call_begin_uninitialised(struct call *call, uint32_t id, const char *signature)
{
    memset(call, 0, sizeof *call);
    call->id = id;
    call->newest = ULONG_IS_NARROW ? handles_newest() : 0;
    call->message = message_of_thread();
    if (call->message == NULL) {
        call->rv = CKR_HOST_MEMORY;
        return;
    }
    call_write_head(call, signature);
}

void call_begin(struct call *call, uint32_t id, const char *signature)
{
    if (process_is_initialised() && !os_has_ended_threads()) {
        call_begin_uninitialised(call, id, signature);
    } else {
        memset(call, 0, sizeof *call);
        call->rv = CKR_CRYPTOKI_NOT_INITIALIZED;
    }
}

void call_run(struct call *call, const char *signature)
{
    if (call->rv != CKR_OK) {
        return;
    }
    size_t request = call->at;
    call->rv = message_reserve(call->message, call->expected, request);
    if (call->rv != CKR_OK) {
        return;
    }
    call->sent = true;
    call->rv = transport_call(call->message, request, &call->end);
    if (call->rv != CKR_OK) {
        return;
    }
    if (call->end > call->used) {
        call->used = call->end;
    }
    call->at = 0;
    call_read_head(call, signature);
}

/* The token explains its own refusals. */
static void explain_unsent(const struct call *call)
{
    const char *name = name_of_call(call->id);
    const char *result = name_of_result(call->rv);
    if (call->attribute != NULL) {
        debug("%s: %s: the attribute 0x%lx (%s) cannot have %s value of %lu bytes", name, result, (unsigned long) call->attribute->type,
            name_of_attribute(call->attribute->type), call->attribute->pValue == NULL ? "a NULL" : "a", (unsigned long) call->attribute->ulValueLen);
    } else if (call->mechanism != NULL && (call->rv == CKR_MECHANISM_PARAM_INVALID || call->rv == CKR_MECHANISM_INVALID)) {
        debug("%s: %s: the mechanism 0x%lx does not take this parameter of %lu bytes: check its size, and the pointers and lengths in it", name, result,
            (unsigned long) call->mechanism->mechanism, (unsigned long) call->mechanism->ulParameterLen);
    } else if (call->rv == CKR_ARGUMENTS_BAD) {
        debug("%s: %s: a pointer is NULL where data or a result is needed, or a length or count is too large", name, result);
    } else {
        debug("%s: %s: the library refused the call without sending it", name, result);
    }
}

static CK_RV probe_object(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object)
{
    struct call call;
    call_begin(&call, CALL_C_GetObjectSize, REQUEST_C_GetObjectSize);
    put_handle(&call, session);
    put_handle(&call, object);
    call_run(&call, RESPONSE_C_GetObjectSize);
    get_u64(&call, &(uint64_t){0});
    return call_end(&call);
}

/* Only the token knows which objects end with a session or a login. It is asked in a session that has no operation to disturb. */
static void forget_ended_handles(const struct call *call)
{
    if (call->id == CALL_C_CloseSession && (call->rv == CKR_OK || call->rv == CKR_SESSION_HANDLE_INVALID)) {
        handles_forget(HANDLE_SESSION, call->handle);
    } else if (call->rv != CKR_OK) {
        return;
    } else if (call->id == CALL_C_CloseAllSessions) {
        handles_forget_sessions(handles_of(call->first), call->newest);
    } else if (call->id == CALL_C_DestroyObject) {
        handles_forget(HANDLE_OBJECT, call->handle);
    } else if (call->id == CALL_C_OpenSession || call->id == CALL_C_Logout) {
        handles_sweep(call->handle, probe_object);
    }
}

CK_RV call_end(struct call *call)
{
    if (call->rv != CKR_OK && call->message != NULL && !call->sent && debug_wanted()) {
        explain_unsent(call);
    }
    call_require(call, call->at == call->end, CKR_DEVICE_ERROR);
    if (call->message != NULL) {
        message_wipe(call->message, call->used);
    }
    if (call->rv == CKR_PENDING) {
        return pending_keep(call->first, call->id, (struct pending){call->output, call->room});
    }
    if (call->id == CALL_C_CloseSession && call->rv == CKR_OK) {
        pending_forget(call->first, NULL);
    }
    if (ULONG_IS_NARROW) {
        forget_ended_handles(call);
    }
    return call->rv;
}

static CK_RV end_what_runs(CK_RV rv, uint32_t id, const char *signature, CK_SESSION_HANDLE session, CK_FLAGS flags)
{
    struct call cancel;
    call_begin(&cancel, id, signature);
    put_handle(&cancel, session);
    put_ulong(&cancel, flags);
    call_run(&cancel, RESPONSE_C_SessionCancel);
    CK_RV cancelled = call_end(&cancel);
    return cancelled == CKR_OK ? rv : cancelled;
}

CK_RV call_end_step(struct call *call, CK_SESSION_HANDLE session, CK_FLAGS flags)
{
    bool refused = call->rv == CKR_ARGUMENTS_BAD && !call->sent;
    CK_RV rv = call_end(call);
    return refused ? end_what_runs(rv, CALL_C_SessionCancel, REQUEST_C_SessionCancel, session, flags) : rv;
}

CK_RV call_end_message_step(struct call *call, CK_SESSION_HANDLE session, CK_FLAGS flags)
{
    bool refused = (call->rv == CKR_ARGUMENTS_BAD || call->rv == CKR_MECHANISM_PARAM_INVALID) && !call->sent;
    CK_RV rv = call_end(call);
    return refused ? end_what_runs(rv, CALL_C_MessageAbort, REQUEST_C_MessageAbort, session, flags) : rv;
}
