// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * ferrohsm-import-pkcs11 MODULE
 *
 * Reads another HSM in a read-only session, for org.ferrohsm.cli.pkcs11.ForeignModule. A request on standard input is an
 * operation, two arguments, a length and so many bytes. Its answer is a CK_RV, a length and so many bytes. Numbers are CK_ULONG.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "ck.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))
#define TRY(function, ...) \
    do { \
        CK_RV result = module->function(__VA_ARGS__); \
        if (result != CKR_OK) { \
            return result; \
        } \
    } while (0)

enum { LOAD, TOKENS, LOGIN, OBJECTS, ATTRIBUTE, TEMPLATE, TRANSPORT_KEY, WRAP };
enum { SECONDS_PER_REQUEST = 120, MAX_WRAPPED = 1 << 15, MAX_NESTED = 128 };

_Static_assert(sizeof(CK_ULONG) == 8, "the other side reads numbers of eight bytes");

static CK_FUNCTION_LIST *module;
static CK_SESSION_HANDLE session;
static CK_OBJECT_HANDLE transport_key;
static CK_BYTE input[4096];
static _Alignas(CK_ULONG) CK_BYTE answer[64 << 20];
static CK_ULONG answer_length;

/* Adds room to the answer. */
static void *reserve(CK_ULONG length)
{
    if (length > sizeof answer - answer_length) {
        exit(EXIT_FAILURE);
    }
    answer_length += length;
    return answer + answer_length - length;
}

static void append(const void *data, CK_ULONG length)
{
    memcpy(reserve(length), data, length);
}

/* Answers with the loader's message if the library is unusable. */
static CK_RV load(const char *path)
{
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    CK_C_GetFunctionList functions = library == NULL ? NULL : (CK_C_GetFunctionList) dlsym(library, "C_GetFunctionList");
    if (functions == NULL) {
        const char *why = dlerror();
        append(why, strlen(why));
        return CKR_OK;
    }
    CK_RV rv = functions(&module);
    return rv == CKR_OK ? module->C_Initialize(NULL) : rv;
}

/* The slot and label of each initialised token. */
static CK_RV tokens(void)
{
    CK_SLOT_ID slots[4096];
    CK_ULONG count = 0;
    /* Some modules look for tokens only when asked for their number. */
    TRY(C_GetSlotList, CK_TRUE, NULL, &count);
    count = COUNT(slots);
    TRY(C_GetSlotList, CK_TRUE, slots, &count);
    for (CK_ULONG i = 0; i < count; i++) {
        CK_TOKEN_INFO token;
        if (module->C_GetTokenInfo(slots[i], &token) == CKR_OK && (token.flags & CKF_TOKEN_INITIALIZED) != 0) {
            append(&slots[i], sizeof slots[i]);
            append(token.label, sizeof token.label);
        }
    }
    return CKR_OK;
}

static CK_RV login(CK_SLOT_ID slot, CK_ULONG pin_length)
{
    TRY(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &session);
    return module->C_Login(session, CKU_USER, input, pin_length);
}

static CK_RV objects(void)
{
    CK_ATTRIBUTE stored = {CKA_TOKEN, &(CK_BBOOL){CK_TRUE}, 1};
    CK_OBJECT_HANDLE page[256];
    CK_ULONG count = 0;
    TRY(C_FindObjectsInit, session, &stored, 1);
    do {
        TRY(C_FindObjects, session, page, COUNT(page), &count);
        append(page, count * sizeof page[0]);
    } while (count > 0);
    return module->C_FindObjectsFinal(session);
}

static CK_RV attribute(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type)
{
    CK_ATTRIBUTE wanted = {type, NULL, 0};
    TRY(C_GetAttributeValue, session, object, &wanted, 1);
    if (wanted.ulValueLen == CK_UNAVAILABLE_INFORMATION) {
        return CKR_ATTRIBUTE_TYPE_INVALID;
    }
    wanted.pValue = reserve(wanted.ulValueLen);
    TRY(C_GetAttributeValue, session, object, &wanted, 1);
    answer_length = wanted.ulValueLen < answer_length ? wanted.ulValueLen : answer_length;
    return CKR_OK;
}

/* The type, length and value of each attribute in a template, with values padded to whole numbers. */
static CK_RV template(CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type)
{
    CK_ATTRIBUTE nested[MAX_NESTED] = {0};
    CK_ATTRIBUTE wanted = {type, NULL, 0};
    TRY(C_GetAttributeValue, session, object, &wanted, 1);
    CK_ULONG count = wanted.ulValueLen / sizeof nested[0];
    if (count == 0 || count > MAX_NESTED) {
        return count == 0 ? CKR_OK : CKR_BUFFER_TOO_SMALL;
    }
    wanted.pValue = nested;
    TRY(C_GetAttributeValue, session, object, &wanted, 1);
    for (CK_ULONG i = 0; i < count; i++) {
        append(&nested[i].type, sizeof(CK_ULONG));
        append(&nested[i].ulValueLen, sizeof(CK_ULONG));
        nested[i].pValue = reserve(nested[i].ulValueLen);
        reserve(-nested[i].ulValueLen % sizeof(CK_ULONG));
    }
    return module->C_GetAttributeValue(session, object, &wanted, 1);
}

