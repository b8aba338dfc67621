// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "objects.h"

#include <string.h>

#include "functions.h"

#define KEPT_MAX ((size_t) 4 << 20)

struct object {
    struct row row;
    struct owner *owner;
    /* In its owner's list. */
    struct object *next;
    struct object **place;
    bool is_private;
    /* 0 if it is not kept. */
    size_t length;
    unsigned char template[];
};

static struct object *add(struct objects *objects, struct owner *owner, uint64_t handle, size_t length)
{
    struct object *object = table_find(&objects->table, handle) != NULL ? NULL : table_add(&objects->table, handle, sizeof *object + length);
    if (object != NULL) {
        object->owner = owner;
        object->next = owner->first;
        object->place = &owner->first;
        if (object->next != NULL) {
            object->next->place = &object->next;
        }
        owner->first = object;
        object->length = length;
        objects->kept_bytes += length;
        objects->unkept += length == 0;
    }
    return object;
}

static bool stop_keeping(struct objects *objects, struct object *object)
{
    bool was_kept = object->length > 0;
    explicit_bzero(object->template, object->length);
    objects->kept_bytes -= object->length;
    objects->unkept += was_kept;
    object->length = 0;
    return was_kept;
}

static bool forget(struct objects *objects, struct object *object)
{
    bool was_kept = stop_keeping(objects, object);
    objects->unkept--;
    *object->place = object->next;
    if (object->next != NULL) {
        object->next->place = object->place;
    }
    table_remove(&objects->table, object);
    return was_kept;
}

bool objects_keep(struct objects *objects, struct owner *owner, uint64_t handle, bool is_private, struct call template)
{
    size_t length = template.end - template.at;
    struct object *object = length == 0 || length > KEPT_MAX - objects->kept_bytes ? NULL : add(objects, owner, handle, length);
    if (object != NULL) {
        object->is_private = is_private;
        memcpy(object->template, get_bytes(&template, length), length);
    }
    return object != NULL;
}

void objects_note(struct objects *objects, struct owner *owner, uint64_t handle)
{
    add(objects, owner, handle, 0);
}

bool objects_stop_keeping(struct objects *objects, uint64_t handle)
{
    struct object *object = table_find(&objects->table, handle);
    return object != NULL && stop_keeping(objects, object);
}

bool objects_forget(struct objects *objects, uint64_t handle)
{
    struct object *object = table_find(&objects->table, handle);
    return object != NULL && forget(objects, object);
}

void objects_forget_owned(struct objects *objects, struct owner *owner)
{
    while (owner->first != NULL) {
        forget(objects, owner->first);
    }
}

static void forget_all(struct objects *objects, bool private_ones)
{
    for (struct object *object = table_next(&objects->table, NULL), *next; object != NULL; object = next) {
        next = table_next(&objects->table, object);
        if (private_ones ? object->is_private : object->length == 0) {
            forget(objects, object);
        }
    }
}

void objects_forget_private(struct objects *objects)
{
    forget_all(objects, true);
}

void objects_forget_unkept(struct objects *objects)
{
    forget_all(objects, false);
}

void objects_write(const struct objects *objects, struct script *script)
{
    for (const struct object *object = table_next(&objects->table, NULL); object != NULL; object = table_next(&objects->table, object)) {
        if (object->length > 0) {
            struct call out = script_begin(script, CALL_C_CreateObject2, REQUEST_C_CreateObject2, &object->owner->session, 1);
            put_bytes(&out, object->template, object->length);
            put_u64(&out, object->row.handle);
            script_end(script, &out);
        }
    }
}
