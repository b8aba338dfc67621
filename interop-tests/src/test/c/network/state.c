// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* What a move takes along, and what it does not. */
#include <string.h>

#include "network.h"

static CK_MECHANISM hmac = {CKM_SHA256_HMAC, NULL, 0};
static CK_BYTE expected[MAC_SIZE];
static CK_BYTE output[1 << 17];
static CK_ULONG room;

static CK_ULONG *all_room(void)
{
    room = sizeof output;
    return &room;
}

static CK_STATE state_of(CK_SESSION_HANDLE of)
{
    CK_SESSION_INFO info = {0};
    CHECK_RV(p11->C_GetSessionInfo(of, &info), CKR_OK);
    return info.state;
}

static CK_RV read_label(CK_OBJECT_HANDLE object)
{
    return p11->C_GetAttributeValue(session, object, &(CK_ATTRIBUTE){CKA_LABEL, output, sizeof output}, 1);
}

static void sessions(void)
{
    CK_SESSION_HANDLE reading = 0;
    CK_SESSION_HANDLE asynchronous = 0;
    CK_SESSION_HANDLE closed = open_session();
    CK_OBJECT_HANDLE key = new_key("web-sessions", CKK_GENERIC_SECRET, CK_TRUE);
    CK_OBJECT_HANDLE found = 0;
    CHECK_RV(mac(session, key, expected), CKR_OK);
    CHECK_RV(p11->C_OpenSession(slot, CKF_SERIAL_SESSION, NULL, NULL, &reading), CKR_OK);
    CHECK_RV(p11->C_OpenSession(slot, READ_WRITE | CKF_ASYNC_SESSION, NULL, NULL, &asynchronous), CKR_OK);
    CHECK_RV(p11->C_CloseSession(closed), CKR_OK);
    for (int i = 0; i < 2; i++) {
        cause("unplug");
        CHECK(macs_to(reading, key, expected));
        CHECK(state_of(reading) == CKS_RO_USER_FUNCTIONS && state_of(asynchronous) == CKS_RW_USER_FUNCTIONS);
        CHECK(find("web-sessions", &found) == 1 && found == key);
        CHECK_RV(p11->C_GetSessionInfo(closed, &(CK_SESSION_INFO){0}), CKR_SESSION_HANDLE_INVALID);
    }
    CHECK_RV(p11->C_Logout(session), CKR_OK);
    cause("unplug");
    CHECK(state_of(session) == CKS_RW_PUBLIC_SESSION);
    CHECK_RV(p11->C_Login(session, CKU_USER, NULL, 0), CKR_OK);
    CHECK_RV(read_label(key), CKR_OBJECT_HANDLE_INVALID);
}

static void handles_without_sessions(void)
{
    CK_OBJECT_CLASS class = CKO_DATA;
    CK_BBOOL yes = CK_TRUE;
    CK_BBOOL no = CK_FALSE;
    CK_ATTRIBUTE template[] = {{CKA_CLASS, &class, sizeof class}, {CKA_TOKEN, &yes, 1}, {CKA_PRIVATE, &no, 1}, {CKA_LABEL, "web-note", 8}};
    CK_OBJECT_HANDLE note = 0;
    CHECK_RV(p11->C_CreateObject(session, template, COUNT(template), &note), CKR_OK);
    CHECK_RV(p11->C_CloseAllSessions(slot), CKR_OK);
    cause("unplug");
    session = open_session();
    CHECK(state_of(session) == CKS_RW_PUBLIC_SESSION);
    CHECK_RV(read_label(note), CKR_OK);
}

