// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "table.h"

#include <stdlib.h>

#define FIRST_SIZE ((size_t) 16)

/* Fibonacci hashing, because handles may differ in their high bits only. */
static size_t bucket_of(const struct table *table, uint64_t handle)
{
    return (handle * UINT64_C(0x9e3779b97f4a7c15)) >> (64 - __builtin_ctzll(table->size));
}

static void insert(struct table *table, struct row *row)
{
    struct row **bucket = &table->buckets[bucket_of(table, row->handle)];
    row->next = *bucket;
    *bucket = row;
}

static bool grow(struct table *table)
{
    struct table larger = {.size = table->size == 0 ? FIRST_SIZE : 2 * table->size, .count = table->count};
    larger.buckets = calloc(larger.size, sizeof *larger.buckets);
    if (larger.buckets == NULL) {
        return false;
    }
    for (struct row *row = table_next(table, NULL), *next; row != NULL; row = next) {
        next = table_next(table, row);
        insert(&larger, row);
    }
    free(table->buckets);
    *table = larger;
    return true;
}

void *table_find(const struct table *table, uint64_t handle)
{
    struct row *row = table->count == 0 ? NULL : table->buckets[bucket_of(table, handle)];
    while (row != NULL && row->handle != handle) {
        row = row->next;
    }
    return row;
}

void *table_add(struct table *table, uint64_t handle, size_t size)
{
    struct row *row = table->count < table->size || grow(table) ? calloc(1, size) : NULL;
    if (row != NULL) {
        row->handle = handle;
        insert(table, row);
        table->count++;
    }
    return row;
}

void table_remove(struct table *table, void *row)
{
    struct row *removed = row;
    struct row **place = &table->buckets[bucket_of(table, removed->handle)];
    while (*place != removed) {
        place = &(*place)->next;
    }
    *place = removed->next;
    free(removed);
    if (--table->count == 0) {
        free(table->buckets);
        *table = (struct table){0};
    }
}

void *table_next(const struct table *table, const void *row)
{
    const struct row *last = row;
    if (last != NULL && last->next != NULL) {
        return last->next;
    }
    for (size_t i = last == NULL ? 0 : bucket_of(table, last->handle) + 1; i < table->size; i++) {
        if (table->buckets[i] != NULL) {
            return table->buckets[i];
        }
    }
    return NULL;
}
