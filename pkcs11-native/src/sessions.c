// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "sessions.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "functions.h"

/* A handle is a marker bit, a counter and a place in the table. The daemon's own handles have a higher bit set. */
#define PLACE_BITS 10
#define COUNTER_BITS 35
#define PLACES ((size_t) 1 << PLACE_BITS)
#define COUNTS ((uint64_t) 1 << COUNTER_BITS)
#define MARKER (COUNTS << PLACE_BITS)

#define PRELUDE_MAX 128
#define FLUSH_CAPACITY ((size_t) 256)

/* A place keeps its memory for the life of the process, so that looking a session up needs no lock. */
static struct session *_Atomic table[PLACES];
static atomic_size_t places_made;
static _Atomic uint64_t handles_made;
/* Random, so that one process's handles mean nothing in another. */
static _Atomic uint64_t first_count;

static void choose_first_count(void)
{
    uint64_t count;
    first_count = getrandom(&count, sizeof count, GRND_NONBLOCK) == sizeof count ? count : bell_time();
}

static void forget_all_said(struct session *session, bool with_search)
{
    promises_forget(&session->promises);
    prefetched_forget(&session->prefetched, with_search);
}

void session_drop(struct session *session)
{
    held_wipe(&session->held);
    forget_all_said(session, true);
    session->prefetched.search.taken = 0;
    session->stamp = (struct stamp){0};
    session->may_own = false;
    session->running = session->cancelled = session->held_operation = session->failed_operation = 0;
    session->unopened = false;
    session->holding = session->searching = false;
    session->opened_in = 0;
    session->handle = 0;
}

/* How many calls of a batch must have succeeded for each of the session's own to be done. */
struct prelude {
    uint32_t cancel;
    uint32_t search;
    uint32_t operation;
    bool advances;
};

/* An operation or search that has missed some of its calls must not go on, or a signature could cover only part of its data. */
static void settle(struct session *session, const struct batch *batch, struct prelude prelude)
{
    if (batch->succeeded >= prelude.cancel) {
        session->cancelled = 0;
    }
    CK_FLAGS lost = (batch->succeeded < prelude.search && prelude.advances ? CKF_FIND_OBJECTS : 0)
        | (batch->succeeded < prelude.operation ? session->held_operation : 0);
    session->cancelled |= lost;
    session->running = (batch->reported ? batch->running : NO_SESSION) & ~session->cancelled;
    if (lost != 0 || batch->stamp.epoch != session->stamp.epoch || batch->stamp.revision != session->stamp.revision || !batch->reported) {
        forget_all_said(session, !session->backend->fetches_whole_searches || (lost & CKF_FIND_OBJECTS) != 0);
    }
    session->stamp = batch->stamp;
    prefetched_travelled(&session->prefetched, prelude.advances);
    held_wipe(&session->held);
    session->held_operation = 0;
    session->holding = false;
    if (session->unopened && batch->reported) {
        session->opened_in = session->opening.application;
    }
    session->unopened = false;
}

static void init_lock(struct session *session)
{
    pthread_mutexattr_t kind;
    pthread_mutexattr_init(&kind);
    pthread_mutexattr_settype(&kind, PTHREAD_MUTEX_ERRORCHECK);
    pthread_mutexattr_setrobust(&kind, PTHREAD_MUTEX_ROBUST);
    pthread_mutex_init(&session->lock, &kind);
    pthread_mutexattr_destroy(&kind);
}

/*
 * Whether an attempt to lock has succeeded. A thread that was cancelled during a call has lost its batch. Locking fails in a signal handler that
 * has interrupted this session's call, as when it calls exit() and so C_Finalize.
 */
static bool is_locked(struct session *session, int result)
{
    if (result == EOWNERDEAD) {
        pthread_mutex_consistent(&session->lock);
        settle(session, &(struct batch){0}, (struct prelude){1, 1, 1, session->prefetched.search.taken != 0});
    }
    return result == 0 || result == EOWNERDEAD;
}

