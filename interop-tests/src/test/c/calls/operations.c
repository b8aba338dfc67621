// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Commands that digest, sign, verify, encrypt and decrypt. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "calls.h"

/* The functions of one kind of operation; a Verify takes a signature where the others give their output. */
typedef struct {
    const char *name;
    CK_RV (*init)(CK_SESSION_HANDLE, CK_MECHANISM_PTR, CK_OBJECT_HANDLE);
    CK_RV (*single)(CK_SESSION_HANDLE, CK_BYTE_PTR, CK_ULONG, CK_BYTE_PTR, CK_ULONG_PTR);
    CK_RV (*update)(CK_SESSION_HANDLE, CK_BYTE_PTR, CK_ULONG, CK_BYTE_PTR, CK_ULONG_PTR);
    CK_RV (*take)(CK_SESSION_HANDLE, CK_BYTE_PTR, CK_ULONG);
    CK_RV (*final)(CK_SESSION_HANDLE, CK_BYTE_PTR, CK_ULONG_PTR);
} Operation;

static const Operation *operation(const char *name)
{
    static Operation operations[7];
    operations[0] = (Operation) {"encrypt", p11->C_EncryptInit, p11->C_Encrypt, p11->C_EncryptUpdate, NULL, p11->C_EncryptFinal};
    operations[1] = (Operation) {"decrypt", p11->C_DecryptInit, p11->C_Decrypt, p11->C_DecryptUpdate, NULL, p11->C_DecryptFinal};
    operations[2] = (Operation) {"digest", NULL, p11->C_Digest, NULL, p11->C_DigestUpdate, p11->C_DigestFinal};
    operations[3] = (Operation) {"sign", p11->C_SignInit, p11->C_Sign, NULL, p11->C_SignUpdate, p11->C_SignFinal};
    operations[4] = (Operation) {"verify", p11->C_VerifyInit, NULL, NULL, p11->C_VerifyUpdate, NULL};
    operations[5] = (Operation) {"sign-recover", p11->C_SignRecoverInit, p11->C_SignRecover, NULL, NULL, NULL};
    operations[6] = (Operation) {"verify-recover", p11->C_VerifyRecoverInit, p11->C_VerifyRecover, NULL, NULL, NULL};
    for (size_t i = 0; i < sizeof operations / sizeof operations[0]; i++) {
        if (strcmp(operations[i].name, name) == 0) {
            return &operations[i];
        }
    }
    exit(4);
}

/* init OPERATION MECHANISM PARAMETER KEY */
void init(char **words, size_t count)
{
    (void) count;
    const Operation *wanted = operation(words[0]);
    CK_MECHANISM how = mechanism(words[1], words[2]);
    CK_RV rv = wanted->init == NULL ? p11->C_DigestInit(session, &how) : wanted->init(session, &how, number(words[3]));
    printf("0x%lx ", rv);
    print_given_back(rv);
}

/* single OPERATION xDATA [xSIGNATURE] */
void single(char **words, size_t count)
{
    const Operation *wanted = operation(words[0]);
    Bytes data = bytes(words[1] + 1);
    if (wanted->single == NULL) {
        Bytes signature = bytes(count > 2 ? words[2] + 1 : "");
        answer(p11->C_Verify(session, data.data, data.length, signature.data, signature.length));
        return;
    }
    CK_ULONG length = sizeof output;
    CK_RV rv = wanted->single(session, data.data, data.length, output, &length);
    answer_bytes(rv, length);
}

/* update OPERATION xDATA */
void update(char **words, size_t count)
{
    (void) count;
    const Operation *wanted = operation(words[0]);
    Bytes data = bytes(words[1] + 1);
    CK_ULONG length = wanted->update == NULL ? 0 : sizeof output;
    CK_RV rv = wanted->update == NULL ? wanted->take(session, data.data, data.length)
                                      : wanted->update(session, data.data, data.length, output, &length);
    answer_bytes(rv, length);
}

/* final OPERATION [xSIGNATURE] */
void final(char **words, size_t count)
{
    const Operation *wanted = operation(words[0]);
    if (wanted->final == NULL) {
        Bytes signature = bytes(count > 1 ? words[1] + 1 : "");
        answer(p11->C_VerifyFinal(session, signature.data, signature.length));
        return;
    }
    CK_ULONG length = sizeof output;
    CK_RV rv = wanted->final(session, output, &length);
    answer_bytes(rv, length);
}

/* cancel: whatever runs */
void cancel(char **words, size_t count)
{
    (void) words;
    (void) count;
    answer(p11->C_SessionCancel(session,
        CKF_ENCRYPT | CKF_DECRYPT | CKF_DIGEST | CKF_SIGN | CKF_VERIFY | CKF_SIGN_RECOVER | CKF_VERIFY_RECOVER));
}

/* query OPERATION xDATA: asks only for the length of the output */
void query(char **words, size_t count)
{
    (void) count;
    Bytes data = bytes(words[1] + 1);
    CK_ULONG length = 0;
    answer(operation(words[0])->single(session, data.data, data.length, NULL, &length));
}

/* null-data OPERATION: a single-part call with a length, but NULL for the data */
void null_data(char **words, size_t count)
{
    (void) count;
    CK_ULONG length = sizeof output;
    answer(operation(words[0])->single(session, NULL, 1, output, &length));
}