static void session_objects(void)
{
    CK_ULONG length = 32;
    CK_OBJECT_HANDLE generated = 0;
    CK_OBJECT_HANDLE orphan = 0;
    CK_SESSION_HANDLE other = open_session();
    CK_OBJECT_HANDLE kept = new_key("kept", CKK_GENERIC_SECRET, CK_FALSE);
    CK_OBJECT_HANDLE changed = new_key("changed", CKK_GENERIC_SECRET, CK_FALSE);
    CK_OBJECT_HANDLE destroyed = new_key("destroyed", CKK_GENERIC_SECRET, CK_FALSE);
    CHECK_RV(create_key(other, "orphan", CKK_GENERIC_SECRET, CK_FALSE, &orphan), CKR_OK);
    CHECK_RV(p11->C_GenerateKey(session, &(CK_MECHANISM){CKM_AES_KEY_GEN, NULL, 0}, &(CK_ATTRIBUTE){CKA_VALUE_LEN, &length, sizeof length}, 1, &generated), CKR_OK);
    CHECK_RV(p11->C_SetAttributeValue(session, changed, &(CK_ATTRIBUTE){CKA_SENSITIVE, &(CK_BBOOL){CK_TRUE}, 1}, 1), CKR_OK);
    CHECK_RV(p11->C_DestroyObject(session, destroyed), CKR_OK);
    CHECK_RV(p11->C_CloseSession(other), CKR_OK);
    CHECK_RV(mac(session, kept, expected), CKR_OK);
    cause("unplug");
    CHECK(macs_to(session, kept, expected));
    /* New objects must not get the handles of those that are gone. */
    for (int i = 0; i < 8; i++) {
        new_key("later", CKK_AES, CK_FALSE);
    }
    const CK_OBJECT_HANDLE gone[] = {changed, destroyed, orphan, generated};
    for (size_t i = 0; i < COUNT(gone); i++) {
        CHECK_RV(read_label(gone[i]), CKR_OBJECT_HANDLE_INVALID);
    }
}

static void operations(void)
{
    CK_OBJECT_HANDLE key = new_key("web-operations", CKK_GENERIC_SECRET, CK_TRUE);
    CK_BYTE digest[32];
    CK_MECHANISM sha256 = {CKM_SHA256, NULL, 0};
    CHECK_RV(mac(session, key, expected), CKR_OK);
    CHECK_RV(p11->C_DigestInit(session, &sha256), CKR_OK);
    CHECK_RV(p11->C_Digest(session, (CK_BYTE *) "abcdef", 6, digest, &(CK_ULONG){sizeof digest}), CKR_OK);
    CHECK_RV(p11->C_SignInit(session, &hmac, key), CKR_OK);
    CHECK_RV(p11->C_DigestInit(session, &sha256), CKR_OK);
    for (int i = 0; i < 6; i += 2) {
        /* Without a promise the part travels, and so the answer to one gets lost. */
        skipped_seconds += 2;
        cause(i == 2 ? "lose-answer-and-unplug" : "unplug");
        CHECK_RV(p11->C_SignUpdate(session, (CK_BYTE *) "abcdef" + i, 2), CKR_OK);
        CHECK_RV(p11->C_DigestUpdate(session, (CK_BYTE *) "abcdef" + i, 2), CKR_OK);
    }
    cause("unplug");
    CHECK_RV(p11->C_SignInit(session, &hmac, key), CKR_OPERATION_ACTIVE);
    CHECK_RV(p11->C_SignFinal(session, output, all_room()), CKR_OK);
    CHECK(memcmp(output, expected, MAC_SIZE) == 0);
    CHECK_RV(p11->C_DigestFinal(session, output, all_room()), CKR_OK);
    CHECK(memcmp(output, digest, sizeof digest) == 0);

    CHECK_RV(p11->C_FindObjectsInit(session, &(CK_ATTRIBUTE){CKA_LABEL, "web-operations", 14}, 1), CKR_OK);
    cause("unplug");
    CHECK_RV(read_label(key), CKR_OK);
    CK_OBJECT_HANDLE found[2];
    CHECK_RV(p11->C_FindObjects(session, found, COUNT(found), &room), CKR_OK);
    CHECK(room == 1 && found[0] == key);
    CHECK_RV(p11->C_FindObjectsFinal(session), CKR_OK);
}

