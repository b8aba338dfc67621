// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_DEBUG_H
#define FERROHSM_DEBUG_H

#include <stdbool.h>
#include <stddef.h>

/* Whether the environment asks for explanations (FERROHSM_DEBUG set and not empty). */
bool debug_wanted(void);

/* Writes one line "ferrohsm: ..." to stderr if explanations are wanted, nothing else. */
void debug(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The same, wanted or not. Only for what would otherwise cost keys or hide them, and for notices. */
void warn_user(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Replaces what a terminal could take for a command. */
void debug_make_printable(char *text, size_t length);

#endif
