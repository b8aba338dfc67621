// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Parses the words of a line and prints the answer. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "calls.h"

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
    return strtoul(word, NULL, 0);
}

/* Packs the items up to the end, or as many as a p counts, into memory of their own; gives how long that is. */
static CK_ULONG pack(char **state, CK_BYTE **place, CK_ULONG most)
{
    CK_ULONG length = 0;
    *place = allocate(PARAMETER_BYTES);
    for (char *item; most-- != 0 && (item = strtok_r(NULL, ",", state)) != NULL;) {
        Bytes value = {NULL, 0};
        CK_ULONG word = number(item + 1);
        if (item[0] == 'p') {
            CK_BYTE *nested;
            pack(state, &nested, word);
            word = (CK_ULONG) nested;
        } else if (item[0] == 'o') {
            outputs[output_count++] = (Bytes) {word == 0 ? NULL : allocate(word), word};
            word = (CK_ULONG) outputs[output_count - 1].data;
        } else if (item[0] == 'h') {
            outputs[output_count++] = (Bytes) {*place + length, 0};
            word = 0;
        } else if (item[0] != 'n') {
            value = bytes(item + 1);
            word = (CK_ULONG) value.data;
        }
        CK_ULONG size = item[0] == 'i' ? value.length : sizeof word;
        if (length + size > PARAMETER_BYTES) {
            exit(7);
        }
        if (size != 0) {
            memcpy(*place + length, item[0] == 'i' ? (void *) value.data : (void *) &word, size);
        }
        length += size;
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
        Bytes value = bytes(strchr(words[i], ':') + 1);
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
