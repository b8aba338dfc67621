// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "attributes.h"

/* Templates have a few dozen attributes: a count beyond this is no count, and is not followed into the caller's memory. */
#define COUNT_MAX ((CK_ULONG) 0xffff)
#define LENGTH_MAX ((CK_ULONG) 0x7fffffff)

static void put_attributes(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count, int depth);

static void put_ulongs(struct call *call, const unsigned char *values, CK_ULONG count)
{
    put_u32(call, (uint32_t) count);
    for (CK_ULONG i = 0; i < count && call->rv == CKR_OK; i++) {
        put_ulong(call, ulong_at(values + i * sizeof(CK_ULONG)));
    }
}

/* Whether a value of this kind can have this length; 0 is left to the other side, which knows what it means. */
static bool length_possible(enum attribute_kind kind, CK_ULONG length)
{
    switch (kind) {
    case KIND_BYTE:
        return length <= 1;
    case KIND_ULONG:
    case KIND_LITTLE_ENDIAN:
    case KIND_BIG_ENDIAN:
        return length == 0 || length == sizeof(CK_ULONG);
    case KIND_DATE:
        return length == 0 || length == sizeof(CK_DATE);
    case KIND_MECHANISM_TYPE_ARRAY:
        return length % sizeof(CK_MECHANISM_TYPE) == 0;
    case KIND_ATTRIBUTE_ARRAY:
        return length % sizeof(CK_ATTRIBUTE) == 0;
    case KIND_BYTE_ARRAY:
        break;
    }
    return true;
}

static void put_value(struct call *call, enum attribute_kind kind, const void *value, CK_ULONG length, int depth)
{
    uint64_t number = 0;
    switch (kind) {
    case KIND_BYTE:
        put_byte(call, length == 0 ? 0 : *(const CK_BYTE *) value);
        break;
    case KIND_ULONG:
        put_ulong(call, length == 0 ? 0 : ulong_at(value));
        break;
    case KIND_LITTLE_ENDIAN:
    case KIND_BIG_ENDIAN:
        number = length == 0 ? 0 : widen(ulong_at(value));
        number = kind == KIND_BIG_ENDIAN ? __builtin_bswap64(number) : number;
        put_length_and_bytes(call, value == NULL ? NULL : &number, length == 0 ? 0 : sizeof number, CKR_ATTRIBUTE_VALUE_INVALID);
        break;
    case KIND_DATE:
        put_length_and_bytes(call, length == 0 ? NULL : value, length, CKR_ATTRIBUTE_VALUE_INVALID);
        break;
    case KIND_MECHANISM_TYPE_ARRAY:
        put_ulongs(call, value, length / sizeof(CK_MECHANISM_TYPE));
        break;
    case KIND_ATTRIBUTE_ARRAY:
        put_attributes(call, value, length / sizeof(CK_ATTRIBUTE), depth + 1);
        break;
    case KIND_BYTE_ARRAY:
        put_length_and_bytes(call, value, length, CKR_ATTRIBUTE_VALUE_INVALID);
        break;
    }
}

static void put_attribute(struct call *call, const CK_ATTRIBUTE *attribute, int depth)
{
    enum attribute_kind kind = attribute_kind(attribute->type);
    CK_ULONG length = attribute->ulValueLen;
    call_require(call, attribute->type <= TYPE_MAX, CKR_ATTRIBUTE_TYPE_INVALID);
    call_require(call, wire_length(kind, length) < LENGTH_MAX && (attribute->pValue != NULL || length == 0), CKR_ARGUMENTS_BAD);
    call_require(call, length_possible(kind, length), CKR_ATTRIBUTE_VALUE_INVALID);
    if (call->rv != CKR_OK) {
        call->attribute = attribute;
        return;
    }
    put_u32(call, (uint32_t) attribute->type);
    put_byte(call, 1);
    put_u32(call, (uint32_t) wire_length(kind, length));
    put_value(call, kind, attribute->pValue, length, depth);
}

static void put_attributes(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count, int depth)
{
    call_require(call, depth <= DEPTH_MAX, CKR_ATTRIBUTE_VALUE_INVALID);
    call_require(call, count <= COUNT_MAX && (attributes != NULL || count == 0), CKR_ARGUMENTS_BAD);
    put_u32(call, (uint32_t) count);
    for (CK_ULONG i = 0; i < count && call->rv == CKR_OK; i++) {
        put_attribute(call, &attributes[i], depth);
    }
}

void put_attribute_array(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count)
{
    put_attributes(call, attributes, count, 0);
}

static void put_rooms(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count, int depth)
{
    call_require(call, depth <= DEPTH_MAX, CKR_ATTRIBUTE_VALUE_INVALID);
    call_require(call, count <= COUNT_MAX && (attributes != NULL || count == 0), CKR_ARGUMENTS_BAD);
    put_u32(call, (uint32_t) count);
    for (CK_ULONG i = 0; i < count && call->rv == CKR_OK; i++) {
        const CK_ATTRIBUTE *attribute = &attributes[i];
        CK_ULONG room = attribute->pValue == NULL ? 0 : attribute->ulValueLen;
        /* What a failed call left behind is no length: nobody has a buffer of that size. */
        call_require(call, room != CK_UNAVAILABLE_INFORMATION, CKR_ARGUMENTS_BAD);
        put_u32(call, wire_type(attribute->type));
        enum attribute_kind kind = attribute_kind(attribute->type);
        /* A nested attribute gets its type from the answer, so it may be a number. The decoder knows the true room. */
        uint64_t wire = wire_length(depth > 0 && kind != KIND_ATTRIBUTE_ARRAY ? KIND_ULONG : kind, room);
        put_u32(call, (uint32_t) (wire > LENGTH_MAX ? LENGTH_MAX : wire));
        if (room != 0 && kind == KIND_ATTRIBUTE_ARRAY) {
            put_rooms(call, attribute->pValue, room / sizeof(CK_ATTRIBUTE), depth + 1);
        }
    }
}

void put_attribute_buffer(struct call *call, const CK_ATTRIBUTE *attributes, CK_ULONG count)
{
    put_rooms(call, attributes, count, 0);
}
