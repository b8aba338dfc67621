// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Parses the words of a line and prints the answer. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "calls.h"

#define ALIGNMENT _Alignof(CK_MECHANISM)

/* What was allocated for the line at hand. */
static void *allocated[8 * MOST_WORDS];
static size_t allocations;

/* Where the call puts what goes back in the parameter; a handle has no length. */
static Bytes outputs[MOST_WORDS];
static size_t output_count;

static void *allocate(size_t size)
{
    void *place = allocations < sizeof allocated / sizeof allocated[0] ? calloc(1, size + 1) : NULL;
    if (place == NULL) {
        exit(3);
    }
    allocated[allocations++] = place;
    return place;
}

Bytes bytes(const char *hex)
{
    Bytes bytes = {NULL, strlen(hex) / 2};
    bytes.data = bytes.length == 0 ? NULL : allocate(bytes.length);
    for (size_t i = 0; i < bytes.length; i++) {
        char digits[3] = {hex[2 * i], hex[2 * i + 1], 0};
        bytes.data[i] = (CK_BYTE) strtoul(digits, NULL, 16);
    }
    return bytes;
}

void answer(CK_RV rv)
{
    printf("0x%lx \n", rv);
}

void print_bytes(CK_RV rv, const CK_BYTE *bytes, CK_ULONG length)
{
    for (CK_ULONG i = 0; rv == CKR_OK && i < length; i++) {
        printf("%02x", bytes[i]);
    }
}

void print_output(CK_RV rv, CK_ULONG length)
{
    print_bytes(rv, output, length);
    putchar('\n');
}

/* What stands in the parameter, apart by commas. */
void print_given_back(CK_RV rv)
{
    for (size_t i = 0; rv == CKR_OK && i < output_count; i++) {
        putchar(i == 0 ? ' ' : ',');
        if (outputs[i].length == 0 && outputs[i].data != NULL) {
            CK_OBJECT_HANDLE handle;
            memcpy(&handle, outputs[i].data, sizeof handle);
            printf("#%lu", handle);
        }
        print_bytes(rv, outputs[i].data, outputs[i].length);
    }
    putchar('\n');
}

void answer_bytes(CK_RV rv, CK_ULONG length)
{
    printf("0x%lx ", rv);
    print_output(rv, length);
}

void answer_handles(CK_RV rv, CK_OBJECT_HANDLE one, CK_OBJECT_HANDLE other)
{
    printf("0x%lx %lu %lu", rv, one, other);
    print_given_back(rv);
}

CK_ULONG number(const char *word)
{
    return (CK_ULONG) strtoull(word, NULL, 0);
}

/* Packs the items up to the end, or as many as a p counts, into memory of their own; gives how long that is. */
static CK_ULONG pack(char **state, CK_BYTE **place, CK_ULONG most)
{
    CK_ULONG length = 0, nested_length = 0;
    *place = allocate(PARAMETER_BYTES);
    for (char *item; most-- != 0 && (item = strtok_r(NULL, ",", state)) != NULL;) {
        CK_ULONG word = item[0] == 's' ? nested_length : number(item + 1);
        CK_BYTE *pointer = NULL;
        Bytes value = {(CK_BYTE *) &pointer, sizeof pointer};
        if (item[0] == 'p') {
            nested_length = pack(state, &pointer, word);
        } else if (item[0] == 'o') {
            pointer = word == 0 ? NULL : allocate(word);
            outputs[output_count++] = (Bytes) {pointer, word};
        } else if (item[0] == 'b') {
            pointer = bytes(item + 1).data;
        } else if (item[0] == 'i' || item[0] == 'f') {
            value = bytes(item + 1);
        } else {
            value = (Bytes) {(CK_BYTE *) &word, sizeof word};
        }
        if (item[0] == 'h') {
            outputs[output_count++] = (Bytes) {*place + length, 0};
        }
        if (length + value.length > PARAMETER_BYTES) {
            exit(7);
        }
        if (value.length != 0) {
            memcpy(*place + length, value.data, value.length);
        }
        length += item[0] == 'f' ? (value.length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT : value.length;
    }
    return length;
}

CK_MECHANISM mechanism(const char *type, char *parameter)
{
    CK_MECHANISM mechanism = {number(type), NULL, 0};
    if (strcmp(parameter, "-") != 0) {
        char *state = parameter;
        CK_BYTE *place;
        mechanism.ulParameterLen = pack(&state, &place, MOST_WORDS);
        mechanism.pParameter = place;
    }
    return mechanism;
}

CK_ATTRIBUTE *template(char **words, size_t count)
{
    CK_ATTRIBUTE *rows = allocate((count + 1) * sizeof *rows);
    for (size_t i = 0; i < count; i++) {
        const char *sign = strpbrk(words[i], ":=");
        Bytes value = *sign == ':' ? bytes(sign + 1) : (Bytes) {allocate(sizeof(CK_ULONG)), sizeof(CK_ULONG)};
        if (*sign == '=') {
            *(CK_ULONG *) value.data = number(sign + 1);
        }
        rows[i] = (CK_ATTRIBUTE) {number(words[i]), value.data, value.length};
    }
    return rows;
}

void end_line(void)
{
    output_count = 0;
    while (allocations != 0) {
        free(allocated[--allocations]);
    }
}
