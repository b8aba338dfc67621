// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef BATCHES_H
#define BATCHES_H

#include <stdatomic.h>
#include <stdbool.h>

#include "check.h"
#include "ck.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define READ_WRITE (CKF_SERIAL_SESSION | CKF_RW_SESSION)

extern CK_FUNCTION_LIST_3_2 *p11;

/* Requests that have gone over a socket. */
extern atomic_long round_trips;

/* Runs once, when the library is about to send a request over a socket. */
extern void (*_Atomic before_next_send)(void);

/* The library's clock stands still unless a test moves it, so that what it holds back does not depend on the machine's speed. */
extern atomic_long seconds;

CK_SESSION_HANDLE open_session(void);
CK_RV log_in(CK_SESSION_HANDLE session);

/* A secret key with a fixed value: for AES if `aes`, otherwise for HMAC. 0 if it is refused. */
CK_OBJECT_HANDLE create_key(CK_SESSION_HANDLE session, const char *label, bool aes, CK_BBOOL stored);

/* HMAC-SHA256 in one part. */
CK_RV mac(CK_SESSION_HANDLE session, CK_OBJECT_HANDLE key, CK_BYTE *data, CK_ULONG length, CK_BYTE result[32]);

extern unsigned long seed;
extern int steps;

void run_sequence(void);
void run_trips(void);
void run_changes(void);
void run_notices(void);
void run_hosts(void);
void run_crowd(void);

#endif
