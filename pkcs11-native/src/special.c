// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The calls whose parameters do not follow from their signature. */
#include <string.h>

#include "attributes.h"
#include "call.h"
#include "functions.h"
#include "mechanisms.h"
#include "pending.h"

/* Behind the signature of a request and of its answer: what the parameter has a place for comes back. */
#define GIVEN_BACK "P"

CK_RV C_GetAttributeValue(
    CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hObject, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount)
{
    struct call call;
    call_begin(&call, CALL_C_GetAttributeValue, REQUEST_C_GetAttributeValue);
    put_handle(&call, hSession);
    put_handle(&call, hObject);
    put_attribute_buffer(&call, pTemplate, ulCount);
    call_run(&call, RESPONSE_C_GetAttributeValue);
    get_attribute_array(&call, pTemplate, ulCount);
    return call_end(&call);
}

CK_RV C_EncryptInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hKey)
{
    bool left = parameter_leaves_iv(pMechanism);
    struct call call;
    call_begin(&call, CALL_C_EncryptInit, left ? REQUEST_C_EncryptInit GIVEN_BACK : REQUEST_C_EncryptInit);
    put_handle(&call, hSession);
    put_mechanism_or_cancel(&call, pMechanism);
    put_handle(&call, hKey);
    call_run(&call, left ? RESPONSE_C_EncryptInit GIVEN_BACK : RESPONSE_C_EncryptInit);
    if (left) {
        get_parameter(&call, pMechanism);
    }
    return call_end(&call);
}

CK_RV C_WrapKey(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hWrappingKey, CK_OBJECT_HANDLE hKey,
    CK_BYTE_PTR pWrappedKey, CK_ULONG_PTR pulWrappedKeyLen)
{
    bool left = parameter_leaves_iv(pMechanism);
    struct call call;
    call_begin(&call, CALL_C_WrapKey, left ? REQUEST_C_WrapKey GIVEN_BACK : REQUEST_C_WrapKey);
    put_handle(&call, hSession);
    put_mechanism(&call, pMechanism);
    put_handle(&call, hWrappingKey);
    put_handle(&call, hKey);
    put_byte_buffer(&call, pWrappedKey, pulWrappedKeyLen);
    call_run(&call, left ? RESPONSE_C_WrapKey GIVEN_BACK : RESPONSE_C_WrapKey);
    get_byte_array(&call, pulWrappedKeyLen);
    if (left) {
        get_parameter(&call, pMechanism);
    }
    return call_end(&call);
}

/* Without pulSignatureLen the message goes on and there is no signature yet. */
CK_RV C_SignMessageNext(CK_SESSION_HANDLE hSession, CK_VOID_PTR pParameter, CK_ULONG ulParameterLen, CK_BYTE_PTR pData,
    CK_ULONG ulDataLen, CK_BYTE_PTR pSignature, CK_ULONG_PTR pulSignatureLen)
{
    bool last = pulSignatureLen != NULL;
    CK_ULONG none = 0;
    CK_ULONG *length = last ? pulSignatureLen : &none;
    struct call call;
    call_begin(&call, CALL_C_SignMessageNext, REQUEST_C_SignMessageNext);
    put_handle(&call, hSession);
    put_byte_array(&call, pParameter, ulParameterLen);
    put_byte_array(&call, pData, ulDataLen);
    put_byte(&call, last);
    put_byte_buffer(&call, last ? pSignature : NULL, length);
    call_run(&call, RESPONSE_C_SignMessageNext);
    get_byte_array(&call, length);
    return call_end_message_step(&call, hSession, CKF_MESSAGE_SIGN);
}

/* A function's name, which must be text: the caller's functions are the other side's to know. */
static void put_name(struct call *call, const CK_UTF8CHAR *name)
{
    call_require(call, name != NULL, CKR_ARGUMENTS_BAD);
    if (call->rv == CKR_OK) {
        put_length_and_bytes(call, name, strlen((const char *) name), CKR_ARGUMENTS_BAD);
    }
}

/* The result goes where the function itself was told to put it. */
CK_RV C_AsyncComplete(CK_SESSION_HANDLE hSession, CK_UTF8CHAR_PTR pFunctionName, CK_ASYNC_DATA_PTR pResult)
{
    struct pending buffer = {NULL, 0};
    CK_OBJECT_HANDLE object = 0;
    struct call call;
    call_begin(&call, CALL_C_AsyncComplete, REQUEST_C_AsyncComplete);
    put_handle(&call, hSession);
    put_name(&call, pFunctionName);
    if (call.rv == CKR_OK) {
        pending_find(hSession, pFunctionName, &buffer);
        call_require(&call, pResult != NULL || buffer.output == NULL, CKR_ARGUMENTS_BAD);
    }
    CK_ULONG length = buffer.room;
    put_byte_buffer(&call, buffer.output, &length);
    call_run(&call, RESPONSE_C_AsyncComplete);
    get_byte_array(&call, &length);
    get_handle(&call, &object);
    CK_RV rv = call_end(&call);
    if (rv == CKR_PENDING || !call.sent) {
        return rv;
    }
    pending_forget(hSession, pFunctionName);
    if (pResult != NULL) {
        pResult->pValue = buffer.output;
        pResult->ulValue = rv == CKR_OK ? length : 0;
        pResult->hObject = rv == CKR_OK ? object : 0;
        pResult->hAdditionalObject = 0;
    }
    return rv;
}

CK_RV C_AsyncGetID(CK_SESSION_HANDLE hSession, CK_UTF8CHAR_PTR pFunctionName, CK_ULONG_PTR pulID)
{
    struct call call;
    call_begin(&call, CALL_C_AsyncGetID, REQUEST_C_AsyncGetID);
    call_require(&call, pulID != NULL, CKR_ARGUMENTS_BAD);
    put_handle(&call, hSession);
    put_name(&call, pFunctionName);
    call_run(&call, RESPONSE_C_AsyncGetID);
    uint64_t id = 0;
    get_u64(&call, &id);
    CK_RV rv = call_end(&call);
    if (rv == CKR_OK) {
        /* The token also knows the call by the first 32 bits of its id. */
        *pulID = (CK_ULONG) (ULONG_IS_NARROW ? id >> 32 : id);
        pending_forget(hSession, pFunctionName);
    }
    return rv;
}

CK_RV C_AsyncJoin(
    CK_SESSION_HANDLE hSession, CK_UTF8CHAR_PTR pFunctionName, CK_ULONG ulID, CK_BYTE_PTR pData, CK_ULONG ulData)
{
    CK_ULONG length = ulData;
    struct call call;
    call_begin(&call, CALL_C_AsyncJoin, REQUEST_C_AsyncJoin);
    put_handle(&call, hSession);
    put_name(&call, pFunctionName);
    put_u64(&call, ulID);
    put_byte_buffer(&call, pData, &length);
    call_run(&call, RESPONSE_C_AsyncJoin);
    get_byte_array(&call, &length);
    CK_RV rv = call_end(&call);
    if (rv != CKR_OK) {
        return rv;
    }
    return length != 0 ? CKR_BUFFER_TOO_SMALL
                       : pending_join(hSession, pFunctionName, (struct pending){pData, pData == NULL ? 0 : ulData});
}