/* As programs list objects: one at a time, with other calls in between. */
static void list(CK_ULONG count, bool destroying)
{
    static CK_OBJECT_HANDLE seen[1024];
    CK_ULONG listed = 0;
    CHECK_RV(p11->C_FindObjectsInit(session, &(CK_ATTRIBUTE){CKA_LABEL, "listed", 6}, 1), CKR_OK);
    for (CK_ULONG got; listed <= count && p11->C_FindObjects(session, &seen[listed], 1, &got) == CKR_OK && got == 1; listed++) {
        for (CK_ULONG i = 0; i < listed; i++) {
            CHECK(seen[i] != seen[listed]);
        }
        if (listed % 250 == 2) {
            cause("unplug");
            CHECK_RV(read_label(seen[listed]), CKR_OK);
        }
        CHECK(!destroying || p11->C_DestroyObject(session, seen[listed]) == CKR_OK);
    }
    CHECK(listed == count);
    CHECK_RV(p11->C_FindObjectsFinal(session), CKR_OK);
}

static void searches(void)
{
    for (int i = 0; i < 600; i++) {
        new_key("listed", CKK_AES, CK_FALSE);
        if (i == 4) {
            list(5, false);
        }
    }
    list(600, false);
    list(600, true);
    CHECK(find("listed", NULL) == 0);
}

static void lost_operations(void)
{
    static CK_BYTE data[(64 << 10) + 64];
    CK_BYTE iv[16] = {0};
    CK_MECHANISM cbc = {CKM_AES_CBC, iv, sizeof iv};
    CK_MECHANISM gcm = {CKM_AES_GCM, &(CK_GCM_PARAMS){(CK_BYTE[12]){0}, 12, 96, NULL, 0, 128}, sizeof(CK_GCM_PARAMS)};
    CK_OBJECT_HANDLE aes = new_key("web-lost-aes", CKK_AES, CK_TRUE);
    CK_OBJECT_HANDLE key = new_key("web-lost-mac", CKK_GENERIC_SECRET, CK_TRUE);
    CK_SESSION_HANDLE with_iv = open_session();
    CK_SESSION_HANDLE just_fits = open_session();
    CHECK_RV(p11->C_EncryptInit(session, &cbc, aes), CKR_OK);
    CHECK_RV(p11->C_EncryptUpdate(session, data, 32, output, all_room()), CKR_OK);
    CHECK_RV(p11->C_SignInit(session, &hmac, key), CKR_OK);
    CHECK_RV(p11->C_SignUpdate(session, data, sizeof data), CKR_OK);
    CHECK_RV(p11->C_SignInit(just_fits, &hmac, key), CKR_OK);
    CHECK_RV(p11->C_SignUpdate(just_fits, data, 64 << 10), CKR_OK);
    CHECK_RV(p11->C_EncryptInit(with_iv, &gcm, aes), CKR_OK);
    CHECK(memcmp(((CK_GCM_PARAMS *) gcm.pParameter)->pIv, iv, 12) != 0);
    cause("unplug");
    CHECK_RV(p11->C_EncryptUpdate(session, data, 32, output, all_room()), CKR_DEVICE_ERROR);
    CHECK_RV(p11->C_SignFinal(session, output, all_room()), CKR_DEVICE_ERROR);
    CHECK_RV(p11->C_Encrypt(with_iv, data, 32, output, all_room()), CKR_DEVICE_ERROR);
    CHECK_RV(p11->C_SignFinal(just_fits, output, all_room()), CKR_OK);
    CHECK_RV(p11->C_EncryptFinal(session, output, all_room()), CKR_OPERATION_NOT_INITIALIZED);
    CHECK_RV(p11->C_EncryptInit(session, &cbc, aes), CKR_OK);
    CHECK_RV(mac(session, key, expected), CKR_OK);
}

