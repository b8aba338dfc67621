// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Commands for the token as a whole. */
#include <stdio.h>
#include <string.h>

#include "calls.h"

/* login PIN */
void login(char **words, size_t count)
{
    (void) count;
    answer(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *) words[0], strlen(words[0])));
}

/* logout */
void logout(char **words, size_t count)
{
    (void) words;
    (void) count;
    answer(p11->C_Logout(session));
}

/* mechanisms: the number of each */
void mechanisms(char **words, size_t count)
{
    (void) words;
    (void) count;
    CK_MECHANISM_TYPE types[1024];
    CK_ULONG listed = sizeof types / sizeof types[0];
    CK_RV rv = p11->C_GetMechanismList(slot, types, &listed);
    printf("0x%lx ", rv);
    for (CK_ULONG i = 0; rv == CKR_OK && i < listed; i++) {
        printf("%lu ", types[i]);
    }
    putchar('\n');
}
