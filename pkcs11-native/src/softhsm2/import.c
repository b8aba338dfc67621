// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "import.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "objectfile.h"

/* What every new object gets. */
struct destination {
    CK_FUNCTION_LIST_PTR p11;
    CK_SESSION_HANDLE session;
    const char *label;
    unsigned char *id;
    size_t id_length;
};

static bool parse_id(struct destination *to, const char *hex)
{
    to->id_length = strlen(hex) / 2;
    if (strlen(hex) % 2 != 0 || hex[strspn(hex, "0123456789abcdefABCDEF")] != '\0') {
        return fail("--id needs an even number of hexadecimal digits.");
    }
    to->id = malloc(to->id_length + 1);
    for (size_t i = 0; to->id != NULL && i < to->id_length; i++) {
        to->id[i] = (unsigned char) strtoul((char[]){hex[2 * i], hex[2 * i + 1], '\0'}, NULL, 16);
    }
    return to->id != NULL || fail("Out of memory.");
}

static bool create(const struct destination *to, struct object *object, CK_OBJECT_HANDLE *handle)
{
    object_add(object, CKA_LABEL, to->label, strlen(to->label));
    object_add(object, CKA_ID, to->id, to->id_length);
    object_add_flag(object, CKA_TOKEN, true);
    if (object->is_incomplete) {
        return fail("The file lacks a part of the key or certificate.");
    }
    return succeeded(to->p11->C_CreateObject(to->session, object->attributes, object->count, handle), "store the object in the token");
}

static bool is_id_unused(const struct destination *to)
{
    CK_OBJECT_CLASS class = CKO_PRIVATE_KEY;
    CK_ATTRIBUTE wanted[] = {{CKA_CLASS, &class, sizeof class}, {CKA_ID, to->id, to->id_length}};
    CK_OBJECT_HANDLE found;
    CK_ULONG count;
    return succeeded(to->p11->C_FindObjectsInit(to->session, wanted, 2), "search the token")
        && succeeded(to->p11->C_FindObjects(to->session, &found, 1, &count), "search the token")
        && succeeded(to->p11->C_FindObjectsFinal(to->session), "search the token")
        && (count == 0 || fail("The ID is already assigned to another key. Add --force to import this one as well."));
}

static bool import_pair(const struct destination *to, FILE *file, const struct options *options)
{
    struct object private = {0};
    struct object public = {0};
    CK_OBJECT_HANDLE first, second;
    bool done = (options->force != NULL || is_id_unused(to)) && object_read_pair(file, options->file_pin, &private, &public)
        && create(to, &private, &first);
    if (done && options->no_public_key == NULL && !create(to, &public, &second)) {
        to->p11->C_DestroyObject(to->session, first);
        done = false;
    }
    object_free(&private);
    object_free(&public);
    return done && puts("The key pair has been imported.") >= 0;
}

static bool import_one(const struct destination *to, FILE *file, bool (*read)(FILE *, struct object *))
{
    struct object object = {0};
    CK_OBJECT_HANDLE handle;
    bool done = read(file, &object) && create(to, &object, &handle);
    object_free(&object);
    return done;
}

static bool import_as_asked(const struct destination *to, FILE *file, const struct options *options)
{
    const char *type = options->import_type == NULL ? "keypair" : options->import_type;
    if (strcmp(type, "keypair") == 0) {
        return import_pair(to, file, options);
    }
    if (strcmp(type, "aes") == 0) {
        return import_one(to, file, object_read_aes);
    }
    if (strcmp(type, "cert") == 0) {
        return import_one(to, file, object_read_certificate) && puts("The certificate has been imported.") >= 0;
    }
    return fail("--import-type must be keypair, aes or cert.");
}

bool import_file(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, const struct options *options)
{
    char pin[LONGEST_PIN + 1];
    struct destination to = {.p11 = p11, .label = options->label};
    if (options->label == NULL || options->id == NULL) {
        return fail("--import needs --label and --id.");
    }
    FILE *file = fopen(options->import, "rb");
    if (file == NULL) {
        return fail("Could not read %s: %s.", options->import, strerror(errno));
    }
    bool done = parse_id(&to, options->id) && read_pin(pin, options->pin, "user", false) && log_in(p11, slot, CKU_USER, pin, &to.session)
        && import_as_asked(&to, file, options);
    fclose(file);
    free(to.id);
    return done;
}
