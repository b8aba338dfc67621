// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "pending.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "functions.h"

struct entry {
    struct entry *next;
    CK_SESSION_HANDLE session;
    const char *function;
    struct pending buffer;
};

static const struct {
    uint32_t id;
    const char *name;
} FUNCTIONS[] = {
    {CALL_C_Encrypt, "C_Encrypt"},
    {CALL_C_EncryptFinal, "C_EncryptFinal"},
    {CALL_C_Decrypt, "C_Decrypt"},
    {CALL_C_DecryptFinal, "C_DecryptFinal"},
    {CALL_C_Sign, "C_Sign"},
    {CALL_C_SignFinal, "C_SignFinal"},
    {CALL_C_SignRecover, "C_SignRecover"},
    {CALL_C_Verify, "C_Verify"},
    {CALL_C_VerifyFinal, "C_VerifyFinal"},
    {CALL_C_VerifyRecover, "C_VerifyRecover"},
    {CALL_C_VerifySignature, "C_VerifySignature"},
    {CALL_C_VerifySignatureFinal, "C_VerifySignatureFinal"},
    {CALL_C_WrapKey, "C_WrapKey"},
    {CALL_C_UnwrapKey, "C_UnwrapKey"},
    {CALL_C_DeriveKey3, "C_DeriveKey"},
    {CALL_C_EncapsulateKey, "C_EncapsulateKey"},
    {CALL_C_DecapsulateKey, "C_DecapsulateKey"},
    {CALL_C_DestroyObject, "C_DestroyObject"},
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct entry *first;
/* Most programs never have a pending call, and their threads should not meet at the lock whenever they close a session. */
static atomic_bool ever_used;

static const char *name_of(uint32_t id)
{
    for (size_t i = 0; i < sizeof FUNCTIONS / sizeof *FUNCTIONS; i++) {
        if (FUNCTIONS[i].id == id) {
            return FUNCTIONS[i].name;
        }
    }
    return NULL;
}

static const char *known(const CK_UTF8CHAR *function)
{
    for (size_t i = 0; i < sizeof FUNCTIONS / sizeof *FUNCTIONS; i++) {
        if (strcmp(FUNCTIONS[i].name, (const char *) function) == 0) {
            return FUNCTIONS[i].name;
        }
    }
    return NULL;
}

static struct entry *find(CK_SESSION_HANDLE session, const char *function)
{
    struct entry *entry = first;
    while (entry != NULL && (entry->session != session || strcmp(entry->function, function) != 0)) {
        entry = entry->next;
    }
    return entry;
}

static bool put(CK_SESSION_HANDLE session, const char *function, struct pending buffer)
{
    ever_used = true;
    pthread_mutex_lock(&lock);
    struct entry *entry = find(session, function);
    if (entry == NULL) {
        entry = malloc(sizeof *entry);
        if (entry != NULL) {
            *entry = (struct entry){.next = first, .session = session, .function = function};
            first = entry;
        }
    }
    if (entry != NULL) {
        entry->buffer = buffer;
    }
    pthread_mutex_unlock(&lock);
    return entry != NULL;
}

CK_RV pending_keep(CK_SESSION_HANDLE session, uint32_t id, struct pending buffer)
{
    const char *function = name_of(id);
    return function == NULL || put(session, function, buffer) ? CKR_PENDING : CKR_HOST_MEMORY;
}

CK_RV pending_join(CK_SESSION_HANDLE session, const CK_UTF8CHAR *function, struct pending buffer)
{
    const char *name = known(function);
    if (name == NULL) {
        return CKR_ARGUMENTS_BAD;
    }
    return put(session, name, buffer) ? CKR_OK : CKR_HOST_MEMORY;
}

bool pending_find(CK_SESSION_HANDLE session, const CK_UTF8CHAR *function, struct pending *buffer)
{
    pthread_mutex_lock(&lock);
    const struct entry *entry = find(session, (const char *) function);
    if (entry != NULL) {
        *buffer = entry->buffer;
    }
    pthread_mutex_unlock(&lock);
    return entry != NULL;
}

void pending_forget(CK_SESSION_HANDLE session, const CK_UTF8CHAR *function)
{
    if (!ever_used) {
        return;
    }
    pthread_mutex_lock(&lock);
    for (struct entry **place = &first; *place != NULL;) {
        struct entry *entry = *place;
        if (entry->session == session && (function == NULL || strcmp(entry->function, (const char *) function) == 0)) {
            *place = entry->next;
            free(entry);
        } else {
            place = &entry->next;
        }
    }
    pthread_mutex_unlock(&lock);
}

void pending_clear(void)
{
    pthread_mutex_lock(&lock);
    while (first != NULL) {
        struct entry *entry = first;
        first = entry->next;
        free(entry);
    }
    pthread_mutex_unlock(&lock);
}

void pending_in_child(void)
{
    /* Another thread may have been in the middle of the list: what it held is left behind. */
    pthread_mutex_init(&lock, NULL);
    first = NULL;
}
