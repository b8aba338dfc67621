// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "check.h"
#include "fake.h"
#include "functions.h"

static CK_UTF8CHAR sign[] = "C_Sign", derive[] = "C_DeriveKey";
static CK_BYTE data[2] = {7, 8}, output[8];

static CK_RV pend(CK_SESSION_HANDLE session)
{
    CK_ULONG length = sizeof output;
    memset(output, 0, sizeof output);
    fake_error(CKR_PENDING);
    return C_Sign(session, data, sizeof data, output, &length);
}

static CK_RV complete(CK_SESSION_HANDLE session, CK_UTF8CHAR *name, CK_ASYNC_DATA *result, const char *values)
{
    fake_answer(CALL_C_AsyncComplete, "ayu", values);
    return C_AsyncComplete(session, name, result);
}

static void a_result_goes_into_the_buffer_of_the_pending_call(void)
{
    CK_ASYNC_DATA result = {0};
    CHECK_RV(pend(9), CKR_PENDING);
    fake_error(CKR_PENDING);
    CHECK_RV(C_AsyncComplete(9, sign, &result), CKR_PENDING);
    CHECK(result.pValue == NULL);
    CHECK_RV(complete(9, sign, &result, "01 00000003 aabbcc 0000000000000000"), CKR_OK);
    CHECK(fake_requested("0000000000000009 00000006 435f5369676e 00000008"));
    CHECK(result.pValue == output && result.ulValue == 3 && memcmp(output, "\xaa\xbb\xcc", 3) == 0);
}

static void the_buffer_of_another_session_is_left_alone(void)
{
    CK_ASYNC_DATA result = {0};
    CHECK_RV(pend(9), CKR_PENDING);
    CHECK_RV(complete(10, sign, &result, "01 00000003 aabbcc 0000000000000000"), CKR_OK);
    CHECK(result.pValue == NULL && output[0] == 0);
    fake_answer(CALL_C_CloseSession, "", "");
    CHECK_RV(C_CloseSession(9), CKR_OK);
    CHECK_RV(complete(9, sign, &result, "01 00000003 aabbcc 0000000000000000"), CKR_OK);
    CHECK(result.pValue == NULL && output[0] == 0);
}

static void a_failure_gives_the_buffer_back_and_forgets_it(void)
{
    CK_ASYNC_DATA result = {0};
    CHECK_RV(pend(9), CKR_PENDING);
    CHECK_RV(C_AsyncComplete(9, sign, NULL), CKR_ARGUMENTS_BAD);
    fake_error(CKR_FUNCTION_REJECTED);
    CHECK_RV(C_AsyncComplete(9, sign, &result), CKR_FUNCTION_REJECTED);
    CHECK(result.pValue == output && result.ulValue == 0);
    fake_error(CKR_OPERATION_NOT_INITIALIZED);
    CHECK_RV(C_AsyncComplete(9, sign, &result), CKR_OPERATION_NOT_INITIALIZED);
    CHECK(result.pValue == NULL);
}

static void a_longer_result_than_there_is_room_for_is_not_written(void)
{
    CK_ASYNC_DATA result = {0};
    CHECK_RV(pend(9), CKR_PENDING);
    CHECK_RV(complete(9, sign, &result, "01 00000009 010203040506070809 0000000000000000"), CKR_BUFFER_TOO_SMALL);
    CHECK(output[0] == 0);
}

static void a_handle_comes_as_the_object(void)
{
    CK_ASYNC_DATA result = {0};
    CK_MECHANISM mechanism = {CKM_SHA256_KEY_DERIVATION, NULL, 0};
    CK_OBJECT_HANDLE key = 3;
    fake_error(CKR_PENDING);
    CHECK_RV(C_DeriveKey(9, &mechanism, 2, NULL, 0, &key), CKR_PENDING);
    CHECK(key == 3);
    CHECK_RV(complete(9, derive, &result, "01 00000000 0000000000000005"), CKR_OK);
    CHECK(result.hObject == 5 && result.pValue == NULL);
}

static void a_joined_call_has_the_buffer_that_it_was_joined_with(void)
{
    CK_ASYNC_DATA result = {0};
    CK_ULONG id = 0;
    CHECK_RV(pend(9), CKR_PENDING);
    fake_answer(CALL_C_AsyncGetID, "u", "0000007700000000");
    CHECK_RV(C_AsyncGetID(9, sign, &id), CKR_OK);
    CHECK(id == (WIDE ? (CK_ULONG) 0x7700000000 : 0x77));
    CHECK_RV(complete(9, sign, &result, "01 00000001 aa 0000000000000000"), CKR_OK);
    CHECK(result.pValue == NULL);
    fake_answer(CALL_C_AsyncJoin, "ay", "00 00000003");
    CHECK_RV(C_AsyncJoin(11, sign, id, output, 2), CKR_BUFFER_TOO_SMALL);
    fake_answer(CALL_C_AsyncJoin, "ay", "01 00000000");
    CHECK_RV(C_AsyncJoin(11, sign, id, output, 3), CKR_OK);
    CHECK_RV(complete(11, sign, &result, "01 00000003 aabbcc 0000000000000000"), CKR_OK);
    CHECK(result.pValue == output && result.ulValue == 3);
}

int main(void)
{
    fake_initialise();
    RUN(a_result_goes_into_the_buffer_of_the_pending_call);
    RUN(the_buffer_of_another_session_is_left_alone);
    RUN(a_failure_gives_the_buffer_back_and_forgets_it);
    RUN(a_longer_result_than_there_is_room_for_is_not_written);
    RUN(a_handle_comes_as_the_object);
    RUN(a_joined_call_has_the_buffer_that_it_was_joined_with);
    fake_finalise();
    return check_result();
}
