// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_TOKENS_H
#define FERROHSM_SOFTHSM2_TOKENS_H

#include "tool.h"

/* What softhsm2-util does with whole tokens. Scripts read what these print, so the words are SoftHSM2's. */

/* The slot that --slot, --serial, --token or --free names. */
bool tokens_choose(CK_FUNCTION_LIST_PTR p11, const struct options *options, CK_SLOT_ID *slot);

bool tokens_show(CK_FUNCTION_LIST_PTR p11);
bool tokens_initialise(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, const struct options *options);

/* `p11` must be the drop-in itself. */
bool tokens_delete(CK_FUNCTION_LIST_PTR p11, const struct options *options);

#endif
