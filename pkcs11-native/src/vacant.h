// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_VACANT_H
#define FERROHSM_VACANT_H

#include <stdbool.h>
#include <stddef.h>

#include "message.h"

/*
 * Answers queries while there is no store, as Java would: one slot with an uninitialised token. Many programs probe every
 * module on the system, which must not start or create anything.
 */

/* As transport_call; false for a call that needs a store. */
bool vacant_call(struct message *message, size_t request, size_t *response);

#endif
