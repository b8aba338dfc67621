// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* C_Initialize and C_Finalize. */
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "call.h"
#include "ck.h"
#include "functions.h"
#include "introduction.h"
#include "os.h"
#include "pending.h"
#include "process.h"
#include "transport.h"

#define HANDSHAKE "PRIVATE-GNOME-KEYRING-PKCS11-PROTOCOL-V-1"

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* The generation, plus one, of an application whose C_Finalize could not end it; 0 for none. */
static atomic_ulong unfinished;
/* What C_Initialize sends. A forked child has its parent's until the transport reads others. */
static char caller_settings[SETTINGS_SIZE];

static void in_child(void)
{
    /* Another thread of the parent may have held it. */
    pthread_mutex_init(&lock, NULL);
    pending_in_child();
}

/* PKCS#11 section 5.4.1: all four callbacks or none, and nothing in pReserved. */
static CK_RV check_arguments(const CK_C_INITIALIZE_ARGS *arguments)
{
    if (arguments == NULL) {
        return CKR_OK;
    }
    int callbacks = (arguments->CreateMutex != NULL) + (arguments->DestroyMutex != NULL)
        + (arguments->LockMutex != NULL) + (arguments->UnlockMutex != NULL);
    if (arguments->pReserved != NULL || (callbacks != 0 && callbacks != 4)) {
        return CKR_ARGUMENTS_BAD;
    }
    /*
     * A caller that offers only its own locks is served too: the system's do for every thread that Linux knows. So is one that sets
     * CKF_LIBRARY_CANT_CREATE_OS_THREADS: GnuTLS always does, and the JVM's threads never run the caller's code.
     */
    return CKR_OK;
}

static CK_RV send_initialize(void)
{
    char reserved[INTRODUCTION_SIZE];
    if (!introduction_write(reserved, caller_settings)) {
        return CKR_GENERAL_ERROR;
    }
    struct call call;
    call_begin_uninitialised(&call, CALL_C_Initialize, REQUEST_C_Initialize);
    put_byte_array(&call, HANDSHAKE, strlen(HANDSHAKE));
    put_byte(&call, 1);
    put_byte_array(&call, reserved, strlen(reserved) + 1);
    call_run(&call, RESPONSE_C_Initialize);
    return call_end(&call);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

static CK_RV finalise(void)
{
    struct call call;
    call_begin_uninitialised(&call, CALL_C_Finalize, REQUEST_C_Finalize);
    call_run(&call, RESPONSE_C_Finalize);
    CK_RV rv = call_end(&call);
    /* Whatever Java says, this application is done with it. */
    process_set_initialised(false);
    pending_clear();
    handles_forget_all();
    transport_close();
    return rv;
}

static CK_RV initialise(void)
{
    if (process_is_initialised()) {
        return CKR_CRYPTOKI_ALREADY_INITIALIZED;
    }
    /* A signal handler may have jumped out of a call, or forked in one. */
    process_mark_call(false);
    if (atomic_exchange(&unfinished, 0) == process_generation() + 1) {
        finalise();
    }
    CK_RV rv = transport_open(caller_settings);
    if (rv == CKR_OK) {
        rv = send_initialize();
        if (rv != CKR_OK) {
            transport_close();
        }
    }
    if (rv == CKR_OK) {
        process_set_initialised(true);
    }
    return rv;
}

CK_RV C_Initialize(CK_VOID_PTR pInitArgs)
{
    CK_RV rv = os_has_ended_threads() ? CKR_FUNCTION_FAILED : check_arguments(pInitArgs);
    if (rv != CKR_OK) {
        return rv;
    }
    pthread_mutex_lock(&lock);
    rv = initialise();
    pthread_mutex_unlock(&lock);
    return rv;
}

CK_RV C_Finalize(CK_VOID_PTR pReserved)
{
    if (!process_is_initialised()) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    if (pReserved != NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    /* It would wait for the locks of a call that a signal handler or the exit has interrupted. The exit or the next C_Initialize ends the application. */
    if (process_mark_call(true) || os_has_ended_threads()) {
        unfinished = process_set_initialised(false) ? process_generation() + 1 : 0;
        return CKR_OK;
    }
    pthread_mutex_lock(&lock);
    CK_RV rv = process_is_initialised() ? finalise() : CKR_CRYPTOKI_NOT_INITIALIZED;
    pthread_mutex_unlock(&lock);
    process_mark_call(false);
    return rv;
}
