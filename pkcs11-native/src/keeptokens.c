// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "keeptokens.h"

#include <stdlib.h>

#include "codec.h"
#include "debug.h"
#include "functions.h"

#define MESSAGE_SIZE 512

static CK_RV read_flags(struct call *call, CK_FLAGS *flags)
{
    CK_TOKEN_INFO info;
    call_read_head(call, RESPONSE_C_GetTokenInfo);
    get_space_string(call, info.label, sizeof info.label);
    get_space_string(call, info.manufacturerID, sizeof info.manufacturerID);
    get_space_string(call, info.model, sizeof info.model);
    get_space_string(call, info.serialNumber, sizeof info.serialNumber);
    get_ulong(call, flags);
    return call->rv;
}

CK_RV keep_tokens(const struct message *request, CK_RV (*send)(struct message *, size_t, size_t *))
{
    struct message message = {.data = malloc(MESSAGE_SIZE), .capacity = MESSAGE_SIZE};
    struct call call = {.id = CALL_C_GetTokenInfo, .message = &message};
    CK_FLAGS flags = 0;
    if (message.data == NULL) {
        return CKR_HOST_MEMORY;
    }
    call_write_head(&call, REQUEST_C_GetTokenInfo);
    /* The slot follows the call's id and its signature. */
    put_bytes(&call, request->data + 2 * sizeof(uint32_t) + strlen(REQUEST_C_InitToken2), sizeof(uint64_t));
    CK_RV rv = send(&message, call.at, &call.end);
    call.at = 0;
    rv = rv == CKR_OK ? read_flags(&call, &flags) : rv;
    message_free(&message);
    if (rv == CKR_OK && (flags & CKF_TOKEN_INITIALIZED) != 0) {
        warn_user("C_InitToken would erase a token of your FerroHSM store: this library does not read SOFTHSM2_CONF. For tests, load FerroHSM's"
             " libsofthsm2.so or set FERROHSM_STORE. To erase the token, unset SOFTHSM2_CONF");
        return CKR_TOKEN_WRITE_PROTECTED;
    }
    return rv;
}