static bool lock(struct session *session)
{
    return is_locked(session, pthread_mutex_lock(&session->lock));
}

static void in_child(void)
{
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        if (table[i] != NULL) {
            init_lock(table[i]);
            session_drop(table[i]);
        }
    }
}

__attribute__((constructor)) static void watch_forks(void)
{
    choose_first_count();
    pthread_atfork(NULL, NULL, in_child);
}

/* Locks the place if it is free. */
static bool claim(struct session *session)
{
    if (session == NULL || session->handle != 0 || !is_locked(session, pthread_mutex_trylock(&session->lock))) {
        return false;
    }
    if (session->handle != 0) {
        pthread_mutex_unlock(&session->lock);
        return false;
    }
    return true;
}

/* Returns a locked place, or PLACES if there is none. */
static size_t free_place(void)
{
    static _Thread_local size_t last;
    if (claim(table[last])) {
        return last;
    }
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        if (claim(table[i])) {
            return last = i;
        }
    }
    struct session *session = places_made < PLACES ? calloc(1, sizeof *session) : NULL;
    size_t place = session == NULL ? PLACES : places_made++;
    if (place >= PLACES) {
        free(session);
        return PLACES;
    }
    init_lock(session);
    pthread_mutex_lock(&session->lock);
    table[place] = session;
    return last = place;
}

struct session *session_create(const struct backend *backend, const struct opening *opening)
{
    uint64_t made = handles_made++;
    size_t place = made < COUNTS ? free_place() : PLACES;
    if (place == PLACES) {
        return NULL;
    }
    struct session *session = table[place];
    session->backend = backend;
    session->opening = *opening;
    session->slot = opening->slot;
    session->handle = MARKER | (first_count + made) % COUNTS << PLACE_BITS | place;
    return session;
}

struct session *session_lock(uint64_t handle)
{
    struct session *session = table[handle % PLACES];
    if (handle == 0 || session == NULL || session->handle != handle || !lock(session)) {
        return NULL;
    }
    if (session->handle != handle) {
        session_unlock(session);
        return NULL;
    }
    return session;
}

void session_unlock(struct session *session)
{
    pthread_mutex_unlock(&session->lock);
}

bool session_can_hold(struct session *session, CK_FLAGS operation)
{
    if (session->held.data == NULL) {
        session->held.data = malloc(HELD_MAX);
        session->held.capacity = session->held.data == NULL ? 0 : HELD_MAX;
    }
    return session->held_operation == 0 || session->held_operation == operation;
}

void session_holds(struct session *session, CK_FLAGS operation)
{
    session->held_operation = operation;
    session->running |= operation;
    session->holding = true;
}

static struct prelude write_prelude(const struct session *session, const struct exchange *exchange, struct held *calls)
{
    struct prelude prelude;
    if (session->unopened) {
        const uint64_t open[] = {session->opening.slot, session->opening.flags, session->handle, session->opening.application};
        held_add_call(calls, CALL_C_OpenSession2, REQUEST_C_OpenSession2, open, 4, NULL, 0);
    }
    if (session->cancelled != 0) {
        const uint64_t cancel[] = {session->handle, session->cancelled};
        held_add_call(calls, CALL_C_SessionCancel, REQUEST_C_SessionCancel, cancel, 2, NULL, 0);
    }
    prelude.cancel = calls->count;
    prelude.advances = prefetched_must_advance(&session->prefetched, exchange);
    if (prelude.advances) {
        const uint64_t handle = session->handle;
        const uint32_t room = __builtin_bswap32(session->prefetched.search.taken);
        held_add_call(calls, CALL_C_FindObjects, REQUEST_C_FindObjects, &handle, 1, (const char *) &room, sizeof room);
    }
    prelude.search = calls->count;
    prelude.operation = calls->count + session->held.count;
    return prelude;
}

