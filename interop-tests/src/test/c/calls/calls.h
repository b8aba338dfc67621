// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef CALLS_H
#define CALLS_H

#include <stddef.h>

#include "ck.h"

#define MOST_WORDS 32
#define PARAMETER_BYTES 4096
#define OUTPUT_BYTES (1 << 20)

typedef struct {
    CK_BYTE *data;
    CK_ULONG length;
} Bytes;

extern CK_FUNCTION_LIST_3_2 *p11;
extern CK_SLOT_ID slot;
extern CK_SESSION_HANDLE session;
extern CK_BYTE output[OUTPUT_BYTES];

/* words.c */
Bytes bytes(const char *hex);
void answer(CK_RV rv);
void print_bytes(CK_RV rv, const CK_BYTE *bytes, CK_ULONG length);
void print_output(CK_RV rv, CK_ULONG length);
void print_given_back(CK_RV rv);
void answer_bytes(CK_RV rv, CK_ULONG length);
void answer_handles(CK_RV rv, CK_OBJECT_HANDLE one, CK_OBJECT_HANDLE other);
CK_ULONG number(const char *word);
CK_MECHANISM mechanism(const char *type, char *parameter);
CK_ATTRIBUTE *template(char **words, size_t count);
void end_line(void);

/* operations.c */
void init(char **words, size_t count);
void single(char **words, size_t count);
void update(char **words, size_t count);
void final(char **words, size_t count);
void cancel(char **words, size_t count);
void query(char **words, size_t count);
void null_data(char **words, size_t count);

/* objects.c */
void create(char **words, size_t count);
void destroy(char **words, size_t count);
void copy(char **words, size_t count);
void change(char **words, size_t count);
void read_attribute(char **words, size_t count);
void wrap(char **words, size_t count);
void unwrap(char **words, size_t count);
void derive(char **words, size_t count);
void generate(char **words, size_t count);
void generate_pair(char **words, size_t count);
void encapsulate(char **words, size_t count);
void decapsulate(char **words, size_t count);
void find(char **words, size_t count);
void size(char **words, size_t count);

/* token.c */
void login(char **words, size_t count);
void logout(char **words, size_t count);
void mechanisms(char **words, size_t count);

#endif
