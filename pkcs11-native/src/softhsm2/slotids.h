// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_SLOTIDS_H
#define FERROHSM_SOFTHSM2_SLOTIDS_H

#include "ck.h"

/*
 * SoftHSM2's slot ids for the store's slots. A token's id is the last 31 bits of its serial number, and the free slot's is the number of
 * tokens. A token keeps the free slot's id in the program that has created it, until C_Finalize.
 */

/* For C_Initialize. */
void slot_ids_forget(void);

/* As C_GetSlotList. The free slot is the last. */
CK_RV slot_ids_list(CK_SLOT_ID_PTR list, CK_ULONG_PTR count);

/* The store's slot with this id. */
CK_RV slot_ids_slot(CK_SLOT_ID id, CK_SLOT_ID *slot);

/* The id of a slot of the store. It is the free slot's unless the slot has a token. */
CK_SLOT_ID slot_ids_id(CK_SLOT_ID slot);

/* As C_InitToken. */
CK_RV slot_ids_init_token(CK_SLOT_ID id, CK_UTF8CHAR_PTR pin, CK_ULONG length, CK_UTF8CHAR_PTR label);

#endif
