// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "state.h"

#include <string.h>

#include "functions.h"

#define HANDLES_IN_A_CALL ((size_t) 16384)
/* More handles than a node gives in answers that are lost or late. */
#define COUNT_GAP ((CK_ULONG) 1 << 24)
/* Below the handles of sessions.c and remote.c. */
#define PASSING_SESSION ((uint64_t) 1)

struct session {
    struct row row;
    CK_FLAGS flags;
    struct owner owner;
    struct operations operations;
};

struct stored {
    struct row row;
    unsigned char id[OBJECT_ID_SIZE];
    bool is_private;
};

static void forget_stored(struct state *state, bool only_private)
{
    for (struct stored *stored = table_next(&state->stored, NULL), *next; stored != NULL; stored = next) {
        next = table_next(&state->stored, stored);
        if (stored->is_private || !only_private) {
            table_remove(&state->stored, stored);
        }
    }
}

static void log_out(struct state *state)
{
    if (state->logged_in) {
        objects_forget_private(&state->objects);
        forget_stored(state, true);
    }
    state->logged_in = false;
    state->version++;
}

static void close_session(struct state *state, struct session *session)
{
    objects_forget_owned(&state->objects, &session->owner);
    operations_clear(&session->operations);
    table_remove(&state->sessions, session);
    if (state->sessions.count == 0 && state->openings <= 0) {
        log_out(state);
    }
    state->version++;
}

static void close_all(struct state *state)
{
    for (struct session *session = table_next(&state->sessions, NULL), *next; session != NULL; session = next) {
        next = table_next(&state->sessions, session);
        close_session(state, session);
    }
}

static void open_session(struct state *state, struct request *request)
{
    CK_FLAGS flags = 0;
    uint64_t handle = 0;
    get_ulong(&request->rest, &flags);
    get_u64(&request->rest, &handle);
    struct session *session = table_find(&state->sessions, handle) != NULL ? NULL : table_add(&state->sessions, handle, sizeof *session);
    if (session != NULL) {
        session->flags = flags;
        session->owner.session = handle;
        session->operations.unkept = &state->unkept_operations;
        state->slot = narrow(request->subject);
        state->version++;
    }
}

static void keep_object(struct state *state, struct session *session, struct request *request, struct answer *answer)
{
    struct call entry;
    uint64_t handle = 0;
    if (answer_next(answer, ENTRY_READABLE, &(size_t){0}, &entry)) {
        get_u64(&entry, &handle);
        bool is_private = get_byte(&entry) != 0;
        state->version += entry.rv == CKR_OK && objects_keep(&state->objects, &session->owner, handle, is_private, request->rest);
    }
}

/* Notes the session objects that a call has made. Such calls are the last of their exchange, so the answer has their handles. */
static void note_made(struct state *state, struct session *session, const struct request *request, const struct answer *answer)
{
    struct call in = answer->last;
    size_t handles = request->id == CALL_C_GenerateKeyPair ? 2 : 1;
    get_u32(&in);
    get_length_and_bytes(&in, &(size_t){0});
    if (request->id == CALL_C_EncapsulateKey || request->id == CALL_C_AsyncComplete) {
        get_bytes(&in, in.end - in.at - sizeof(uint64_t));
    }
    while (handles-- > 0) {
        uint64_t handle = 0;
        get_u64(&in, &handle);
        /* Keys that come back in the parameter count as one, which lasts as long as their session. */
        handle = handle == 0 && request->id == CALL_C_DeriveKey3 ? session->row.handle : handle;
        if (handle != 0 && table_find(&state->stored, handle) == NULL) {
            objects_note(&state->objects, &session->owner, handle);
        }
    }
}

static void change_object(struct state *state, struct request *request)
{
    uint64_t handle = 0;
    get_u64(&request->rest, &handle);
    struct stored *stored = table_find(&state->stored, handle);
    state->version += (request->id == CALL_C_DestroyObject ? objects_forget : objects_stop_keeping)(&state->objects, handle);
    if (stored != NULL && request->id == CALL_C_DestroyObject) {
        table_remove(&state->stored, stored);
    }
}

static bool close_sessions(struct state *state, const struct request *request)
{
    struct session *session = table_find(&state->sessions, request->subject);
    if (request->id == CALL_C_CloseSession && session != NULL) {
        close_session(state, session);
        return true;
    }
    if (request->id == CALL_C_CloseAllSessions && request->subject == state->slot && state->sessions.count > 0) {
        close_all(state);
        return true;
    }
    return false;
}

static void note_call(struct state *state, struct request *request, struct answer *answer)
{
    struct session *session = table_find(&state->sessions, request->subject);
    switch (request->id) {
    case CALL_C_OpenSession2:
        open_session(state, request);
        break;
    case CALL_C_Login:
    case CALL_C_LoginUser:
        state->logged_in = state->sessions.count > 0;
        state->version++;
        break;
    case CALL_C_Logout:
        log_out(state);
        break;
    case CALL_C_CreateObject:
        if (session != NULL) {
            keep_object(state, session, request, answer);
        }
        /* fall through */
    case CALL_C_CopyObject:
    case CALL_C_GenerateKey2:
    case CALL_C_GenerateKeyPair:
    case CALL_C_UnwrapKey:
    case CALL_C_UnwrapKeyAuthenticated:
    case CALL_C_DeriveKey3:
    case CALL_C_EncapsulateKey:
    case CALL_C_DecapsulateKey:
    case CALL_C_AsyncComplete:
        if (session != NULL) {
            note_made(state, session, request, answer);
        }
        break;
    case CALL_C_SetAttributeValue:
    case CALL_C_DestroyObject:
        change_object(state, request);
        break;
    default:
        close_sessions(state, request);
        break;
    }
}

