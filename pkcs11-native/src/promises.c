// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "promises.h"

#include <string.h>

#include "wiretables.h"

void promises_forget(struct promises *promises)
{
    memset(promises->terms, 0, sizeof promises->terms);
    promises->current.operation = 0;
}

/* Copies the next bytes of the request into the shape. */
static void keep(struct shape *shape, struct call *in, size_t length)
{
    const unsigned char *bytes = get_bytes(in, length);
    call_require(in, length <= SHAPE_MAX - shape->length, CKR_BUFFER_TOO_SMALL);
    if (in->rv == CKR_OK) {
        memcpy(shape->bytes + shape->length, bytes, length);
        shape->length += length;
    }
}

static void keep_only_length(struct shape *shape, struct call *in)
{
    struct call whole = *in;
    size_t length;
    keep(shape, in, sizeof(uint32_t));
    get_length_and_bytes(&whole, &length);
    get_bytes(in, length);
}

static void keep_fields(struct shape *shape, struct call *in, const struct layout *layout)
{
    for (size_t i = 0; i < layout->count; i++) {
        switch (layout->fields[i].kind) {
        case FIELD_ULONG:
        case FIELD_HANDLE:
            keep(shape, in, sizeof(uint64_t));
            break;
        case FIELD_BYTE:
            keep(shape, in, 1);
            break;
        case FIELD_BYTES:
        case FIELD_BYTES_BACK:
        case FIELD_BITS:
        case FIELD_NONCE:
        case FIELD_FIXED:
            keep_only_length(shape, in);
            break;
        default:
            call_require(in, false, CKR_MECHANISM_PARAM_INVALID);
            break;
        }
    }
}

bool shape_of(const struct exchange *exchange, struct shape *shape)
{
    struct call in = exchange_parts(exchange);
    shape->length = 0;
    get_bytes(&in, sizeof(uint64_t));
    struct call mechanism = in;
    const struct layout *layout = mechanism_layout(get_u32(&mechanism));
    bool has_parameter = layout != &layout_none && get_byte(&mechanism) == 1;
    keep(shape, &in, mechanism.at - in.at);
    if (has_parameter && layout == &layout_bytes) {
        keep_only_length(shape, &in);
    } else if (has_parameter) {
        keep_fields(shape, &in, layout);
    }
    keep(shape, &in, in.end - in.at);
    return in.rv == CKR_OK;
}

const struct terms *promises_find(const struct promises *promises, CK_FLAGS operation, const struct shape *shape)
{
    for (size_t i = 0; i < PROMISES; i++) {
        const struct shape *known = &promises->shapes[i];
        if (promises->terms[i].operation == operation && known->length == shape->length && memcmp(known->bytes, shape->bytes, shape->length) == 0) {
            return &promises->terms[i];
        }
    }
    return NULL;
}

void promises_add(struct promises *promises, const struct shape *shape, struct terms terms)
{
    if (terms.operation != 0 && promises_find(promises, terms.operation, shape) == NULL) {
        promises->shapes[promises->oldest] = *shape;
        promises->terms[promises->oldest] = terms;
        promises->oldest = (promises->oldest + 1) % PROMISES;
    }
}

void promises_begin(struct promises *promises, struct terms terms)
{
    promises->current = terms;
    promises->in_parts = false;
    promises->in_one = false;
}
