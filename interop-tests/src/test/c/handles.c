// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * handles LIBRARY [ROUNDS]: what the library must translate where a CK_ULONG has 32 bits, with a real token. Slot 0 has one whose user PIN is
 * user-1234. It opens and closes ROUNDS sessions, which leave as many objects behind.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define NUMBER(type, value) {type, &(CK_ULONG){value}, sizeof(CK_ULONG)}
#define FLAG(type, value) {type, &(CK_BBOOL){value}, 1}
#define READABLE FLAG(CKA_SENSITIVE, CK_FALSE), FLAG(CKA_EXTRACTABLE, CK_TRUE)
#define SECRET NUMBER(CKA_CLASS, CKO_SECRET_KEY), NUMBER(CKA_KEY_TYPE, CKK_GENERIC_SECRET)
/* The rounds whose handles are tried again at the end. */
#define FIRST_ROUNDS 300
/* A session with objects costs two durable audit records, so later only one in so many has any, and then so many. */
#define BATCH 100
#define MOST_GROWTH (512 << 10)
#define MOST_IN_USE 200

static CK_FUNCTION_LIST *p11;
static CK_SESSION_HANDLE session;
static unsigned long rounds;
/* The size of the table of handles, which only a library that is built for this test exports. */
static size_t (*in_use)(void);

static CK_ULONG number_of(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type)
{
    CK_ULONG numbers[2] = {0, 77};
    CK_ATTRIBUTE attribute = {type, numbers, sizeof numbers};
    CHECK_RV(p11->C_GetAttributeValue(session, object, &attribute, 1), CKR_OK);
    CHECK(attribute.ulValueLen == sizeof *numbers && numbers[1] == 77);
    return numbers[0];
}

static CK_OBJECT_HANDLE found(CK_ATTRIBUTE *template, CK_ULONG count)
{
    CK_OBJECT_HANDLE objects[2] = {0};
    CHECK_RV(p11->C_FindObjectsInit(session, template, count), CKR_OK);
    CHECK_RV(p11->C_FindObjects(session, objects, COUNT(objects), &count), CKR_OK);
    CHECK_RV(p11->C_FindObjectsFinal(session), CKR_OK);
    CHECK(count == 1);
    return objects[0];
}

static CK_OBJECT_HANDLE new_secret(CK_SESSION_HANDLE in, const char *value, CK_ATTRIBUTE more)
{
    CK_OBJECT_HANDLE key = 0;
    CK_ATTRIBUTE template[] = {SECRET, READABLE, FLAG(CKA_DERIVE, CK_TRUE), {CKA_VALUE, (void *) value, strlen(value)}, more};
    CHECK_RV(p11->C_CreateObject(in, template, COUNT(template), &key), CKR_OK);
    return key;
}

static void a_handle_in_a_parameter_names_its_key_until_that_is_destroyed(void)
{
    char value[64] = "";
    CK_OBJECT_HANDLE base = new_secret(session, "the first key, and ", (CK_ATTRIBUTE) FLAG(CKA_TOKEN, CK_FALSE));
    CK_OBJECT_HANDLE other = new_secret(session, "the second of them", (CK_ATTRIBUTE) FLAG(CKA_TOKEN, CK_FALSE));
    CK_OBJECT_HANDLE both = 0;
    CK_MECHANISM join = {CKM_CONCATENATE_BASE_AND_KEY, &other, sizeof other};
    CK_ATTRIBUTE template[] = {SECRET, READABLE};
    CHECK_RV(p11->C_DeriveKey(session, &join, base, template, COUNT(template), &both), CKR_OK);
    CHECK_RV(p11->C_GetAttributeValue(session, both, &(CK_ATTRIBUTE){CKA_VALUE, value, sizeof value}, 1), CKR_OK);
    CHECK(strcmp(value, "the first key, and the second of them") == 0);
    CHECK(number_of(both, CKA_KEY_GEN_MECHANISM) == CK_UNAVAILABLE_INFORMATION);
    CHECK_RV(p11->C_DestroyObject(session, other), CKR_OK);
    CHECK_RV(p11->C_DeriveKey(session, &join, base, template, COUNT(template), &both), CKR_KEY_HANDLE_INVALID);
}

