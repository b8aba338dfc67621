// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOFTHSM2_OBJECTFILE_H
#define FERROHSM_SOFTHSM2_OBJECTFILE_H

#include <stdbool.h>
#include <stdio.h>

#include "ck.h"

/* Reads files into templates, with the uses that SoftHSM2's tool gives. OpenSSL parses them. A function that returns false has printed why. */

#define MOST_ATTRIBUTES 24

/* A template that owns its values. Initially all zeros. */
struct object {
    CK_ATTRIBUTE attributes[MOST_ATTRIBUTES];
    CK_ULONG count;
    /* Whether a value was missing, or could not be kept. */
    bool is_incomplete;
};

void object_add(struct object *object, CK_ATTRIBUTE_TYPE type, const void *value, size_t length);
void object_add_flag(struct object *object, CK_ATTRIBUTE_TYPE type, bool value);
void object_free(struct object *object);

/* A private key in PEM. `password` may be NULL. */
bool object_read_pair(FILE *file, const char *password, struct object *private, struct object *public);

/* The file is the key's value. */
bool object_read_aes(FILE *file, struct object *key);

/* An X.509 certificate in PEM. */
bool object_read_certificate(FILE *file, struct object *certificate);

#endif
