// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_KEEPTOKENS_H
#define FERROHSM_KEEPTOKENS_H

#include "ck.h"
#include "message.h"

/*
 * A program that sets SOFTHSM2_CONF believes that it has a token folder of its own, but this library shows it the user's tokens. The check is
 * here, because the variable is in this process.
 */

/* CKR_OK if the C_InitToken in `request` is for the free slot. Otherwise it prints why the call is refused. `send` is transport_call. */
CK_RV keep_tokens(const struct message *request, CK_RV (*send)(struct message *, size_t, size_t *));

#endif
