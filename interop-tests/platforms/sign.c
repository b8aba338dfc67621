// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * sign LIBRARY TEXT [fork]: writes the Ed25519 signature of the only such key, with the PIN in $PIN. With `fork`, forked
 * children must make the same signature while several threads of their parent keep signing.
 */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "ck.h"
#include "functionlists.h"

#define THREADS 4
#define CHILDREN 3
#define CALLS_UNTIL_SHARED 200
#define SIGNATURE_SIZE 64
#define CALL(name, ...) expect(#name, p11->name(__VA_ARGS__))

static CK_FUNCTION_LIST *p11;
static char *text;
static CK_SLOT_ID slot;
static CK_OBJECT_HANDLE key;
static CK_BYTE first[SIGNATURE_SIZE];
static atomic_bool finished;

static void expect(const char *what, unsigned long failure)
{
    if (failure != 0) {
        fprintf(stderr, "%s: 0x%lx\n", what, failure);
        _exit(1);
    }
}

static CK_SESSION_HANDLE open_session(void)
{
    CK_SESSION_HANDLE session;
    CALL(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &session);
    return session;
}

static CK_SESSION_HANDLE log_in(void)
{
    CK_C_INITIALIZE_ARGS arguments = {.flags = CKF_OS_LOCKING_OK};
    CK_SLOT_ID slots[8];
    CK_ULONG count = 8;
    CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    CK_KEY_TYPE type = CKK_EC_EDWARDS;
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}};
    char *pin = getenv("PIN");
    CALL(C_Initialize, &arguments);
    CALL(C_GetSlotList, CK_TRUE, slots, &count);
    expect("no token or no PIN", count == 0 || pin == NULL);
    slot = slots[0];
    CK_SESSION_HANDLE session = open_session();
    CALL(C_Login, session, CKU_USER, (CK_UTF8CHAR *) pin, strlen(pin));
    CALL(C_FindObjectsInit, session, wanted, 2);
    CALL(C_FindObjects, session, &key, 1, &count);
    CALL(C_FindObjectsFinal, session);
    expect("no key", count == 0);
    return session;
}

static void sign(CK_SESSION_HANDLE session, CK_BYTE signature[SIGNATURE_SIZE])
{
    CK_ULONG length = SIGNATURE_SIZE;
    CALL(C_SignInit, session, &(CK_MECHANISM){.mechanism = CKM_EDDSA}, key);
    CALL(C_Sign, session, (CK_BYTE *) text, strlen(text), signature, &length);
}

static void sign_again(CK_SESSION_HANDLE session)
{
    CK_BYTE signature[SIGNATURE_SIZE] = {0};
    sign(session, signature);
    expect("another signature", memcmp(signature, first, sizeof first) != 0);
}

static void *keep_signing(void *unused)
{
    CK_SESSION_HANDLE session = open_session();
    while (!finished) {
        sign_again(session);
    }
    return unused;
}

/* A connection to a private daemon moves to shared memory after some calls. The file "shared-memory" says that it has. */
static void note_shared_memory(CK_SESSION_HANDLE session)
{
    char line[512];
    for (int i = 0; i < CALLS_UNTIL_SHARED; i++) {
        sign_again(session);
    }
    FILE *maps = fopen("/proc/self/maps", "r");
    while (maps != NULL && fgets(line, sizeof line, maps) != NULL) {
        if (strstr(line, "memfd:ferrohsm") != NULL) {
            close(creat("shared-memory", 0600));
        }
    }
    expect("fclose", maps != NULL && fclose(maps) != 0);
}

static void fork_while_signing(void)
{
    pthread_t threads[THREADS];
    for (int i = 0; i < THREADS; i++) {
        expect("pthread_create", pthread_create(&threads[i], NULL, keep_signing, NULL) != 0);
    }
    for (int i = 0; i < CHILDREN; i++) {
        int status = 1;
        pid_t child = fork();
        if (child == 0) {
            sign_again(log_in());
            _exit(0);
        }
        expect("the child", child < 0 || waitpid(child, &status, 0) != child || status != 0);
    }
    finished = 1;
    for (int i = 0; i < THREADS; i++) {
        pthread_join(threads[i], NULL);
    }
}

int main(int count, char **words)
{
    expect("usage: sign LIBRARY TEXT [fork]", count < 3);
    void *library = dlopen(words[1], RTLD_NOW);
    CK_RV (*get_list)(CK_FUNCTION_LIST **) = library == NULL ? NULL : dlsym(library, "C_GetFunctionList");
    if (get_list == NULL) {
        fprintf(stderr, "%s\n", dlerror());
        return 1;
    }
    expect("C_GetFunctionList", get_list(&p11));
    text = words[2];
    sign(log_in(), first);
    if (count > 3) {
        fork_while_signing();
        note_shared_memory(open_session());
    }
    CALL(C_Finalize, NULL);
    return fwrite(first, sizeof first, 1, stdout) != 1;
}
