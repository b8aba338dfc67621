// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * batches LIBRARY sequence SEED STEPS | trips | changes | notices | hosts | crowd: uses the library in the ways that its batches must survive. The user's PIN in
 * slot 0 is user-1234.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include "batches.h"

CK_FUNCTION_LIST_3_2 *p11;
atomic_long round_trips;
atomic_long seconds = 1;
void (*_Atomic before_next_send)(void);

int clock_gettime(clockid_t clock, struct timespec *time)
{
    static int (*_Atomic real)(clockid_t, struct timespec *);
    if (clock == CLOCK_BOOTTIME) {
        *time = (struct timespec){.tv_sec = seconds};
        return 0;
    }
    if (real == NULL) {
        real = dlsym(RTLD_NEXT, "clock_gettime");
    }
    return real(clock, time);
}

ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    static ssize_t (*_Atomic real)(int, const struct msghdr *, int);
    if (real == NULL) {
        real = dlsym(RTLD_NEXT, "sendmsg");
    }
    void (*hook)(void) = atomic_exchange(&before_next_send, NULL);
    if (hook != NULL) {
        hook();
    }
    round_trips += message->msg_iovlen == 2;
    return real(fd, message, flags);
}

CK_SESSION_HANDLE open_session(void)
{
    CK_SESSION_HANDLE session = 0;
    p11->C_OpenSession(0, READ_WRITE, NULL, NULL, &session);
    return session;
}

CK_RV log_in(CK_SESSION_HANDLE session)
{
    return p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *) "user-1234", 9);
}

CK_OBJECT_HANDLE create_key(CK_SESSION_HANDLE session, const char *label, bool aes, CK_BBOOL stored)
{
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_KEY_TYPE type = aes ? CKK_AES : CKK_GENERIC_SECRET;
    CK_BBOOL yes = CK_TRUE;
    CK_BYTE value[32] = {0};
    memcpy(value, label, strnlen(label, sizeof value));
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_TOKEN, &stored, 1}, {CKA_PRIVATE, &yes, 1},
        {CKA_LABEL, (void *) label, strlen(label)}, {CKA_VALUE, value, sizeof value}, {aes ? CKA_ENCRYPT : CKA_SIGN, &yes, 1},
        {aes ? CKA_DECRYPT : CKA_VERIFY, &yes, 1}};
    CK_OBJECT_HANDLE key = 0;
    p11->C_CreateObject(session, template, COUNT(template), &key);
    return key;
}

CK_RV mac(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE key, CK_BYTE *data, CK_ULONG length, CK_BYTE result[32])
{
    CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
    CK_ULONG room = 32;
    CK_RV rv = p11->C_SignInit(session, &hmac, key);
    return rv == CKR_OK ? p11->C_Sign(session, data, length, result, &room) : rv;
}

int main(int argc, char **argv)
{
    void *library = argc >= 3 ? dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) : NULL;
    CK_C_GetInterface get = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    CK_INTERFACE *newest;
    if (get == NULL || get(NULL, NULL, &newest, 0) != CKR_OK) {
        return 2;
    }
    p11 = newest->pFunctionList;
    CHECK_RV(p11->C_Initialize(NULL), CKR_OK);
    if (argc == 5) {
        seed = strtoul(argv[3], NULL, 10);
        steps = atoi(argv[4]);
        RUN(run_sequence);
    } else if (strcmp(argv[2], "trips") == 0) {
        run_trips();
    } else if (strcmp(argv[2], "changes") == 0) {
        run_changes();
    } else if (strcmp(argv[2], "notices") == 0) {
        RUN(run_notices);
    } else if (strcmp(argv[2], "hosts") == 0) {
        run_hosts();
    } else {
        RUN(run_crowd);
    }
    CHECK_RV(p11->C_Finalize(NULL), CKR_OK);
    return check_result();
}
