// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* network LIBRARY SCENARIO: uses a cluster while the test causes failures, which the program asks for with lines "? EVENT". */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "network.h"

CK_FUNCTION_LIST_3_2 *p11;
CK_SLOT_ID slot;
CK_SESSION_HANDLE session;

void cause(const char *event)
{
    char done[16];
    printf("? %s\n", event);
    fflush(stdout);
    if (fgets(done, sizeof done, stdin) == NULL) {
        exit(3);
    }
}

CK_SESSION_HANDLE open_session(void)
{
    CK_SESSION_HANDLE opened = 0;
    p11->C_OpenSession(slot, READ_WRITE, NULL, NULL, &opened);
    return opened;
}

void begin(void)
{
    CK_ULONG count = 1;
    CHECK_RV(p11->C_Initialize(NULL), CKR_OK);
    CHECK_RV(p11->C_GetSlotList(CK_TRUE, &slot, &count), CKR_OK);
    session = open_session();
    CHECK_RV(p11->C_Login(session, CKU_USER, NULL, 0), CKR_OK);
}

CK_RV create_key(CK_SESSION_HANDLE in, const char *label, CK_KEY_TYPE type, CK_BBOOL stored, CK_OBJECT_HANDLE *key)
{
    CK_OBJECT_CLASS class = CKO_SECRET_KEY;
    CK_BBOOL yes = CK_TRUE;
    CK_BBOOL readable = !stored;
    CK_BYTE value[32] = {0};
    memcpy(value, label, strnlen(label, sizeof value));
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_KEY_TYPE, &type, sizeof type}, {CKA_TOKEN, &stored, 1}, {CKA_PRIVATE, &yes, 1},
        {CKA_SENSITIVE, &stored, 1}, {CKA_EXTRACTABLE, &readable, 1}, {CKA_LABEL, (void *) label, strlen(label)}, {CKA_VALUE, value, sizeof value},
        {type == CKK_AES ? CKA_ENCRYPT : CKA_SIGN, &yes, 1}, {type == CKK_AES ? CKA_DECRYPT : CKA_VERIFY, &yes, 1}};
    return p11->C_CreateObject(in, template, COUNT(template), key);
}

CK_OBJECT_HANDLE new_key(const char *label, CK_KEY_TYPE type, CK_BBOOL stored)
{
    CK_OBJECT_HANDLE key = 0;
    CHECK_RV(create_key(session, label, type, stored, &key), CKR_OK);
    return key;
}

CK_RV generate_key(CK_OBJECT_HANDLE *key)
{
    CK_BBOOL yes = CK_TRUE;
    CK_ATTRIBUTE template[] = {{CKA_VALUE_LEN, &(CK_ULONG){32}, sizeof(CK_ULONG)}, {CKA_PRIVATE, &yes, 1}, {CKA_SIGN, &yes, 1}};
    return p11->C_GenerateKey(session, &(CK_MECHANISM){CKM_GENERIC_SECRET_KEY_GEN, NULL, 0}, template, COUNT(template), key);
}

CK_ULONG find(const char *label, CK_OBJECT_HANDLE *first)
{
    CK_OBJECT_HANDLE found[4] = {0};
    CK_ULONG count = 0;
    CK_ATTRIBUTE template = {CKA_LABEL, (void *) label, strlen(label)};
    CHECK_RV(p11->C_FindObjectsInit(session, &template, 1), CKR_OK);
    CHECK_RV(p11->C_FindObjects(session, found, COUNT(found), &count), CKR_OK);
    CHECK_RV(p11->C_FindObjectsFinal(session), CKR_OK);
    if (first != NULL) {
        *first = found[0];
    }
    return count;
}

CK_RV mac(CK_SESSION_HANDLE in, CK_OBJECT_HANDLE key, CK_BYTE result[MAC_SIZE])
{
    CK_ULONG room = 0;
    CK_RV rv = p11->C_SignInit(in, &(CK_MECHANISM){CKM_SHA256_HMAC, NULL, 0}, key);
    rv = rv == CKR_OK ? p11->C_Sign(in, (CK_BYTE *) "abcdef", 6, NULL, &room) : rv;
    return rv == CKR_OK ? p11->C_Sign(in, (CK_BYTE *) "abcdef", 6, result, &room) : rv;
}

bool macs_to(CK_SESSION_HANDLE in, CK_OBJECT_HANDLE key, const CK_BYTE expected[MAC_SIZE])
{
    CK_BYTE result[MAC_SIZE];
    CK_RV rv = mac(in, key, result);
    if (rv != CKR_OK) {
        printf("a MAC failed with 0x%lx\n", rv);
    }
    return rv == CKR_OK && memcmp(result, expected, MAC_SIZE) == 0;
}

int main(int argc, char **argv)
{
    const struct scenario *const groups[] = {STATE, FAILURES, HOSTS, WORKERS};
    void *library = argc == 3 ? dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) : NULL;
    CK_C_GetInterface get = library == NULL ? NULL : dlsym(library, "C_GetInterface");
    CK_INTERFACE *newest;
    if (get == NULL || get(NULL, NULL, &newest, 0) != CKR_OK) {
        return 2;
    }
    p11 = newest->pFunctionList;
    watch(library);
    if (strcmp(argv[2], "driver") == 0) {
        check_run("driver", drive);
        return check_result();
    }
    for (size_t i = 0; i < COUNT(groups); i++) {
        for (const struct scenario *scenario = groups[i]; scenario->name != NULL; scenario++) {
            if (strcmp(scenario->name, argv[2]) == 0) {
                begin();
                check_run(scenario->name, scenario->run);
                CHECK_RV(p11->C_Finalize(NULL), CKR_OK);
                return check_result();
            }
        }
    }
    return 2;
}