CK_RV session_send(struct session *session, struct batch *batch, const struct exchange *exchange)
{
    unsigned char first[PRELUDE_MAX];
    batch->session = session->handle;
    batch->held[0] = (struct held){.data = first, .capacity = sizeof first};
    batch->held[1] = session->held;
    struct prelude prelude = write_prelude(session, exchange, &batch->held[0]);
    CK_RV rv = batch_send(batch, exchange);
    batch->held[0] = (struct held){0};
    settle(session, batch, prelude);
    if (rv == CKR_FUNCTION_NOT_SUPPORTED || (batch->reported && batch->running == NO_SESSION)) {
        session_drop(session);
    }
    return rv == CKR_FUNCTION_NOT_SUPPORTED ? CKR_SESSION_HANDLE_INVALID : rv;
}

/* A batch needs a last call, and the thread's message has the program's request. */
static CK_RV send_alone(struct session *session, struct batch *batch)
{
    struct message message = {.data = malloc(FLUSH_CAPACITY), .capacity = FLUSH_CAPACITY};
    if (message.data == NULL) {
        return CKR_HOST_MEMORY;
    }
    struct call info = {.id = CALL_C_GetSessionInfo, .message = &message};
    call_write_head(&info, REQUEST_C_GetSessionInfo);
    put_u64(&info, session->handle);
    struct exchange exchange = {session->backend, &message, CALL_C_Batch, info.at, &info.end};
    info.rv = session_send(session, batch, &exchange);
    batch_end(batch, &exchange);
    info.at = 0;
    call_read_head(&info, RESPONSE_C_GetSessionInfo);
    free(message.data);
    return info.rv;
}

CK_RV session_flush(struct session *session)
{
    CK_FLAGS operation = session->held_operation;
    if (!session->unopened && operation == 0 && (session->cancelled & ~CKF_FIND_OBJECTS) == 0) {
        return CKR_OK;
    }
    struct batch batch = {0};
    CK_RV rv = send_alone(session, &batch);
    if (rv != CKR_OK && (session->cancelled & operation) != 0) {
        session->failed_operation = operation;
        session->failure = rv;
        /* The daemon must have ended the operation before a call reaches it alone. */
        batch = (struct batch){0};
        rv = send_alone(session, &batch);
    }
    return session->unopened || session->held_operation != 0 || (session->cancelled & ~CKF_FIND_OBJECTS) != 0 ? rv : CKR_OK;
}

bool sessions_are_open_in(uint64_t application)
{
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        const struct session *session = table[i];
        if (session != NULL && session->opened_in == application) {
            return true;
        }
    }
    return false;
}

bool sessions_slot_of(uint64_t handle, CK_SLOT_ID *slot)
{
    const struct session *session = table[handle % PLACES];
    *slot = session == NULL ? 0 : session->slot;
    return handle != 0 && session != NULL && session->handle == handle;
}

static bool is_in(const struct session *session, const CK_SLOT_ID *slot)
{
    return session != NULL && session->handle != 0 && (slot == NULL || session->slot == *slot);
}

void sessions_forget_searches(const CK_SLOT_ID *slot)
{
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        struct session *session = table[i];
        if (is_in(session, slot) && session->searching && lock(session)) {
            prefetched_forget(&session->prefetched, true);
            session->prefetched.search.taken = 0;
            session->searching = false;
            session_unlock(session);
        }
    }
}

void sessions_flush(const CK_SLOT_ID *slot, bool only_unopened)
{
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        struct session *session = table[i];
        if (is_in(session, slot) && (session->unopened || (session->holding && !only_unopened)) && lock(session)) {
            session_flush(session);
            session_unlock(session);
        }
    }
}

void sessions_drop(const CK_SLOT_ID *slot)
{
    for (size_t i = 0; i < places_made && i < PLACES; i++) {
        struct session *session = table[i];
        if (is_in(session, slot) && lock(session)) {
            if (is_in(session, slot)) {
                session_drop(session);
            }
            session_unlock(session);
        }
    }
}
