// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "handles.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdlib.h>

#include "debug.h"
#include "table.h"

/* Smaller numbers, CK_INVALID_HANDLE among them, are the same on both sides. */
#define FIRST ((CK_ULONG) 1 << 16)
#define LAST ((CK_ULONG) 0xfffffffe)
#define FIRST_SIZE ((size_t) 256)

/* A sweep is due after so many new objects, and makes at most so many probes for each. */
#define SWEEP_AFTER ((size_t) 64)
#define PROBES_EACH ((size_t) 4)
/* It ends early when it has met so many more live objects than dead ones. */
#define SWEEP_CREDIT ((size_t) 16)

/* From inner to outer. */
struct entry {
    struct row row;
    CK_ULONG outer;
};

struct handles {
    struct row row;
    struct handles *older;
    pthread_mutex_t lock;
    struct table tables[HANDLE_OBJECT + 1];
    struct entry *next_probed;
    /* The least number of objects since the last sweep. */
    size_t swept;
};

/* From outer to inner. Free if `outer` is 0. */
struct place {
    _Atomic CK_ULONG outer;
    _Atomic uint64_t inner;
    struct handles *_Atomic slot;
};

/* The low bits of an outer handle are its place. At most half are in use. */
struct places {
    /* Never freed, because another thread may still be reading it. */
    struct places *smaller;
    size_t size;
    struct place at[];
};

/* For changes to the following. It is taken after a slot's lock. */
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct places *_Atomic places;
static atomic_size_t in_use;
static _Atomic CK_ULONG newest_given = FIRST - 1;
static struct table slots;
static struct handles *_Atomic newest_slot;

static struct place *place_of(struct places *all, CK_ULONG outer)
{
    return &all->at[outer & (all->size - 1)];
}

static void fill(struct place *place, CK_ULONG outer, uint64_t inner, struct handles *slot)
{
    place->inner = inner;
    place->slot = slot;
    place->outer = outer;
}

/* Handles that differ in their low bits also differ in one bit more, so none collide. */
static bool grow(void)
{
    struct places *smaller = places;
    size_t size = smaller == NULL ? FIRST_SIZE : 2 * smaller->size;
    struct places *larger = calloc(1, sizeof *larger + size * sizeof(struct place));
    if (larger == NULL) {
        return false;
    }
    larger->smaller = smaller;
    larger->size = size;
    for (size_t i = 0; smaller != NULL && i < smaller->size; i++) {
        const struct place *place = &smaller->at[i];
        if (place->outer != 0) {
            fill(place_of(larger, place->outer), place->outer, place->inner, place->slot);
        }
    }
    places = larger;
    return true;
}

/* The next number whose place is free, or 0. */
static CK_ULONG assign(struct handles *slot, uint64_t inner)
{
    CK_ULONG outer = 0;
    pthread_mutex_lock(&lock);
    bool has_room = (places != NULL && in_use < places->size / 2) || grow();
    while (has_room && outer == 0 && newest_given < LAST) {
        CK_ULONG next = ++newest_given;
        outer = place_of(places, next)->outer == 0 ? next : 0;
    }
    if (outer != 0) {
        fill(place_of(places, outer), outer, inner, slot);
        in_use++;
    }
    pthread_mutex_unlock(&lock);
    if (has_room && outer == 0) {
        debug("CKR_HOST_MEMORY: the program has used up the handles that fit in 32 bits: restart it");
    }
    return outer;
}

static void remove_entry(struct handles *slot, enum handle_kind kind, struct entry *entry)
{
    struct table *table = &slot->tables[kind];
    if (entry->outer != 0) {
        pthread_mutex_lock(&lock);
        place_of(places, entry->outer)->outer = 0;
        in_use--;
        pthread_mutex_unlock(&lock);
    }
    if (slot->next_probed == entry) {
        slot->next_probed = table_next(table, entry);
    }
    table_remove(table, entry);
    if (slot->swept > slot->tables[HANDLE_OBJECT].count) {
        slot->swept--;
    }
}

struct handles *handles_of(CK_SLOT_ID id)
{
    pthread_mutex_lock(&lock);
    struct handles *slot = table_find(&slots, id);
    if (slot == NULL && (slot = table_add(&slots, id, sizeof *slot)) != NULL) {
        pthread_mutex_init(&slot->lock, NULL);
        slot->older = newest_slot;
        newest_slot = slot;
    }
    pthread_mutex_unlock(&lock);
    return slot;
}

