// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_TABLE_H
#define FERROHSM_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* A hash table by handle. Its rows begin with this struct, and belong to the caller. */
struct row {
    struct row *next;
    uint64_t handle;
};

/* Initially all zeros. */
struct table {
    struct row **buckets;
    size_t size;
    size_t count;
};

void *table_find(const struct table *table, uint64_t handle);

/* Adds a row of `size` bytes that are zero but for the handle; NULL if memory is short. */
void *table_add(struct table *table, uint64_t handle, size_t size);

/* Removes and frees a row. */
void table_remove(struct table *table, void *row);

/* The first row if `row` is NULL, and NULL after the last. A row may be removed once its successor is known. */
void *table_next(const struct table *table, const void *row);

#endif
