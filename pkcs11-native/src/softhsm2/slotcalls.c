// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The drop-in's functions for slots: SoftHSM2's names, its slot ids, and the settings for its slots. */
#include <stdio.h>
#include <string.h>

#include "dropin.h"
#include "plain.h"
#include "process.h"
#include "slotids.h"

/* Programs find their token by these, as in pkcs11:model=SoftHSM%20v2. The slot's description says what it really is. */
#define MAKER "SoftHSM project"
#define MODEL "SoftHSM v2"
static const CK_VERSION version = {2, 6};

#define PAD(field, text) pad(field, sizeof field, text)

static void pad(CK_UTF8CHAR *field, size_t size, const char *text)
{
    memset(field, ' ', size);
    memcpy(field, text, strnlen(text, size));
}

CK_RV C_GetInfo(CK_INFO_PTR pInfo)
{
    CK_RV rv = plain_GetInfo(pInfo);
    if (rv == CKR_OK) {
        PAD(pInfo->manufacturerID, "SoftHSM");
        PAD(pInfo->libraryDescription, "Implementation of PKCS11");
        pInfo->libraryVersion = version;
    }
    return rv;
}

CK_RV C_GetSlotList(CK_BBOOL tokenPresent, CK_SLOT_ID_PTR pSlotList, CK_ULONG_PTR pulCount)
{
    return pulCount == NULL || !process_is_initialised() ? plain_GetSlotList(tokenPresent, pSlotList, pulCount) : slot_ids_list(pSlotList, pulCount);
}

CK_RV C_GetSlotInfo(CK_SLOT_ID slotID, CK_SLOT_INFO_PTR pInfo)
{
    char description[80];
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(slotID, &slot);
    rv = rv == CKR_OK ? plain_GetSlotInfo(slot, pInfo) : rv;
    if (rv == CKR_OK) {
        snprintf(description, sizeof description, "SoftHSM slot ID 0x%lx (FerroHSM: PINs can read all keys)", slotID);
        PAD(pInfo->slotDescription, description);
        PAD(pInfo->manufacturerID, MAKER);
        pInfo->flags |= dropin_config()->removable ? CKF_REMOVABLE_DEVICE : 0;
        pInfo->hardwareVersion = pInfo->firmwareVersion = version;
    }
    return rv;
}

CK_RV C_GetTokenInfo(CK_SLOT_ID slotID, CK_TOKEN_INFO_PTR pInfo)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(slotID, &slot);
    rv = rv == CKR_OK ? plain_GetTokenInfo(slot, pInfo) : rv;
    if (rv == CKR_OK) {
        PAD(pInfo->manufacturerID, MAKER);
        PAD(pInfo->model, MODEL);
        pInfo->hardwareVersion = pInfo->firmwareVersion = version;
    }
    return rv;
}

static CK_RV all_mechanisms(CK_SLOT_ID id, CK_MECHANISM_TYPE all[MOST_MECHANISMS], CK_ULONG *count)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(id, &slot);
    *count = MOST_MECHANISMS;
    return rv == CKR_OK ? plain_GetMechanismList(slot, all, count) : rv;
}

CK_RV C_GetMechanismList(CK_SLOT_ID slotID, CK_MECHANISM_TYPE_PTR pMechanismList, CK_ULONG_PTR pulCount)
{
    if (pulCount == NULL) {
        return plain_GetMechanismList(slotID, pMechanismList, pulCount);
    }
    CK_ULONG count;
    CK_MECHANISM_TYPE *all = calloc(MOST_MECHANISMS, sizeof *all);
    CK_RV rv = all == NULL ? CKR_HOST_MEMORY : all_mechanisms(slotID, all, &count);
    if (rv == CKR_OK) {
        CK_ULONG allowed = softhsm2_config_select(dropin_config(), all, count);
        if (pMechanismList != NULL && *pulCount < allowed) {
            rv = CKR_BUFFER_TOO_SMALL;
        } else if (pMechanismList != NULL) {
            memcpy(pMechanismList, all, allowed * sizeof *all);
        }
        *pulCount = allowed;
    }
    free(all);
    return rv;
}

CK_RV C_GetMechanismInfo(CK_SLOT_ID slotID, CK_MECHANISM_TYPE type, CK_MECHANISM_INFO_PTR pInfo)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(slotID, &slot);
    return rv == CKR_OK ? plain_GetMechanismInfo(slot, type, pInfo) : rv;
}

CK_RV C_InitToken(CK_SLOT_ID slotID, CK_UTF8CHAR_PTR pPin, CK_ULONG ulPinLen, CK_UTF8CHAR_PTR pLabel)
{
    return slot_ids_init_token(slotID, pPin, ulPinLen, pLabel);
}

/* SoftHSM2 has no events. */
CK_RV C_WaitForSlotEvent(CK_FLAGS flags, CK_SLOT_ID_PTR pSlot, CK_VOID_PTR pReserved)
{
    if (!process_is_initialised()) {
        return plain_WaitForSlotEvent(flags, pSlot, pReserved);
    }
    return (flags & CKF_DONT_BLOCK) != 0 ? CKR_NO_EVENT : CKR_FUNCTION_NOT_SUPPORTED;
}

CK_RV C_OpenSession(CK_SLOT_ID slotID, CK_FLAGS flags, CK_VOID_PTR pApplication, CK_NOTIFY Notify, CK_SESSION_HANDLE_PTR phSession)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(slotID, &slot);
    return rv == CKR_OK ? plain_OpenSession(slot, flags, pApplication, Notify, phSession) : rv;
}

CK_RV C_CloseAllSessions(CK_SLOT_ID slotID)
{
    CK_SLOT_ID slot;
    CK_RV rv = slot_ids_slot(slotID, &slot);
    return rv == CKR_OK ? plain_CloseAllSessions(slot) : rv;
}

CK_RV C_GetSessionInfo(CK_SESSION_HANDLE hSession, CK_SESSION_INFO_PTR pInfo)
{
    CK_RV rv = plain_GetSessionInfo(hSession, pInfo);
    if (rv == CKR_OK) {
        pInfo->slotID = slot_ids_id(pInfo->slotID);
    }
    return rv;
}