uint64_t handles_inner(CK_ULONG outer, struct handles **slot)
{
    struct places *all = places;
    if (outer < FIRST || all == NULL) {
        return outer;
    }
    const struct place *place = place_of(all, outer);
    uint64_t inner = place->inner;
    struct handles *owner = place->slot;
    /* Read last: if another handle has taken the place meanwhile, this one never comes back. */
    if (place->outer != outer) {
        return outer;
    }
    *slot = owner;
    return inner;
}

CK_RV handles_outer(struct handles *slot, enum handle_kind kind, uint64_t inner, CK_ULONG *outer)
{
    if (inner < FIRST) {
        *outer = (CK_ULONG) inner;
        return CKR_OK;
    }
    if (slot == NULL) {
        return CKR_DEVICE_ERROR;
    }
    pthread_mutex_lock(&slot->lock);
    struct entry *entry = table_find(&slot->tables[kind], inner);
    if (entry == NULL && (entry = table_add(&slot->tables[kind], inner, sizeof *entry)) != NULL) {
        entry->outer = assign(slot, inner);
    }
    *outer = entry == NULL ? 0 : entry->outer;
    if (entry != NULL && entry->outer == 0) {
        remove_entry(slot, kind, entry);
    }
    pthread_mutex_unlock(&slot->lock);
    return *outer == 0 ? CKR_HOST_MEMORY : CKR_OK;
}

void handles_forget(enum handle_kind kind, CK_ULONG outer)
{
    struct handles *slot = NULL;
    uint64_t inner = handles_inner(outer, &slot);
    if (slot != NULL) {
        pthread_mutex_lock(&slot->lock);
        struct entry *entry = table_find(&slot->tables[kind], inner);
        if (entry != NULL && entry->outer == outer) {
            remove_entry(slot, kind, entry);
        }
        pthread_mutex_unlock(&slot->lock);
    }
}

CK_ULONG handles_newest(void)
{
    return newest_given;
}

static void forget_up_to(struct handles *slot, enum handle_kind kind, CK_ULONG newest)
{
    pthread_mutex_lock(&slot->lock);
    for (struct entry *entry = table_next(&slot->tables[kind], NULL), *next; entry != NULL; entry = next) {
        next = table_next(&slot->tables[kind], entry);
        if (entry->outer <= newest) {
            remove_entry(slot, kind, entry);
        }
    }
    pthread_mutex_unlock(&slot->lock);
}

void handles_forget_sessions(struct handles *slot, CK_ULONG newest)
{
    if (slot != NULL) {
        forget_up_to(slot, HANDLE_SESSION, newest);
    }
}

void handles_forget_all(void)
{
    for (struct handles *slot = newest_slot; slot != NULL; slot = slot->older) {
        forget_up_to(slot, HANDLE_SESSION, LAST);
        forget_up_to(slot, HANDLE_OBJECT, LAST);
    }
}

static size_t probes_due(struct handles *slot)
{
    pthread_mutex_lock(&slot->lock);
    size_t count = slot->tables[HANDLE_OBJECT].count;
    size_t most = count - slot->swept < SWEEP_AFTER ? 0 : PROBES_EACH * (count - slot->swept);
    slot->swept = most == 0 ? slot->swept : count;
    pthread_mutex_unlock(&slot->lock);
    return most < count ? most : count;
}

/* Goes round in the order of the hashes, so that any run of objects is a fair sample. */
static CK_OBJECT_HANDLE next_probed(struct handles *slot)
{
    const struct table *objects = &slot->tables[HANDLE_OBJECT];
    pthread_mutex_lock(&slot->lock);
    const struct entry *entry = slot->next_probed != NULL ? slot->next_probed : table_next(objects, NULL);
    CK_OBJECT_HANDLE object = entry == NULL ? CK_INVALID_HANDLE : entry->outer;
    slot->next_probed = table_next(objects, entry);
    pthread_mutex_unlock(&slot->lock);
    return object;
}

void handles_sweep(CK_SESSION_HANDLE session, CK_RV (*probe)(CK_SESSION_HANDLE, CK_OBJECT_HANDLE))
{
    struct handles *slot = NULL;
    handles_inner(session, &slot);
    size_t credit = SWEEP_CREDIT;
    for (size_t left = slot == NULL ? 0 : probes_due(slot); left > 0 && credit > 0; left--) {
        CK_OBJECT_HANDLE object = next_probed(slot);
        CK_RV rv = probe(session, object);
        if (rv == CKR_OBJECT_HANDLE_INVALID) {
            handles_forget(HANDLE_OBJECT, object);
            credit++;
        } else {
            credit = rv == CKR_OK ? credit - 1 : 0;
        }
    }
}

size_t handles_in_use(void)
{
    return in_use;
}
