// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_TOOL_H
#define FERROHSM_SOFTHSM2_TOOL_H

#include <stdbool.h>

#include "ck.h"

/* What the parts of softhsm2-util share. A function that returns false has printed why. */

#define SHORTEST_PIN 4
#define LONGEST_PIN 255
/* A space-padded field as the arguments of %.*s. */
#define FIELD(field) (int) sizeof field, (const char *) field

/* The value of each option, or NULL if it was not given. */
struct options {
    const char *import;
    const char *import_type;
    const char *file_pin;
    const char *force;
    const char *free;
    const char *id;
    const char *label;
    const char *module;
    const char *no_public_key;
    const char *pin;
    const char *serial;
    const char *slot;
    const char *so_pin;
    const char *token;
};

/* Prints an error, and returns false. */
bool fail(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Whether a call has succeeded. `what` completes "Could not". */
bool succeeded(CK_RV rv, const char *what);

/* Takes the given PIN, or asks for it if there is none of a valid length. A new PIN is asked for twice. */
bool read_pin(char pin[LONGEST_PIN + 1], const char *given, const char *whose, bool is_new);

/* Opens a session and logs in. */
bool log_in(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, CK_USER_TYPE user, char *pin, CK_SESSION_HANDLE *session);

#endif
