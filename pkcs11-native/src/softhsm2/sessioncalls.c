// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The drop-in's functions for sessions: slots.mechanisms, and the calls in which SoftHSM2 departs from the specification. */
#include <string.h>

#include "debug.h"
#include "dropin.h"
#include "plain.h"
#include "process.h"

#define MOST_ATTRIBUTES 64

/* A template in which only the last attribute of each type is left. */
struct template {
    CK_ATTRIBUTE *attributes;
    CK_ULONG count;
    CK_ATTRIBUTE room[MOST_ATTRIBUTES];
};

/* SoftHSM2 refuses longer templates, so those stay as they are. */
static void keep_last(struct template *template, CK_ATTRIBUTE *given, CK_ULONG count)
{
    bool stays = given == NULL || count > MOST_ATTRIBUTES;
    template->attributes = stays ? given : template->room;
    template->count = stays ? count : 0;
    for (CK_ULONG i = 0; !stays && i < count; i++) {
        CK_ULONG at = 0;
        while (at < template->count && template->room[at].type != given[i].type) {
            at++;
        }
        template->room[at] = given[i];
        template->count += at == template->count;
    }
}

/* A refusal of the drop-in's own, which leaves a running operation alone. */
static CK_RV refuse(CK_RV rv)
{
    return process_is_initialised() ? rv : CKR_CRYPTOKI_NOT_INITIALIZED;
}

static CK_RV check(const CK_MECHANISM *mechanism)
{
    if (mechanism == NULL) {
        return refuse(CKR_ARGUMENTS_BAD);
    }
    if (!softhsm2_config_allows(dropin_config(), mechanism->mechanism)) {
        debug("CKR_MECHANISM_INVALID: slots.mechanisms in softhsm2.conf disables the mechanism 0x%lx", mechanism->mechanism);
        return refuse(CKR_MECHANISM_INVALID);
    }
    return CKR_OK;
}

/* For SoftHSM2, EdDSA with empty parameters is plain EdDSA. For the specification, it is Ed25519ctx. */
static bool is_plain_eddsa(const CK_MECHANISM *mechanism)
{
    CK_EDDSA_PARAMS parameters;
    if (mechanism->mechanism != CKM_EDDSA || mechanism->pParameter == NULL || mechanism->ulParameterLen != sizeof parameters) {
        return false;
    }
    memcpy(&parameters, mechanism->pParameter, sizeof parameters);
    return !parameters.phFlag && parameters.ulContextDataLen == 0;
}

static CK_RV begin(CK_C_SignInit init, CK_SESSION_HANDLE session, CK_MECHANISM_PTR mechanism, CK_OBJECT_HANDLE key)
{
    CK_MECHANISM eddsa = {CKM_EDDSA, NULL, 0};
    CK_RV rv = check(mechanism);
    return rv == CKR_OK ? init(session, is_plain_eddsa(mechanism) ? &eddsa : mechanism, key) : rv;
}

CK_RV C_EncryptInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hKey)
{
    return begin(plain_EncryptInit, hSession, pMechanism, hKey);
}

CK_RV C_DecryptInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hKey)
{
    return begin(plain_DecryptInit, hSession, pMechanism, hKey);
}

CK_RV C_SignInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hKey)
{
    return begin(plain_SignInit, hSession, pMechanism, hKey);
}

CK_RV C_VerifyInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hKey)
{
    return begin(plain_VerifyInit, hSession, pMechanism, hKey);
}

CK_RV C_DigestInit(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism)
{
    return pMechanism == NULL ? refuse(CKR_ARGUMENTS_BAD) : plain_DigestInit(hSession, pMechanism);
}

CK_RV C_Digest(CK_SESSION_HANDLE hSession, CK_BYTE_PTR pData, CK_ULONG ulDataLen, CK_BYTE_PTR pDigest, CK_ULONG_PTR pulDigestLen)
{
    return (pData == NULL && ulDataLen > 0) || pulDigestLen == NULL ? refuse(CKR_ARGUMENTS_BAD)
        : plain_Digest(hSession, pData, ulDataLen, pDigest, pulDigestLen);
}

CK_RV C_DigestUpdate(CK_SESSION_HANDLE hSession, CK_BYTE_PTR pPart, CK_ULONG ulPartLen)
{
    return pPart == NULL && ulPartLen > 0 ? refuse(CKR_ARGUMENTS_BAD) : plain_DigestUpdate(hSession, pPart, ulPartLen);
}