static void a_nested_template_comes_back_with_its_numbers_and_mechanisms(void)
{
    CK_MECHANISM_TYPE allowed[] = {CKM_SHA256_HMAC, CKM_SHA384_HMAC};
    CK_ATTRIBUTE given[] = {NUMBER(CKA_VALUE_LEN, 24), {CKA_ALLOWED_MECHANISMS, allowed, sizeof allowed}};
    CK_OBJECT_HANDLE key = new_secret(session, "a key with a template", (CK_ATTRIBUTE){CKA_DERIVE_TEMPLATE, given, sizeof given});
    CK_ATTRIBUTE outer = {CKA_DERIVE_TEMPLATE, NULL, 0};
    CHECK_RV(p11->C_GetAttributeValue(session, key, &outer, 1), CKR_OK);
    CHECK(outer.ulValueLen == sizeof given);

    /* The caller does not know the types yet. */
    CK_ULONG length = 0;
    CK_MECHANISM_TYPE mechanisms[COUNT(allowed)] = {0};
    CK_ATTRIBUTE read[] = {{CKA_LABEL, &length, sizeof length}, {CKA_LABEL, mechanisms, sizeof mechanisms}};
    outer.pValue = read;
    CHECK_RV(p11->C_GetAttributeValue(session, key, &outer, 1), CKR_OK);
    CHECK(read[0].type == CKA_VALUE_LEN && length == 24 && read[1].ulValueLen == sizeof allowed && memcmp(mechanisms, allowed, sizeof allowed) == 0);
    read[1].ulValueLen--;
    CHECK_RV(p11->C_GetAttributeValue(session, key, &outer, 1), CKR_BUFFER_TOO_SMALL);
    CHECK(read[1].ulValueLen == CK_UNAVAILABLE_INFORMATION);
}

static void an_ml_dsa_key_has_its_parameter_set_and_is_found_by_it(void)
{
    CK_OBJECT_HANDLE public_key = 0, private_key = 0;
    CK_ATTRIBUTE public[] = {NUMBER(CKA_PARAMETER_SET, CKP_ML_DSA_65), FLAG(CKA_VERIFY, CK_TRUE)}, private[] = {FLAG(CKA_SIGN, CK_TRUE)};
    CK_MECHANISM generate = {CKM_ML_DSA_KEY_PAIR_GEN, NULL, 0};
    CHECK_RV(p11->C_GenerateKeyPair(session, &generate, public, COUNT(public), private, COUNT(private), &public_key, &private_key), CKR_OK);
    CHECK(number_of(private_key, CKA_PARAMETER_SET) == CKP_ML_DSA_65 && found(public, COUNT(public)) == public_key);

    CK_BYTE signature[4096];
    CK_ULONG length = sizeof signature;
    CHECK_RV(p11->C_SignInit(session, &(CK_MECHANISM){CKM_ML_DSA, NULL, 0}, private_key), CKR_OK);
    CHECK_RV(p11->C_Sign(session, (CK_BYTE *) "abc", 3, signature, &length), CKR_OK);
    CHECK(length == 3309);
}

static void a_trust_object_has_its_levels_of_trust(void)
{
    CK_OBJECT_HANDLE trust = 0;
    CK_ATTRIBUTE template[] = {NUMBER(CKA_CLASS, CKO_TRUST), {CKA_ISSUER, "\x30\0", 2}, {CKA_SERIAL_NUMBER, "\2\1\1", 3},
        NUMBER(CKA_TRUST_SERVER_AUTH, CKT_NOT_TRUSTED)};
    CHECK_RV(p11->C_CreateObject(session, template, COUNT(template), &trust), CKR_OK);
    CHECK(number_of(trust, CKA_TRUST_SERVER_AUTH) == CKT_NOT_TRUSTED);
}

