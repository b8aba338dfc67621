// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_FINGERPRINT_H
#define FERROHSM_FINGERPRINT_H

#include <stddef.h>
#include <stdint.h>

/* A 64-bit FNV-1a hash. It only tells one user's configurations apart, and is not collision-resistant. */
struct fingerprint {
    uint64_t value;
};

void fingerprint_begin(struct fingerprint *fingerprint);

/* Adds a value with its length, so that adjacent values stay distinct. */
void fingerprint_add(struct fingerprint *fingerprint, const void *bytes, size_t length);
void fingerprint_add_text(struct fingerprint *fingerprint, const char *text);
void fingerprint_add_number(struct fingerprint *fingerprint, uint64_t number);

#endif
