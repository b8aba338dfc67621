// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * calls LIBRARY: makes the calls that its input names, a line each, in one session of the first slot's user, whose PIN is
 * user-1234; answers each with the return value in hexadecimal and what the call gave: bytes in hexadecimal or handles.
 *
 * A line's words are numbers, bytes in hexadecimal after an x, attributes TYPE:HEX or TYPE=NUMBER, or a mechanism's parameter:
 * "-" for none or items apart by commas, which lie one after the other in memory: nNUMBER, bHEX for a pointer to bytes, iHEX for
 * the bytes, fHEX for fields of one byte and the gap after them, pN for a pointer to what the next N items make, s for the size
 * of that, oN for a pointer to room for N bytes, h for a handle. What the call puts into the last two stands behind the handles it
 * returns, with commas between.
 */
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "calls.h"

typedef struct {
    const char *name;
    void (*run)(char **words, size_t count);
} Command;

CK_FUNCTION_LIST_3_2 *p11;
CK_SLOT_ID slot;
CK_SESSION_HANDLE session;
CK_BYTE output[OUTPUT_BYTES];

static const Command commands[] = {{"init", init}, {"single", single}, {"update", update}, {"final", final},
    {"cancel", cancel}, {"create", create}, {"destroy", destroy},
    {"copy", copy}, {"change", change}, {"read", read_attribute}, {"wrap", wrap},
    {"unwrap", unwrap}, {"derive", derive}, {"generate", generate}, {"generate-pair", generate_pair},
    {"encapsulate", encapsulate}, {"decapsulate", decapsulate}, {"find", find}, {"size", size}, {"query", query},
    {"null-data", null_data}, {"login", login}, {"logout", logout}, {"mechanisms", mechanisms}};

static void run(char *line)
{
    char *words[MOST_WORDS], *state;
    size_t count = 0;
    for (char *word = strtok_r(line, " \n", &state); word != NULL; word = strtok_r(NULL, " \n", &state)) {
        if (count == MOST_WORDS) {
            exit(5);
        }
        words[count++] = word;
    }
    size_t i = 0;
    while (strcmp(commands[i].name, words[0]) != 0) {
        if (++i == sizeof commands / sizeof commands[0]) {
            exit(6);
        }
    }
    commands[i].run(words + 1, count - 1);
    fflush(stdout);
    end_line();
}

/* The newest interface. SoftHSM2 has only the functions of 2.40, with which every later list begins. */
static CK_FUNCTION_LIST_3_2 *functions(void *library)
{
    void *address = dlsym(library, "C_GetInterface");
    if (address != NULL) {
        CK_C_GetInterface get;
        CK_INTERFACE *newest;
        memcpy(&get, &address, sizeof get);
        return get(NULL, NULL, &newest, 0) == CKR_OK ? newest->pFunctionList : NULL;
    }
    CK_C_GetFunctionList get;
    CK_FUNCTION_LIST *list;
    address = dlsym(library, "C_GetFunctionList");
    memcpy(&get, &address, sizeof get);
    return get(&list) == CKR_OK ? (void *) list : NULL;
}

int main(int argc, char **argv)
{
    void *library = argc == 2 ? dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) : NULL;
    if (library == NULL) {
        return 2;
    }
    CK_ULONG slots = MOST_WORDS;
    CK_SLOT_ID all[MOST_WORDS];
    p11 = functions(library);
    if (p11 == NULL || p11->C_Initialize(NULL) != CKR_OK || p11->C_GetSlotList(CK_TRUE, all, &slots) != CKR_OK) {
        return 2;
    }
    slot = all[0];
    if (p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, &session) != CKR_OK
        || p11->C_Login(session, CKU_USER, (CK_UTF8CHAR *) "user-1234", 9) != CKR_OK) {
        return 2;
    }
    char *line = NULL;
    size_t size = 0;
    while (getline(&line, &size, stdin) > 0) {
        run(line);
    }
    free(line);
    return p11->C_Finalize(NULL) == CKR_OK ? 0 : 1;
}