static void check_is_new(CK_ULONG handle)
{
    static CK_ULONG newest;
    CHECK(WIDE || handle > newest);
    newest = handle;
}

static void visit(CK_SESSION_HANDLE *own, CK_OBJECT_HANDLE *object, CK_BBOOL stored, int objects)
{
    CK_ATTRIBUTE template[] = {NUMBER(CKA_CLASS, CKO_DATA), FLAG(CKA_TOKEN, stored)};
    CHECK_RV(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, own), CKR_OK);
    check_is_new(*own);
    for (int i = 0; i < objects; i++) {
        CHECK_RV(p11->C_CreateObject(*own, template, COUNT(template), object), CKR_OK);
        check_is_new(*object);
    }
    CHECK_RV(p11->C_CloseSession(*own), CKR_OK);
}

static void ended_handles_name_nothing_and_take_no_memory(void)
{
    static CK_ULONG ended[2 * FIRST_ROUNDS];
    CK_ULONG own = 0, stored = 0, object = 0, size;
    visit(&own, &stored, CK_TRUE, 1);
    for (size_t i = 0; i < FIRST_ROUNDS; i++) {
        visit(&ended[2 * i], &ended[2 * i + 1], CK_FALSE, 1);
    }
#ifdef _WIN32
    long long before = memory_in_use();
#endif
    size_t most = 0;
    for (unsigned long i = 0; i < rounds; i++) {
        visit(&own, &object, CK_FALSE, i % BATCH == 0 ? BATCH : 0);
        most = in_use != NULL && in_use() > most ? in_use() : most;
    }
    if (in_use != NULL) {
        printf("in %lu rounds, the table had at most %u handles\n", rounds, (unsigned) most);
        CHECK(most <= MOST_IN_USE);
    }
#ifdef _WIN32
    printf("%lu rounds have added %lld bytes\n", rounds, memory_in_use() - before);
    CHECK(before > 0 && memory_in_use() - before < MOST_GROWTH);
#endif
    for (size_t i = 0; i < COUNT(ended); i++) {
        CHECK_RV(p11->C_GetSessionInfo(ended[i], &(CK_SESSION_INFO){0}), CKR_SESSION_HANDLE_INVALID);
        CHECK_RV(p11->C_GetObjectSize(session, ended[i], &size), CKR_OBJECT_HANDLE_INVALID);
    }
    CK_ATTRIBUTE template[] = {NUMBER(CKA_CLASS, CKO_DATA)};
    CHECK(found(template, COUNT(template)) == stored);
    CHECK_RV(p11->C_DestroyObject(session, stored), CKR_OK);
}

int main(int argc, char **argv)
{
    void *library = argc >= 2 ? dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) : NULL;
    CK_C_GetFunctionList get = library == NULL ? NULL : dlsym(library, "C_GetFunctionList");
    if (get == NULL || get(&p11) != CKR_OK) {
        return 2;
    }
    in_use = dlsym(library, "handles_in_use");
    rounds = argc > 2 ? strtoul(argv[2], NULL, 10) : FIRST_ROUNDS;
    CHECK_RV(p11->C_Initialize(NULL), CKR_OK);
    CHECK_RV(p11->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session), CKR_OK);
    CHECK_RV(p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *) "user-1234", 9), CKR_OK);
    RUN(a_handle_in_a_parameter_names_its_key_until_that_is_destroyed);
    RUN(a_nested_template_comes_back_with_its_numbers_and_mechanisms);
    RUN(an_ml_dsa_key_has_its_parameter_set_and_is_found_by_it);
    RUN(a_trust_object_has_its_levels_of_trust);
    RUN(ended_handles_name_nothing_and_take_no_memory);
    CHECK_RV(p11->C_Finalize(NULL), CKR_OK);
    return check_result();
}
