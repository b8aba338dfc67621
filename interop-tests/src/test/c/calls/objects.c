// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Commands that create, read and change objects and keys. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "calls.h"

/* create ATTRIBUTE... */
void create(char **words, size_t count)
{
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_CreateObject(session, template(words, count), count, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* destroy OBJECT */
void destroy(char **words, size_t count)
{
    (void) count;
    answer(p11->C_DestroyObject(session, number(words[0])));
}

/* copy OBJECT ATTRIBUTE... */
void copy(char **words, size_t count)
{
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_CopyObject(session, number(words[0]), template(words + 1, count - 1), count - 1, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* change OBJECT ATTRIBUTE... */
void change(char **words, size_t count)
{
    answer(p11->C_SetAttributeValue(session, number(words[0]), template(words + 1, count - 1), count - 1));
}

/* read OBJECT TYPE */
void read_attribute(char **words, size_t count)
{
    (void) count;
    CK_ATTRIBUTE row = {number(words[1]), output, sizeof output};
    CK_RV rv = p11->C_GetAttributeValue(session, number(words[0]), &row, 1);
    answer_bytes(rv, row.ulValueLen);
}

/* wrap MECHANISM PARAMETER WRAPPING-KEY KEY */
void wrap(char **words, size_t count)
{
    (void) count;
    CK_MECHANISM how = mechanism(words[0], words[1]);
    CK_ULONG length = sizeof output;
    CK_RV rv = p11->C_WrapKey(session, &how, number(words[2]), number(words[3]), output, &length);
    printf("0x%lx ", rv);
    print_bytes(rv, output, length);
    print_given_back(rv);
}

/* unwrap MECHANISM PARAMETER UNWRAPPING-KEY xWRAPPED ATTRIBUTE... */
void unwrap(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    Bytes wrapped = bytes(words[3] + 1);
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_UnwrapKey(
        session, &how, number(words[2]), wrapped.data, wrapped.length, template(words + 4, count - 4), count - 4, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* derive MECHANISM PARAMETER BASE-KEY ATTRIBUTE... */
void derive(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_DeriveKey(session, &how, number(words[2]), template(words + 3, count - 3), count - 3, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* generate MECHANISM PARAMETER ATTRIBUTE... */
void generate(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_GenerateKey(session, &how, template(words + 2, count - 2), count - 2, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* generate-pair MECHANISM PARAMETER ATTRIBUTE..., which are the public key's; after a word "/" the private key's */
void generate_pair(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    CK_OBJECT_HANDLE public_key = CK_INVALID_HANDLE, private_key = CK_INVALID_HANDLE;
    size_t end = 2;
    for (; end < count && strcmp(words[end], "/") != 0; end++) {}
    size_t own = end < count ? count - end - 1 : 0;
    CK_RV rv = p11->C_GenerateKeyPair(session, &how, template(words + 2, end - 2), end - 2,
        own == 0 ? NULL : template(words + end + 1, own), own, &public_key, &private_key);
    answer_handles(rv, public_key, private_key);
}

/* encapsulate MECHANISM PARAMETER PUBLIC-KEY ATTRIBUTE...: the handle, a space, the ciphertext */
void encapsulate(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_ULONG length = sizeof output;
    CK_RV rv = p11->C_EncapsulateKey(
        session, &how, number(words[2]), template(words + 3, count - 3), count - 3, output, &length, &made);
    printf("0x%lx %lu ", rv, made);
    print_output(rv, length);
}

/* decapsulate MECHANISM PARAMETER PRIVATE-KEY xCIPHERTEXT ATTRIBUTE... */
void decapsulate(char **words, size_t count)
{
    CK_MECHANISM how = mechanism(words[0], words[1]);
    Bytes data = bytes(words[3] + 1);
    CK_OBJECT_HANDLE made = CK_INVALID_HANDLE;
    CK_RV rv = p11->C_DecapsulateKey(
        session, &how, number(words[2]), template(words + 4, count - 4), count - 4, data.data, data.length, &made);
    answer_handles(rv, made, CK_INVALID_HANDLE);
}

/* find ATTRIBUTE...: how many objects match */
void find(char **words, size_t count)
{
    CK_OBJECT_HANDLE handles[256];
    CK_ULONG found = 0;
    CK_RV rv = p11->C_FindObjectsInit(session, template(words, count), count);
    if (rv == CKR_OK) {
        rv = p11->C_FindObjects(session, handles, sizeof handles / sizeof handles[0], &found);
        p11->C_FindObjectsFinal(session);
    }
    printf("0x%lx %lu\n", rv, found);
}

/* size OBJECT: whether the token tells it */
void size(char **words, size_t count)
{
    (void) count;
    CK_ULONG told = 0;
    CK_RV rv = p11->C_GetObjectSize(session, number(words[0]), &told);
    printf("0x%lx %s\n", rv, told == CK_UNAVAILABLE_INFORMATION ? "unavailable" : "known");
}
