// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* A token's handles and numbers reach it whole, however wide a CK_ULONG is. fuzz/fuzz_handles.c tests how handles end. */
#include <pthread.h>
#include <stdatomic.h>

#include "check.h"
#include "codec.h"
#include "fake.h"
#include "functions.h"

#define SESSION "00007f0000000001"
#define KEY "00007e0000000001"
#define OTHER "00007d0000000001"
#define OK "0000000000000000"
#define THREADS 4
#define HELD 2000

static CK_SESSION_HANDLE session;
static CK_OBJECT_HANDLE key;

static bool names(CK_OBJECT_HANDLE object, const char *session_and_object)
{
    fake_answer(CALL_C_GetObjectSize, "u", OK);
    return C_GetObjectSize(session, object, &(CK_ULONG){0}) == CKR_OK && fake_requested(session_and_object);
}

static void handles_return_to_the_token_as_it_gave_them(void)
{
    fake_answer(CALL_C_OpenSession, "u", SESSION);
    CHECK_RV(C_OpenSession(0, CKF_SERIAL_SESSION, NULL, NULL, &session), CKR_OK);
    fake_answer(CALL_C_CreateObject, "u", KEY);
    CHECK_RV(C_CreateObject(session, NULL, 0, &key), CKR_OK);
    CHECK(names(key, SESSION KEY) && names(CK_INVALID_HANDLE, SESSION OK));
}

static void a_search_finds_an_object_under_the_handle_that_it_has(void)
{
    CK_OBJECT_HANDLE found[2];
    CK_ULONG count;
    fake_answer(CALL_C_FindObjects, "au", "01 00000002" OTHER KEY);
    CHECK_RV(C_FindObjects(session, found, 2, &count), CKR_OK);
    CHECK(found[1] == key && names(found[0], SESSION OTHER));
}

static bool sends(CK_MECHANISM_TYPE type, void *parameter, CK_ULONG length, const char *values)
{
    fake.answer_length = 0;
    return C_DigestInit(session, &(CK_MECHANISM){type, parameter, length}) == CKR_OK && fake_requested(values);
}

static void handles_in_parameters_reach_the_token_and_other_numbers_stay_numbers(void)
{
    CHECK(sends(CKM_CONCATENATE_BASE_AND_KEY, &key, sizeof key, SESSION "00000360 01" KEY));
    CK_HKDF_PARAMS hkdf = {1, 1, 0, 0, NULL, 0, key, NULL, 0};
    CHECK(sends(CKM_HKDF_DERIVE, &hkdf, sizeof hkdf, SESSION "0000402a 01 01 01" OK OK "ffffffff" KEY "ffffffff"));
    CK_SP800_108_KDF_PARAMS kdf = {0, 1, &(CK_PRF_DATA_PARAM){CK_SP800_108_KEY_HANDLE, &key, sizeof key}, 0, NULL};
    CHECK(sends(CKM_SP800_108_COUNTER_KDF, &kdf, sizeof kdf, SESSION "000003ac 01" OK "00000001 0000000000000005 ffffffff 00" OK OK KEY "00000000"));
    CHECK(sends(CKM_AES_MAC_GENERAL, &key, sizeof key, SESSION "00001084 01" KEY) == !ULONG_IS_NARROW);
}

static void handles_that_come_back_in_parameters_name_their_keys(void)
{
    CK_SSL3_KEY_MAT_OUT out = {0};
    CK_SSL3_KEY_MAT_PARAMS material = {.pReturnedKeyMaterial = &out};
    fake_answer(CALL_C_DeriveKey3, "uP", OK "01" OK OK KEY OTHER "00000000 00000000");
    CHECK_RV(C_DeriveKey(session, &(CK_MECHANISM){CKM_TLS_KEY_AND_MAC_DERIVE, &material, sizeof material}, key, NULL, 0, NULL), CKR_OK);
    CHECK(out.hClientMacSecret == CK_INVALID_HANDLE && out.hClientKey == key && names(out.hServerKey, SESSION OTHER));

    CK_OBJECT_HANDLE first = 0, additional = 0;
    CK_SP800_108_KDF_PARAMS kdf = {0, 0, NULL, 1, &(CK_DERIVED_KEY){NULL, 0, &additional}};
    fake_answer(CALL_C_DeriveKey3, "uP", OTHER "01" KEY);
    CHECK_RV(C_DeriveKey(session, &(CK_MECHANISM){CKM_SP800_108_COUNTER_KDF, &kdf, sizeof kdf}, key, NULL, 0, &first), CKR_OK);
    CHECK(first == out.hServerKey && additional == key);
}

static void a_saved_call_is_joined_by_as_much_of_its_id_as_fits(void)
{
    CK_ULONG id = 0;
    fake_answer(CALL_C_AsyncGetID, "u", "ffffffff89abcdef");
    CHECK_RV(C_AsyncGetID(session, (CK_UTF8CHAR *) "C_Sign", &id), CKR_OK);
    fake_answer(CALL_C_AsyncJoin, "ay", "01 00000000");
    CHECK_RV(C_AsyncJoin(session, (CK_UTF8CHAR *) "C_Sign", id, NULL, 0), CKR_OK);
    CHECK(fake_requested(ULONG_IS_NARROW ? SESSION "00000006 435f5369676e 00000000ffffffff 00000000" : SESSION "00000006 435f5369676e ffffffff89abcdef 00000000"));
}

static atomic_uint threads_begun;
static atomic_uint wrong;

/* The table grows while other threads read it. */
static void *use_and_end_handles(void *slot)
{
    CK_ULONG outer[HELD] = {0};
    uint64_t own = (uint64_t) ++threads_begun << 40;
    for (size_t i = 0; i < 10 * HELD; i++) {
        CK_ULONG *place = &outer[i % HELD];
        wrong += i >= HELD && handles_inner(*place, &(struct handles *){0}) != own + i - HELD;
        handles_forget(HANDLE_OBJECT, *place);
        wrong += handles_inner(*place, &(struct handles *){0}) != *place;
        wrong += handles_outer(slot, HANDLE_OBJECT, own + i, place) != CKR_OK;
    }
    return NULL;
}

static void threads_that_share_the_table_each_find_their_own_handles(void)
{
    pthread_t threads[THREADS];
    size_t before = handles_in_use();
    for (CK_ULONG i = 0; i < THREADS; i++) {
        CHECK(pthread_create(&threads[i], NULL, use_and_end_handles, handles_of(i % 2)) == 0);
    }
    for (size_t i = 0; i < THREADS; i++) {
        pthread_join(threads[i], NULL);
    }
    CHECK(wrong == 0 && handles_in_use() == before + THREADS * HELD);
}

int main(void)
{
    fake_initialise();
    RUN(handles_return_to_the_token_as_it_gave_them);
    RUN(a_search_finds_an_object_under_the_handle_that_it_has);
    RUN(handles_in_parameters_reach_the_token_and_other_numbers_stay_numbers);
    RUN(handles_that_come_back_in_parameters_name_their_keys);
    RUN(a_saved_call_is_joined_by_as_much_of_its_id_as_fits);
    RUN(threads_that_share_the_table_each_find_their_own_handles);
    fake_finalise();
    return check_result();
}
