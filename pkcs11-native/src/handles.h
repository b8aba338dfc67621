// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_HANDLES_H
#define FERROHSM_HANDLES_H

#include <stddef.h>
#include <stdint.h>

#include "ck.h"

/*
 * Translates between the token's handles (inner) and a program's (outer), where a CK_ULONG is too narrow for the token's.
 * No outer handle is given twice. See docs/adr/0074-a-32-bit-ulong.md.
 */

enum handle_kind { HANDLE_SESSION, HANDLE_OBJECT };

/* The handles of one slot, which last as long as the process. NULL if memory is short. */
struct handles;
struct handles *handles_of(CK_SLOT_ID slot);

/* Takes no lock. An unknown handle stays as it is, which is too small to be a token's; for any other, `slot` is set. */
uint64_t handles_inner(CK_ULONG outer, struct handles **slot);

/* Gives the same outer handle until that is forgotten. CKR_DEVICE_ERROR without a slot, or CKR_HOST_MEMORY. */
CK_RV handles_outer(struct handles *slot, enum handle_kind kind, uint64_t inner, CK_ULONG *outer);

void handles_forget(enum handle_kind kind, CK_ULONG outer);

/* The outer handle that was given last. Later ones are greater. */
CK_ULONG handles_newest(void);
void handles_forget_sessions(struct handles *slot, CK_ULONG newest);

void handles_forget_all(void);

/* If the slot's table has grown, forgets objects for which `probe` returns CKR_OBJECT_HANDLE_INVALID. */
void handles_sweep(CK_SESSION_HANDLE session, CK_RV (*probe)(CK_SESSION_HANDLE, CK_OBJECT_HANDLE));

size_t handles_in_use(void);

#endif