CK_RV C_DigestKey(CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hKey)
{
    return hKey == CK_INVALID_HANDLE ? refuse(CKR_KEY_HANDLE_INVALID) : plain_DigestKey(hSession, hKey);
}

CK_RV C_DigestFinal(CK_SESSION_HANDLE hSession, CK_BYTE_PTR pDigest, CK_ULONG_PTR pulDigestLen)
{
    return pulDigestLen == NULL ? refuse(CKR_ARGUMENTS_BAD) : plain_DigestFinal(hSession, pDigest, pulDigestLen);
}

CK_RV C_Logout(CK_SESSION_HANDLE hSession)
{
    CK_RV rv = plain_Logout(hSession);
    return rv == CKR_USER_NOT_LOGGED_IN ? CKR_OK : rv;
}

CK_RV C_GetObjectSize(CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hObject, CK_ULONG_PTR pulSize)
{
    CK_RV rv = plain_GetObjectSize(hSession, hObject, pulSize);
    if (rv == CKR_OK) {
        *pulSize = CK_UNAVAILABLE_INFORMATION;
    }
    return rv;
}

static bool has(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type)
{
    return plain_GetAttributeValue(session, object, &(CK_ATTRIBUTE){type, NULL, 0}, 1) == CKR_OK;
}

/* In SoftHSM2, every key that can have such a list has at least an empty one. */
static bool has_empty_list(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type)
{
    CK_ATTRIBUTE_TYPE use = type == CKA_WRAP_TEMPLATE ? CKA_WRAP : type == CKA_UNWRAP_TEMPLATE ? CKA_UNWRAP : CKA_DERIVE;
    bool is_list = type == CKA_WRAP_TEMPLATE || type == CKA_UNWRAP_TEMPLATE || type == CKA_ALLOWED_MECHANISMS;
    return is_list && has(session, object, use) && !has(session, object, type);
}

CK_RV C_GetAttributeValue(CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hObject, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount)
{
    if (pTemplate == NULL || ulCount > MOST_ATTRIBUTES) {
        return plain_GetAttributeValue(hSession, hObject, pTemplate, ulCount);
    }
    CK_ATTRIBUTE asked[MOST_ATTRIBUTES];
    for (CK_ULONG i = 0; i < ulCount; i++) {
        /* Every object has a class, so asking for its length instead does not change the result of the call. */
        asked[i] = has_empty_list(hSession, hObject, pTemplate[i].type) ? (CK_ATTRIBUTE){CKA_CLASS, NULL, 0} : pTemplate[i];
    }
    CK_RV rv = plain_GetAttributeValue(hSession, hObject, asked, ulCount);
    for (CK_ULONG i = 0; i < ulCount; i++) {
        pTemplate[i].ulValueLen = asked[i].type == pTemplate[i].type ? asked[i].ulValueLen : 0;
    }
    return rv;
}

static const CK_ATTRIBUTE *find(const struct template *template, CK_ATTRIBUTE_TYPE type)
{
    for (CK_ULONG i = 0; template->attributes != NULL && i < template->count; i++) {
        if (template->attributes[i].type == type) {
            return &template->attributes[i];
        }
    }
    return NULL;
}

static bool is_false(const CK_ATTRIBUTE *flag)
{
    return flag != NULL && flag->pValue != NULL && flag->ulValueLen == sizeof(CK_BBOOL) && *(const CK_BBOOL *) flag->pValue == CK_FALSE;
}

/* False if the flag cannot be read. */
static bool flag_is(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type, CK_BBOOL wanted)
{
    CK_BBOOL flag = CK_FALSE;
    return plain_GetAttributeValue(session, object, &(CK_ATTRIBUTE){type, &flag, sizeof flag}, 1) == CKR_OK && flag == wanted;
}

CK_RV C_CreateObject(CK_SESSION_HANDLE hSession, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount, CK_OBJECT_HANDLE_PTR phObject)
{
    struct template template;
    keep_last(&template, pTemplate, ulCount);
    return plain_CreateObject(hSession, template.attributes, template.count, phObject);
}

CK_RV C_CopyObject(CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hObject, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount,
    CK_OBJECT_HANDLE_PTR phNewObject)
{
    struct template template;
    keep_last(&template, pTemplate, ulCount);
    if ((find(&template, CKA_CLASS) != NULL || find(&template, CKA_OBJECT_ID) != NULL) && flag_is(hSession, hObject, CKA_COPYABLE, CK_TRUE)) {
        debug("CKR_ATTRIBUTE_READ_ONLY: SoftHSM2 does not allow CKA_CLASS or CKA_OBJECT_ID in the template of a copy");
        return CKR_ATTRIBUTE_READ_ONLY;
    }
    if (is_false(find(&template, CKA_PRIVATE)) && flag_is(hSession, hObject, CKA_PRIVATE, CK_TRUE) && flag_is(hSession, hObject, CKA_COPYABLE, CK_TRUE)) {
        debug("CKR_TEMPLATE_INCONSISTENT: SoftHSM2 does not allow a public copy of a private object");
        return CKR_TEMPLATE_INCONSISTENT;
    }
    return plain_CopyObject(hSession, hObject, template.attributes, template.count, phNewObject);
}