static void lost_answers(void)
{
    CK_OBJECT_HANDLE key = new_key("web-answers", CKK_GENERIC_SECRET, CK_TRUE);
    CK_OBJECT_HANDLE aes = new_key("web-answers-aes", CKK_AES, CK_TRUE);
    CK_OBJECT_HANDLE made = 0;
    CHECK_RV(mac(session, key, expected), CKR_OK);
    cause("lose-answer-and-unplug");
    CHECK(macs_to(session, key, expected));

    cause("lose-answer-and-unplug");
    CHECK_RV(create_key(session, "web-once", CKK_AES, CK_TRUE, &made), CKR_DEVICE_ERROR);
    CHECK(find("web-once", NULL) == 1);
    cause("lose-answer-and-unplug");
    CHECK_RV(create_key(session, "in-session", CKK_AES, CK_FALSE, &made), CKR_OK);
    CHECK(find("in-session", NULL) == 1);
    /* A connection that is found closed has not taken the call, so that is no repeat. */
    cause("unplug");
    await_hangup();
    CHECK_RV(create_key(session, "web-first", CKK_AES, CK_TRUE, &made), CKR_OK);

    CK_MECHANISM gcm = {CKM_AES_GCM, &(CK_GCM_PARAMS){(CK_BYTE[12]){1, 2, 3}, 12, 96, NULL, 0, 128}, sizeof(CK_GCM_PARAMS)};
    CHECK_RV(p11->C_EncryptInit(session, &gcm, aes), CKR_OK);
    cause("lose-answer-and-unplug");
    CHECK_RV(p11->C_Encrypt(session, (CK_BYTE *) "abcdef", 6, output, all_room()), CKR_OK);
    CHECK_RV(p11->C_DecryptInit(session, &gcm, aes), CKR_OK);
    CHECK_RV(p11->C_Decrypt(session, output, 6 + 16, expected, &(CK_ULONG){sizeof expected}), CKR_OK);
    CHECK(memcmp(expected, "abcdef", 6) == 0);
}

static void logout(void)
{
    CK_OBJECT_HANDLE found;
    const CK_SESSION_HANDLE searching[] = {session, open_session()};
    new_key("found", CKK_AES, CK_FALSE);
    for (size_t i = 0; i < COUNT(searching); i++) {
        CHECK_RV(p11->C_FindObjectsInit(searching[i], NULL, 0), CKR_OK);
    }
    CHECK_RV(p11->C_FindObjects(session, &found, 1, &room), CKR_OK);
    CHECK_RV(p11->C_Logout(session), CKR_OK);
    for (size_t i = 0; i < COUNT(searching); i++) {
        CHECK_RV(p11->C_FindObjects(searching[i], &found, 1, &room), CKR_OPERATION_NOT_INITIALIZED);
        CHECK_RV(p11->C_FindObjectsFinal(searching[i]), CKR_OPERATION_NOT_INITIALIZED);
    }
    CHECK(find("found", NULL) == 0);
}

static void approval(void)
{
    CK_OBJECT_HANDLE key = 0;
    CHECK(find("web-approved", &key) == 1);
    /* This call waits for longer than a node may be silent. */
    CHECK_RV(mac(session, key, expected), CKR_FUNCTION_REJECTED);
    CHECK(connects == 1);
    cause("approve");
    CHECK_RV(p11->C_SignInit(session, &hmac, key), CKR_OK);
    cause("lose-answer-and-unplug");
    CHECK_RV(p11->C_Sign(session, (CK_BYTE *) "abcdef", 6, output, all_room()), CKR_DEVICE_ERROR);
}

const struct scenario STATE[] = {{"sessions", sessions}, {"handles-without-sessions", handles_without_sessions}, {"session-objects", session_objects},
    {"operations", operations}, {"searches", searches}, {"lost-operations", lost_operations}, {"lost-answers", lost_answers},
    {"logout", logout}, {"approval", approval}, {NULL, NULL}};