static CK_RV wrap(CK_MECHANISM mechanism, CK_OBJECT_HANDLE wrapping_key, CK_OBJECT_HANDLE key)
{
    CK_ULONG length = MAX_WRAPPED;
    TRY(C_WrapKey, session, &mechanism, wrapping_key, key, answer, &length);
    reserve(length);
    return CKR_OK;
}

/* Generates an AES session key, and wraps it for the RSA modulus in the request. */
static CK_RV make_transport_key(CK_MECHANISM_TYPE hash, CK_RSA_PKCS_MGF_TYPE mgf, CK_ULONG modulus_length)
{
    CK_BBOOL yes = CK_TRUE;
    CK_BBOOL no = CK_FALSE;
    CK_BYTE exponent[] = {1, 0, 1};
    CK_ATTRIBUTE rsa[] = {{CKA_CLASS, &(CK_ULONG){CKO_PUBLIC_KEY}, sizeof(CK_ULONG)},
        {CKA_KEY_TYPE, &(CK_ULONG){CKK_RSA}, sizeof(CK_ULONG)}, {CKA_TOKEN, &no, 1}, {CKA_WRAP, &yes, 1},
        {CKA_MODULUS, input, modulus_length}, {CKA_PUBLIC_EXPONENT, exponent, sizeof exponent}};
    CK_ATTRIBUTE aes[] = {{CKA_VALUE_LEN, &(CK_ULONG){32}, sizeof(CK_ULONG)}, {CKA_TOKEN, &no, 1}, {CKA_WRAP, &yes, 1},
        {CKA_SENSITIVE, &yes, 1}, {CKA_EXTRACTABLE, &yes, 1}};
    CK_OBJECT_HANDLE public_key;
    TRY(C_CreateObject, session, rsa, COUNT(rsa), &public_key);
    TRY(C_GenerateKey, session, &(CK_MECHANISM){CKM_AES_KEY_GEN, NULL, 0}, aes, COUNT(aes), &transport_key);
    CK_RSA_PKCS_OAEP_PARAMS oaep = {hash, mgf, CKZ_DATA_SPECIFIED, NULL, 0};
    return wrap((CK_MECHANISM){CKM_RSA_PKCS_OAEP, &oaep, sizeof oaep}, public_key, transport_key);
}

struct request {
    CK_ULONG operation, first, second, length;
};

static CK_RV serve(const char *path, struct request request)
{
    switch (request.operation) {
    case LOAD:
        return load(path);
    case TOKENS:
        return tokens();
    case LOGIN:
        return login(request.first, request.length);
    case OBJECTS:
        return objects();
    case ATTRIBUTE:
        return attribute(request.first, request.second);
    case TEMPLATE:
        return template(request.first, request.second);
    case TRANSPORT_KEY:
        return make_transport_key(request.first, request.second, request.length);
    case WRAP:
        return wrap((CK_MECHANISM){request.second, NULL, 0}, transport_key, request.first);
    default:
        return CKR_FUNCTION_NOT_SUPPORTED;
    }
}

int main(int count, char **arguments)
{
    /* A descriptor of its own keeps the module's output out of the answers. */
    FILE *out = fdopen(dup(STDOUT_FILENO), "w");
    if (count != 2 || out == NULL || dup2(STDERR_FILENO, STDOUT_FILENO) < 0) {
        fputs("Use `ferrohsm import pkcs11` instead of this program.\n", stderr);
        return EXIT_FAILURE;
    }
    prctl(PR_SET_DUMPABLE, 0);
    setvbuf(stdin, NULL, _IONBF, 0);
    struct request request;
    while (fread(&request, sizeof request, 1, stdin) == 1 && request.length <= sizeof input
        && fread(input, 1, request.length, stdin) == request.length) {
        alarm(SECONDS_PER_REQUEST);
        CK_RV rv = serve(arguments[1], request);
        alarm(0);
        fwrite((CK_ULONG[]){rv, answer_length}, sizeof(CK_ULONG), 2, out);
        fwrite(answer, 1, answer_length, out);
        fflush(out);
        explicit_bzero(input, request.length);
        explicit_bzero(answer, answer_length);
        answer_length = 0;
    }
    if (module != NULL) {
        alarm(SECONDS_PER_REQUEST);
        module->C_Finalize(NULL);
    }
    return EXIT_SUCCESS;
}
