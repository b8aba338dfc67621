// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_ATTRIBUTES_H
#define FERROHSM_ATTRIBUTES_H

#include "codec.h"
#include "wiretables.h"

/* Templates within templates are followed so far. */
#define DEPTH_MAX 8

/* The largest type that the wire has room for; no object has this attribute. */
#define TYPE_MAX ((CK_ATTRIBUTE_TYPE) 0xffffffff)

/* The type as C_GetAttributeValue sends it. */
static inline uint32_t wire_type(CK_ATTRIBUTE_TYPE type)
{
    return (uint32_t) (type > TYPE_MAX ? TYPE_MAX : type);
}

/* A length on the wire counts the sizes that 64-bit Linux has. Bytes that make no whole item stay as they are. */
struct item {
    size_t host;
    size_t wire;
};

static inline struct item item_of(enum attribute_kind kind)
{
    if (!ULONG_IS_NARROW || kind == KIND_BYTE || kind == KIND_DATE || kind == KIND_BYTE_ARRAY) {
        return (struct item){1, 1};
    }
    return kind == KIND_ATTRIBUTE_ARRAY ? (struct item){sizeof(CK_ATTRIBUTE), 3 * sizeof(uint64_t)} : (struct item){sizeof(CK_ULONG), sizeof(uint64_t)};
}

static inline uint64_t wire_length(enum attribute_kind kind, CK_ULONG length)
{
    struct item item = item_of(kind);
    return length / item.host * item.wire + length % item.host;
}

static inline CK_ULONG host_length(enum attribute_kind kind, uint32_t length)
{
    struct item item = item_of(kind);
    return (CK_ULONG) (length / item.wire * item.host + length % item.wire);
}

/* A template as input. */
void put_attribute_array(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count);

/* A template as output: the types and how much room there is for each. */
void put_attribute_buffer(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count);

/* Fills in the template of put_attribute_buffer as C_GetAttributeValue has to; CKR_BUFFER_TOO_SMALL if one did not fit. */
void get_attribute_array(struct call *call, CK_ATTRIBUTE *attributes, CK_ULONG count);

#endif
