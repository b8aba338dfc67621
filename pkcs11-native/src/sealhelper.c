// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * ferrohsm-seal-pkcs11 encrypt|decrypt MODULE TOKEN KEY PIN-FILE CONTEXT
 *
 * One AES-GCM operation in another HSM, for org.ferrohsm.core.seal.provider.Pkcs11Provider. Reads an IV and the data from
 * standard input. Writes the IV and the ciphertext, or the plaintext.
 */
#include <dlfcn.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "ck.h"

enum { FAILED = 1, PIN_REFUSED = 3, IV_LENGTH = 12, MAX_DATA = 512 };

static CK_FUNCTION_LIST *module;
static bool initialized;
static struct {
    char pin[MAX_DATA];
    CK_BYTE input[MAX_DATA];
    CK_BYTE output[MAX_DATA];
} secrets;

static _Noreturn void finish(int status)
{
    explicit_bzero(&secrets, sizeof secrets);
    if (initialized) {
        module->C_Finalize(NULL);
    }
    exit(status);
}

static _Noreturn void fail(const char *why)
{
    fprintf(stderr, "\nERROR: %s\n", why);
    finish(FAILED);
}

static void check(const char *function, CK_RV rv)
{
    if (rv != CKR_OK) {
        char why[64];
        snprintf(why, sizeof why, "%s returned 0x%lx", function, rv);
        fail(why);
    }
}

#define CALL(function, ...) check(#function, module->function(__VA_ARGS__))

static void load(const char *path)
{
    void *library = dlopen(path, RTLD_NOW | RTLD_LOCAL);
    if (library == NULL) {
        fail(dlerror());
    }
    /* By its soname, which a renamed copy has too. */
    if (dlopen("libferrohsm-pkcs11.so", RTLD_NOW | RTLD_NOLOAD) == library) {
        fail("this is FerroHSM's own library; to use another FerroHSM, add a transit seal");
    }
    CK_C_GetFunctionList get_functions = (CK_C_GetFunctionList) dlsym(library, "C_GetFunctionList");
    if (get_functions == NULL) {
        fail("the module is not a PKCS#11 library");
    }
    check("C_GetFunctionList", get_functions(&module));
    CALL(C_Initialize, NULL);
    initialized = true;
}

static bool is_padded(const CK_UTF8CHAR field[32], const char *text)
{
    char padded[33];
    return snprintf(padded, sizeof padded, "%-32s", text) == 32 && memcmp(field, padded, 32) == 0;
}

static CK_SLOT_ID find_token(const char *label)
{
    CK_ULONG count = 0;
    CALL(C_GetSlotList, CK_TRUE, NULL, &count);
    CK_SLOT_ID *slots = calloc(count + 1, sizeof *slots);
    if (slots == NULL) {
        fail("out of memory");
    }
    CALL(C_GetSlotList, CK_TRUE, slots, &count);
    CK_SLOT_ID found = 0;
    unsigned matches = 0;
    for (CK_ULONG i = 0; i < count; i++) {
        CK_TOKEN_INFO token;
        if (module->C_GetTokenInfo(slots[i], &token) == CKR_OK && is_padded(token.label, label)) {
            found = slots[i];
            matches++;
        }
    }
    free(slots);
    if (matches != 1) {
        fail(matches == 0 ? "no token has this label" : "several tokens have this label");
    }
    return found;
}