static void note_stored(struct state *state, struct call *entry)
{
    while (entry->end - entry->at >= STORED_SIZE) {
        uint64_t handle = 0;
        get_u64(entry, &handle);
        const unsigned char *id = get_bytes(entry, OBJECT_ID_SIZE);
        bool is_private = get_byte(entry) != 0;
        struct stored *stored = table_find(&state->stored, handle);
        if (stored == NULL && (stored = table_add(&state->stored, handle, sizeof *stored)) != NULL) {
            memcpy(stored->id, id, OBJECT_ID_SIZE);
            stored->is_private = is_private;
            state->version++;
        }
    }
}

static void note_count(struct state *state, uint64_t count)
{
    state->counted = true;
    state->count = count > state->count ? count : state->count;
}

void state_note(struct state *state, const struct exchange *exchange, struct answer *answer, CK_ULONG move)
{
    struct call entry;
    for (size_t cursor = 0; answer_next(answer, ENTRY_COUNT, &cursor, &entry);) {
        uint64_t count = 0;
        get_u64(&entry, &count);
        note_count(state, count);
    }
    for (size_t cursor = 0; answer_next(answer, ENTRY_STORED, &cursor, &entry);) {
        note_stored(state, &entry);
    }
    struct requests requests = requests_of(exchange);
    struct request request;
    for (CK_ULONG done = 0; done < answer->succeeded && requests_next(&requests, &request); done++) {
        note_call(state, &request, answer);
    }
    struct operations *operations = state_operations(state, exchange_subject(exchange));
    if (operations != NULL) {
        operations_note(operations, exchange, answer, move);
    }
}

bool state_close_sessions(struct state *state, const struct exchange *exchange)
{
    struct requests requests = requests_of(exchange);
    struct request request;
    return !requests.batch && requests_next(&requests, &request) && close_sessions(state, &request);
}

bool state_has_objects(const struct state *state)
{
    return state->objects.table.count > 0;
}

bool state_would_lose(const struct state *state)
{
    return state->objects.unkept > 0 || state->unkept_operations > 0;
}

struct operations *state_operations(struct state *state, uint64_t handle)
{
    struct session *session = table_find(&state->sessions, handle);
    return session == NULL ? NULL : &session->operations;
}

static void write_opening(const struct state *state, struct script *script, uint64_t handle, CK_FLAGS flags)
{
    script_add(script, CALL_C_OpenSession2, REQUEST_C_OpenSession2, (uint64_t[]){state->slot, flags, handle, 0}, 4);
}

static void write_stored(const struct state *state, struct script *script, uint64_t session)
{
    const struct stored *stored = table_next(&state->stored, NULL);
    for (size_t left = state->stored.count, count; left > 0; left -= count) {
        count = left < HANDLES_IN_A_CALL ? left : HANDLES_IN_A_CALL;
        struct call out = script_begin(script, CALL_C_RestoreHandles, REQUEST_C_RestoreHandles, &session, 1);
        put_byte(&out, 1);
        put_u32(&out, (uint32_t) (count * STORED_SIZE));
        for (size_t i = 0; i < count; i++, stored = table_next(&state->stored, stored)) {
            put_u64(&out, stored->row.handle);
            put_bytes(&out, stored->id, OBJECT_ID_SIZE);
            put_byte(&out, stored->is_private);
        }
        script_end(script, &out);
    }
}

void state_write(const struct state *state, struct script *script)
{
    uint64_t any = PASSING_SESSION;
    for (const struct session *session = table_next(&state->sessions, NULL); session != NULL; session = table_next(&state->sessions, session)) {
        any = session->row.handle;
        write_opening(state, script, any, session->flags);
    }
    if (state->sessions.count == 0) {
        /* The handles of public objects outlive all sessions. */
        if (state->stored.count > 0) {
            write_opening(state, script, any, CKF_SERIAL_SESSION);
            write_stored(state, script, any);
            script_add(script, CALL_C_CloseSession, REQUEST_C_CloseSession, &any, 1);
        }
        return;
    }
    if (state->logged_in) {
        struct call out = script_begin(script, CALL_C_Login, REQUEST_C_Login, (uint64_t[]){any, CKU_USER}, 2);
        put_byte_array(&out, "", 0);
        script_end(script, &out);
    }
    write_stored(state, script, any);
    objects_write(&state->objects, script);
}

bool state_lose_object(struct state *state, const struct request *request)
{
    if (request->id != CALL_C_CreateObject2) {
        return false;
    }
    uint64_t handle = 0;
    struct call in = request->rest;
    in.at = in.end - sizeof(uint64_t);
    get_u64(&in, &handle);
    /* The version stays, since the node lacks it too. */
    objects_forget(&state->objects, handle);
    return true;
}

uint64_t state_next_count(const struct state *state)
{
    return state->counted ? state->count + COUNT_GAP : 0;
}

void state_moved(struct state *state, uint64_t count, bool resumed)
{
    note_count(state, count);
    if (!resumed) {
        objects_forget_unkept(&state->objects);
    }
}

void state_clear(struct state *state)
{
    close_all(state);
    forget_stored(state, false);
    *state = (struct state){.version = state->version};
}
