// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_IMPORT_H
#define FERROHSM_SOFTHSM2_IMPORT_H

#include "tool.h"

/* softhsm2-util --import: a key pair, an AES key or a certificate. */
bool import_file(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, const struct options *options);

#endif
