// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "slotids.h"

#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "plain.h"

#define NONE CK_UNAVAILABLE_INFORMATION
#define ID_DIGITS 8
#define ID_MASK 0x7fffffffUL

struct token {
    CK_SLOT_ID id;
    CK_SLOT_ID slot;
};

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
/* In the order of their ids. */
static struct token *tokens;
static size_t token_count;
static struct token free_slot = {NONE, NONE};

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

static const struct token *with_id(CK_SLOT_ID id)
{
    for (size_t i = 0; i < token_count; i++) {
        if (tokens[i].id == id) {
            return &tokens[i];
        }
    }
    return NULL;
}

static const struct token *in_slot(CK_SLOT_ID slot)
{
    for (size_t i = 0; i < token_count; i++) {
        if (tokens[i].slot == slot) {
            return &tokens[i];
        }
    }
    return NULL;
}

static CK_SLOT_ID unused_from(CK_SLOT_ID id)
{
    while (with_id(id) != NULL) {
        id++;
    }
    return id;
}

static bool add(CK_SLOT_ID id, CK_SLOT_ID slot)
{
    struct token *more = realloc(tokens, (token_count + 1) * sizeof *tokens);
    if (more == NULL) {
        return false;
    }
    tokens = more;
    size_t at = token_count++;
    for (; at > 0 && tokens[at - 1].id > id; at--) {
        tokens[at] = tokens[at - 1];
    }
    tokens[at] = (struct token){id, slot};
    return true;
}

static CK_RV learn(CK_SLOT_ID slot)
{
    CK_TOKEN_INFO info;
    char digits[ID_DIGITS + 1] = "";
    CK_RV rv = plain_GetTokenInfo(slot, &info);
    if (rv != CKR_OK) {
        /* Another program has just deleted it, or it is damaged and must not hide the others. */
        return rv == CKR_SLOT_ID_INVALID || rv == CKR_DEVICE_ERROR ? CKR_OK : rv;
    }
    memcpy(digits, info.serialNumber + sizeof info.serialNumber - ID_DIGITS, ID_DIGITS);
    return add(unused_from(strtoul(digits, NULL, 16) & ID_MASK), slot) ? CKR_OK : CKR_HOST_MEMORY;
}

static void keep_only(const CK_SLOT_ID *slots, size_t count)
{
    size_t kept = 0;
    for (size_t i = 0; i < token_count; i++) {
        for (size_t j = 0; j < count; j++) {
            if (slots[j] == tokens[i].slot) {
                tokens[kept++] = tokens[i];
                break;
            }
        }
    }
    token_count = kept;
}

/* The last of the store's slots is the free one. */
static CK_RV follow(const CK_SLOT_ID *slots, size_t count)
{
    CK_RV rv = CKR_OK;
    keep_only(slots, count - 1);
    for (size_t i = 0; i < count - 1 && rv == CKR_OK; i++) {
        rv = in_slot(slots[i]) == NULL ? learn(slots[i]) : CKR_OK;
    }
    if (rv == CKR_OK) {
        free_slot = (struct token){free_slot.id == NONE ? unused_from(token_count) : free_slot.id, slots[count - 1]};
    }
    return rv;
}

static CK_RV refresh(void)
{
    CK_RV rv;
    do {
        CK_ULONG count;
        rv = plain_GetSlotList(CK_FALSE, NULL, &count);
        if (rv != CKR_OK) {
            return rv;
        }
        CK_SLOT_ID *slots = calloc(count, sizeof *slots);
        rv = slots == NULL ? CKR_HOST_MEMORY : plain_GetSlotList(CK_FALSE, slots, &count);
        if (rv == CKR_OK) {
            rv = count == 0 ? CKR_DEVICE_ERROR : follow(slots, count);
        }
        free(slots);
    } while (rv == CKR_BUFFER_TOO_SMALL);
    return rv;
}

static CK_RV find(CK_SLOT_ID id, CK_SLOT_ID *slot)
{
    CK_RV rv = with_id(id) == NULL && (id != free_slot.id || id == NONE) ? refresh() : CKR_OK;
    const struct token *found = id == free_slot.id ? &free_slot : with_id(id);
    /* The store has no slot NONE, and refuses it after the checks that come first. */
    *slot = found == NULL ? NONE : found->slot;
    return rv;
}

void slot_ids_forget(void)
{
    pthread_mutex_lock(&lock);
    free(tokens);
    tokens = NULL;
    token_count = 0;
    free_slot.id = NONE;
    pthread_mutex_unlock(&lock);
}

CK_RV slot_ids_list(CK_SLOT_ID_PTR list, CK_ULONG_PTR count)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = list == NULL || free_slot.id == NONE ? refresh() : CKR_OK;
    if (rv == CKR_OK) {
        rv = list != NULL && *count <= token_count ? CKR_BUFFER_TOO_SMALL : CKR_OK;
        *count = token_count + 1;
    }
    for (size_t i = 0; rv == CKR_OK && list != NULL && i <= token_count; i++) {
        list[i] = i < token_count ? tokens[i].id : free_slot.id;
    }
    pthread_mutex_unlock(&lock);
    return rv;
}

CK_RV slot_ids_slot(CK_SLOT_ID id, CK_SLOT_ID *slot)
{
    pthread_mutex_lock(&lock);
    CK_RV rv = find(id, slot);
    pthread_mutex_unlock(&lock);
    return rv;
}

CK_SLOT_ID slot_ids_id(CK_SLOT_ID slot)
{
    pthread_mutex_lock(&lock);
    if (in_slot(slot) == NULL) {
        refresh();
    }
    const struct token *found = in_slot(slot);
    CK_SLOT_ID id = found == NULL ? free_slot.id : found->id;
    pthread_mutex_unlock(&lock);
    return id;
}

CK_RV slot_ids_init_token(CK_SLOT_ID id, CK_UTF8CHAR_PTR pin, CK_ULONG length, CK_UTF8CHAR_PTR label)
{
    CK_SLOT_ID slot;
    pthread_mutex_lock(&lock);
    CK_RV rv = find(id, &slot);
    if (rv == CKR_OK) {
        rv = plain_InitToken(slot, pin, length, label);
    }
    if (rv == CKR_OK && id == free_slot.id) {
        free_slot.id = NONE;
        rv = add(id, slot) ? CKR_OK : CKR_HOST_MEMORY;
    }
    pthread_mutex_unlock(&lock);
    return rv;
}