CK_RV C_SetAttributeValue(CK_SESSION_HANDLE hSession, CK_OBJECT_HANDLE hObject, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount)
{
    struct template template;
    keep_last(&template, pTemplate, ulCount);
    bool is_final = (find(&template, CKA_SENSITIVE) != NULL && flag_is(hSession, hObject, CKA_SENSITIVE, CK_TRUE))
        || (find(&template, CKA_EXTRACTABLE) != NULL && flag_is(hSession, hObject, CKA_EXTRACTABLE, CK_FALSE));
    if (is_final && flag_is(hSession, hObject, CKA_MODIFIABLE, CK_TRUE)) {
        debug("CKR_ATTRIBUTE_READ_ONLY: SoftHSM2 does not allow setting CKA_SENSITIVE once it is true, or CKA_EXTRACTABLE once it is false");
        return CKR_ATTRIBUTE_READ_ONLY;
    }
    return plain_SetAttributeValue(hSession, hObject, template.attributes, template.count);
}

CK_RV C_GenerateKey(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulCount,
    CK_OBJECT_HANDLE_PTR phKey)
{
    struct template template;
    keep_last(&template, pTemplate, ulCount);
    return plain_GenerateKey(hSession, pMechanism, template.attributes, template.count, phKey);
}

CK_RV C_GenerateKeyPair(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_ATTRIBUTE_PTR pPublicKeyTemplate,
    CK_ULONG ulPublicKeyAttributeCount, CK_ATTRIBUTE_PTR pPrivateKeyTemplate, CK_ULONG ulPrivateKeyAttributeCount,
    CK_OBJECT_HANDLE_PTR phPublicKey, CK_OBJECT_HANDLE_PTR phPrivateKey)
{
    struct template public, private;
    keep_last(&public, pPublicKeyTemplate, ulPublicKeyAttributeCount);
    keep_last(&private, pPrivateKeyTemplate, ulPrivateKeyAttributeCount);
    return plain_GenerateKeyPair(hSession, pMechanism, public.attributes, public.count, private.attributes, private.count, phPublicKey, phPrivateKey);
}

CK_RV C_WrapKey(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hWrappingKey, CK_OBJECT_HANDLE hKey,
    CK_BYTE_PTR pWrappedKey, CK_ULONG_PTR pulWrappedKeyLen)
{
    CK_RV rv = check(pMechanism);
    return rv == CKR_OK ? plain_WrapKey(hSession, pMechanism, hWrappingKey, hKey, pWrappedKey, pulWrappedKeyLen) : rv;
}

CK_RV C_UnwrapKey(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hUnwrappingKey, CK_BYTE_PTR pWrappedKey,
    CK_ULONG ulWrappedKeyLen, CK_ATTRIBUTE_PTR pTemplate, CK_ULONG ulAttributeCount, CK_OBJECT_HANDLE_PTR phKey)
{
    struct template template;
    CK_RV rv = check(pMechanism);
    keep_last(&template, pTemplate, ulAttributeCount);
    return rv == CKR_OK ? plain_UnwrapKey(hSession, pMechanism, hUnwrappingKey, pWrappedKey, ulWrappedKeyLen, template.attributes, template.count, phKey) : rv;
}

CK_RV C_DeriveKey(CK_SESSION_HANDLE hSession, CK_MECHANISM_PTR pMechanism, CK_OBJECT_HANDLE hBaseKey, CK_ATTRIBUTE_PTR pTemplate,
    CK_ULONG ulAttributeCount, CK_OBJECT_HANDLE_PTR phKey)
{
    struct template template;
    CK_RV rv = check(pMechanism);
    keep_last(&template, pTemplate, ulAttributeCount);
    rv = rv == CKR_OK ? plain_DeriveKey(hSession, pMechanism, hBaseKey, template.attributes, template.count, phKey) : rv;
    /* SoftHSM2 has no code of its own for data that are too short for the key. */
    return rv == CKR_DATA_LEN_RANGE ? CKR_FUNCTION_FAILED : rv;
}