static CK_SESSION_HANDLE log_in(CK_SLOT_ID slot, const char *pin_file)
{
    CK_TOKEN_INFO token;
    CALL(C_GetTokenInfo, slot, &token);
    if (is_padded(token.manufacturerID, "FerroHSM")) {
        fail("this is a FerroHSM token; to use another FerroHSM, add a transit seal");
    }
    if ((token.flags & (CKF_USER_PIN_FINAL_TRY | CKF_USER_PIN_LOCKED)) != 0) {
        fail("the PIN is locked or has one try left; log in with the HSM's own tools first");
    }
    FILE *file = fopen(pin_file, "re");
    if (file == NULL || setvbuf(file, NULL, _IONBF, 0) != 0 || fgets(secrets.pin, sizeof secrets.pin, file) == NULL) {
        fail("the pin-file is empty or cannot be read");
    }
    fclose(file);
    char *pin = secrets.pin + (strncmp(secrets.pin, "\xEF\xBB\xBF", 3) == 0 ? 3 : 0);
    CK_SESSION_HANDLE session;
    CALL(C_OpenSession, slot, CKF_SERIAL_SESSION, NULL, NULL, &session);
    CK_RV rv = module->C_Login(session, CKU_USER, (CK_UTF8CHAR *) pin, strcspn(pin, "\r\n"));
    if (rv == CKR_PIN_INCORRECT || rv == CKR_PIN_INVALID || rv == CKR_PIN_LEN_RANGE) {
        finish(PIN_REFUSED);
    }
    check("C_Login", rv == CKR_USER_ALREADY_LOGGED_IN ? CKR_OK : rv);
    return session;
}

static CK_OBJECT_HANDLE find_key(CK_SESSION_HANDLE session, char *label)
{
    CK_OBJECT_CLASS secret_key = CKO_SECRET_KEY;
    CK_KEY_TYPE aes = CKK_AES;
    CK_BBOOL no = CK_FALSE;
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &secret_key, sizeof secret_key}, {CKA_KEY_TYPE, &aes, sizeof aes},
        {CKA_EXTRACTABLE, &no, sizeof no}, {CKA_LABEL, label, strlen(label)}};
    CK_OBJECT_HANDLE keys[2];
    CK_ULONG count = 0;
    CALL(C_FindObjectsInit, session, wanted, sizeof wanted / sizeof wanted[0]);
    CALL(C_FindObjects, session, keys, 2, &count);
    CALL(C_FindObjectsFinal, session);
    if (count != 1) {
        fail(count == 0 ? "no AES key has this label, or the key is extractable" : "several keys have this label");
    }
    return keys[0];
}

int main(int count, char **arguments)
{
    if (count != 7) {
        fail("this program is only for FerroHSM's own use");
    }
    prctl(PR_SET_DUMPABLE, 0);
    /* Whatever the module prints must not end up in the result. */
    int result = dup(STDOUT_FILENO);
    dup2(STDERR_FILENO, STDOUT_FILENO);
    setvbuf(stdin, NULL, _IONBF, 0);
    size_t length = fread(secrets.input, 1, MAX_DATA, stdin);
    if (length <= IV_LENGTH || length == MAX_DATA) {
        fail("the seal is damaged");
    }
    load(arguments[2]);
    CK_SESSION_HANDLE session = log_in(find_token(arguments[3]), arguments[5]);
    CK_OBJECT_HANDLE key = find_key(session, arguments[4]);
    CK_GCM_PARAMS gcm = {secrets.input, IV_LENGTH, 8 * IV_LENGTH, (CK_BYTE *) arguments[6], strlen(arguments[6]), 128};
    CK_MECHANISM mechanism = {CKM_AES_GCM, &gcm, sizeof gcm};
    CK_ULONG written = MAX_DATA - IV_LENGTH;
    if (strcmp(arguments[1], "encrypt") == 0) {
        CALL(C_EncryptInit, session, &mechanism, key);
        CALL(C_Encrypt, session, secrets.input + IV_LENGTH, length - IV_LENGTH, secrets.output + IV_LENGTH, &written);
        /* Copied last, because some HSMs replace the IV with their own. */
        memcpy(secrets.output, secrets.input, IV_LENGTH);
        written += IV_LENGTH;
    } else {
        CALL(C_DecryptInit, session, &mechanism, key);
        CALL(C_Decrypt, session, secrets.input + IV_LENGTH, length - IV_LENGTH, secrets.output, &written);
    }
    finish(write(result, secrets.output, written) == (ssize_t) written ? 0 : FAILED);
}
