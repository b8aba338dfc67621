// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Calls that wait for approval, and so get a notice before their answer. $FERROHSM is the command, and $PIN and $SO_PIN are set. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "batches.h"

static CK_BYTE data[32];

static void *approve(void *unused)
{
    CHECK(system("until id=$(\"$FERROHSM\" approval list | awk 'NR == 2 && /pending/ { print $1 }'); [ -n \"$id\" ]; do :; done;"
                 "\"$FERROHSM\" approval approve \"$id\" --key ann.key --passphrase env:PIN --yes >/dev/null 2>&1") == 0);
    return unused;
}

static void sign_while_approved(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE key, const CK_BYTE expected[32])
{
    CK_BYTE output[32];
    pthread_t approver;
    CHECK(pthread_create(&approver, NULL, approve, NULL) == 0);
    CHECK_RV(mac(session, key, data, sizeof data, output), CKR_OK);
    CHECK(pthread_join(approver, NULL) == 0 && memcmp(output, expected, sizeof output) == 0);
}

/* policy.json is approved, and has a rule for the key "approved". */
void run_notices(void)
{
    CK_BYTE expected[32];
    CK_SESSION_HANDLE session = open_session();
    CHECK_RV(log_in(session), CKR_OK);
    CK_OBJECT_HANDLE key = create_key(session, "approved", false, CK_TRUE);
    CK_OBJECT_HANDLE unprotected = create_key(session, "unprotected", false, CK_TRUE);
    CHECK_RV(mac(session, key, data, sizeof data, expected), CKR_OK);
    CHECK(system("\"$FERROHSM\" policy apply policy.json --so-pin env:SO_PIN") == 0);
    sign_while_approved(session, key, expected);

    /* After so many calls, a connection to a daemon uses shared memory. */
    for (int i = 0; i < 200; i++) {
        CHECK_RV(mac(session, unprotected, data, sizeof data, (CK_BYTE[32]){0}), CKR_OK);
    }
    sign_while_approved(session, key, expected);
}
