// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "codec.h"
#include "copy.h"
#include "functions.h"

const unsigned char *get_bytes(struct call *call, size_t length)
{
    if (call->rv != CKR_OK) {
        return NULL;
    }
    if (length > call->end - call->at) {
        call->rv = CKR_DEVICE_ERROR;
        return NULL;
    }
    const unsigned char *place = call->message->data + call->at;
    call->at += length;
    return place;
}

CK_BYTE get_byte(struct call *call)
{
    const unsigned char *place = get_bytes(call, 1);
    return place == NULL ? 0 : *place;
}

uint32_t get_u32(struct call *call)
{
    uint32_t value = 0;
    const unsigned char *place = get_bytes(call, sizeof value);
    if (place != NULL) {
        memcpy(&value, place, sizeof value);
    }
    return __builtin_bswap32(value);
}

void get_u64(struct call *call, uint64_t *value)
{
    const unsigned char *place = get_bytes(call, sizeof *value);
    if (place != NULL) {
        uint64_t wire;
        memcpy(&wire, place, sizeof wire);
        *value = __builtin_bswap64(wire);
    }
}

/* `value` may be a field of a packed struct. */
void get_ulong(struct call *call, CK_ULONG *value)
{
    uint64_t wide = 0;
    get_u64(call, &wide);
    if (call->rv == CKR_OK) {
        memcpy(value, &(CK_ULONG){narrow(wide)}, sizeof *value);
    }
}

static void get_translated(struct call *call, enum handle_kind kind, CK_ULONG *handle)
{
    uint64_t inner = 0;
    if (!ULONG_IS_NARROW) {
        get_ulong(call, handle);
        return;
    }
    get_u64(call, &inner);
    if (call->rv == CKR_OK && (call->rv = handles_outer(call->handles, kind, inner, &call->handle)) == CKR_OK) {
        memcpy(handle, &call->handle, sizeof *handle);
    }
}

void get_handle(struct call *call, CK_OBJECT_HANDLE *object)
{
    get_translated(call, HANDLE_OBJECT, object);
}

void get_session(struct call *call, CK_SLOT_ID slot, CK_SESSION_HANDLE *session)
{
    if (ULONG_IS_NARROW && call->rv == CKR_OK) {
        call->handles = handles_of(slot);
        call_require(call, call->handles != NULL, CKR_HOST_MEMORY);
    }
    get_translated(call, HANDLE_SESSION, session);
}

void get_version(struct call *call, CK_VERSION *version)
{
    version->major = get_byte(call);
    version->minor = get_byte(call);
}

const unsigned char *get_length_and_bytes(struct call *call, size_t *length)
{
    uint32_t wire = get_u32(call);
    *length = 0;
    if (call->rv != CKR_OK || wire == 0xffffffff) {
        return NULL;
    }
    const unsigned char *place = get_bytes(call, wire);
    if (place != NULL) {
        *length = wire;
    }
    return place;
}

void get_space_string(struct call *call, CK_UTF8CHAR *string, size_t length)
{
    size_t got;
    const unsigned char *place = get_length_and_bytes(call, &got);
    call_require(call, place != NULL && got == length, CKR_DEVICE_ERROR);
    if (call->rv == CKR_OK) {
        memcpy(string, place, length);
    }
}

/* Reports how many there are; true if there are values to copy and the caller wants them. */
static bool fits(struct call *call, bool values, CK_ULONG count, CK_ULONG *reported)
{
    if (call->rv != CKR_OK) {
        return false;
    }
    *reported = count;
    if (call->output == NULL) {
        return false;
    }
    call_require(call, count <= call->room, CKR_BUFFER_TOO_SMALL);
    call_require(call, values || count == 0, CKR_DEVICE_ERROR);
    return call->rv == CKR_OK;
}

void get_byte_array(struct call *call, CK_ULONG *length)
{
    bool values = get_byte(call) != 0;
    size_t count;
    const unsigned char *bytes = NULL;
    if (values) {
        bytes = get_length_and_bytes(call, &count);
    } else {
        count = get_u32(call);
    }
    if (fits(call, values, (CK_ULONG) count, length) && count != 0) {
        copy_data(call->output, bytes, count);
    }
}

static void get_array(struct call *call, CK_ULONG *count, void (*get)(struct call *, CK_ULONG *))
{
    bool values = get_byte(call) != 0;
    CK_ULONG number = get_u32(call);
    size_t first = call->at;
    get_bytes(call, values ? number * sizeof(uint64_t) : 0);
    if (fits(call, values, number, count)) {
        CK_ULONG *output = call->output;
        call->at = first;
        for (CK_ULONG i = 0; i < number; i++) {
            get(call, &output[i]);
        }
    }
}

void get_ulong_array(struct call *call, CK_ULONG *count)
{
    get_array(call, count, get_ulong);
}

void get_handle_array(struct call *call, CK_ULONG *count)
{
    get_array(call, count, get_handle);
}

void call_read_head(struct call *call, const char *signature)
{
    uint32_t id = get_u32(call);
    size_t length;
    const unsigned char *got = get_length_and_bytes(call, &length);
    const char *wanted = id == CALL_ERROR ? RESPONSE_ERROR : signature;
    bool known = got != NULL && (id == CALL_ERROR || id == call->id);
    call_require(call, known && length == strlen(wanted) && memcmp(got, wanted, length) == 0, CKR_DEVICE_ERROR);
    if (call->rv == CKR_OK && id == CALL_ERROR) {
        CK_ULONG rv = CKR_OK;
        get_ulong(call, &rv);
        call_require(call, call->at == call->end && rv != CKR_OK, CKR_DEVICE_ERROR);
        call_require(call, false, rv);
    }
}
