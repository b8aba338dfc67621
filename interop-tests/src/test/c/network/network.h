// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef NETWORK_H
#define NETWORK_H

#include <stdatomic.h>
#include <stdbool.h>

#include "check.h"
#include "ck.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define READ_WRITE (CKF_SERIAL_SESSION | CKF_RW_SESSION)
#define MAC_SIZE 32

extern CK_FUNCTION_LIST_3_2 *p11;
extern CK_SLOT_ID slot;
/* A session in which the user is logged in. */
extern CK_SESSION_HANDLE session;

/* What the library has done with sockets. */
extern atomic_long connects;
extern atomic_long sends;
extern atomic_long bytes_sent;
extern atomic_int last_socket;
extern atomic_int last_port;
/* The same, in this process or one that it has forked. */
extern atomic_int *family_port;

/* Added to the library's clock, which can also stand still. */
extern atomic_long skipped_seconds;
extern atomic_bool clock_stopped;
/* If positive, the library gets SIGUSR1 when it reads the clock for the time that makes this 0. */
extern atomic_int readings_to_signal;

/* Makes the variables above work for this library. */
void watch(void *library);

/* Waits until the node has closed last_socket. */
void await_hangup(void);

/* Has the test do something to the node in use (Site.cause), and waits until it has. */
void cause(const char *event);

/* C_Initialize, a session and a login. */
void begin(void);
CK_SESSION_HANDLE open_session(void);

/* An AES key for all that such a key can do, or one for HMAC, whose value follows from its label. A stored one is sensitive. */
CK_RV create_key(CK_SESSION_HANDLE in, const char *label, CK_KEY_TYPE type, CK_BBOOL stored, CK_OBJECT_HANDLE *key);
CK_OBJECT_HANDLE new_key(const char *label, CK_KEY_TYPE type, CK_BBOOL stored);

/* A session key for HMAC. */
CK_RV generate_key(CK_OBJECT_HANDLE *key);

/* How many objects have this label; `first` may be NULL. */
CK_ULONG find(const char *label, CK_OBJECT_HANDLE *first);

/* HMAC-SHA256 of "abcdef", with a length query. */
CK_RV mac(CK_SESSION_HANDLE in, CK_OBJECT_HANDLE key, CK_BYTE result[MAC_SIZE]);
bool macs_to(CK_SESSION_HANDLE in, CK_OBJECT_HANDLE key, const CK_BYTE expected[MAC_SIZE]);

struct scenario {
    const char *name;
    void (*run)(void);
};

/* Each ends with a scenario without a name. */
extern const struct scenario STATE[];
extern const struct scenario FAILURES[];
extern const struct scenario HOSTS[];
extern const struct scenario WORKERS[];

/* The scenario "driver". */
void drive(void);

#endif
