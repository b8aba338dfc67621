// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SESSIONS_H
#define FERROHSM_SESSIONS_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

#include "batch.h"
#include "prefetched.h"
#include "promises.h"

/*
 * The sessions whose calls are batched: what each holds back, and what the daemon has said about it. The daemon serves a session that is not
 * listed here like any other, so one can be dropped whenever it holds nothing.
 */

/* The bytes that a session can hold back. */
#define HELD_MAX ((size_t) 64 << 10)

/* What C_OpenSession2 sends. */
struct opening {
    CK_SLOT_ID slot;
    CK_FLAGS flags;
    uint64_t application; /* the daemon's number for us, so that a restarted daemon refuses the session */
};

struct session {
    /* Held while the session's batch travels, so that no other thread's call overtakes it. */
    pthread_mutex_t lock;
    _Atomic uint64_t handle;
    _Atomic CK_SLOT_ID slot; /* that of `opening`, for readers without the lock */
    atomic_bool unopened;   /* its C_OpenSession is held */
    atomic_bool holding;    /* calls of an operation are */
    atomic_bool searching;  /* it has what a search has found */
    _Atomic uint64_t opened_in; /* the application in which the daemon has opened it, or 0 */

    const struct backend *backend;
    struct opening opening;
    /* Whether it may own objects, whose end concerns other sessions. */
    bool may_own;
    /* The operations that may be running, and those that the next batch cancels first. */
    CK_FLAGS running;
    CK_FLAGS cancelled;

    struct held held;
    CK_FLAGS held_operation;
    /* The code of a held call that failed, for the next step of its operation. */
    CK_FLAGS failed_operation;
    CK_RV failure;

    /* These hold while the stamp is fresh. */
    struct stamp stamp;
    struct promises promises;
    struct prefetched prefetched;
};

/* Both return the session locked, or NULL. A new one has a handle that was never used before. */
struct session *session_create(const struct backend *backend, const struct opening *opening);
struct session *session_lock(uint64_t handle);
void session_unlock(struct session *session);

/* Drops a locked session, with what it holds. It must still be unlocked. */
void session_drop(struct session *session);

/* Whether calls of `operation` can be held; makes room for them. */
bool session_can_hold(struct session *session, CK_FLAGS operation);

/* Notes that the session holds a call of `operation`. */
void session_holds(struct session *session, CK_FLAGS operation);

/*
 * Sends the program's call after all that the session holds, which must belong to the same operation. The caller reads what was prefetched, and ends
 * the batch.
 */
CK_RV session_send(struct session *session, struct batch *batch, const struct exchange *exchange);

/* Sends what the session holds, if a call that is not part of the batch could depend on it. Fails if that is left undone. */
CK_RV session_flush(struct session *session);

/* Whether the daemon has a session of this application. */
bool sessions_are_open_in(uint64_t application);

/* False if the session is not listed. */
bool sessions_slot_of(uint64_t handle, CK_SLOT_ID *slot);

/* Flushes the sessions of a slot, or all if `slot` is NULL; or of those only the ones that the daemon has not opened yet. */
void sessions_flush(const CK_SLOT_ID *slot, bool only_unopened);

/* Forgets what the searches in a slot's sessions have found. */
void sessions_forget_searches(const CK_SLOT_ID *slot);

/* Drops the sessions of a slot, or all if `slot` is NULL. */
void sessions_drop(const CK_SLOT_ID *slot);

#endif
