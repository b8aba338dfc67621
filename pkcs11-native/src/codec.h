// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_CODEC_H
#define FERROHSM_CODEC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "ck.h"
#include "handles.h"
#include "message.h"

/* A CK_ULONG has 64 bits on the wire, and 32 on Windows. All ones is CK_UNAVAILABLE_INFORMATION in both, and so is what does not fit. */
#define ULONG_IS_NARROW (sizeof(CK_ULONG) < sizeof(uint64_t))

static inline uint64_t widen(CK_ULONG value)
{
    return value == CK_UNAVAILABLE_INFORMATION ? UINT64_MAX : value;
}

static inline CK_ULONG narrow(uint64_t value)
{
    return value > CK_UNAVAILABLE_INFORMATION ? CK_UNAVAILABLE_INFORMATION : (CK_ULONG) value;
}

/* The caller's data may lie at any address. */
static inline CK_ULONG ulong_at(const void *place)
{
    CK_ULONG value;
    memcpy(&value, place, sizeof value);
    return value;
}

/*
 * Writes (encode.c) and reads (decode.c) the parts of a call's messages, in order. The first thing that goes wrong stays in `rv`; everything
 * after it does nothing. docs/spec/wire.md says what the bytes are.
 */
struct call {
    CK_RV rv;
    uint32_t id;
    CK_ULONG first;   /* the first ulong of the request, of most calls the session */
    struct message *message;
    bool sent;        /* whether the request has left */
    size_t at;        /* where the next byte goes or comes from */
    size_t end;       /* the answer's length */
    size_t used;      /* the most that the message has held */
    size_t expected;  /* room that the answer may need */
    void *output;     /* the caller's output buffer, NULL if only its length is wanted */
    CK_ULONG room;    /* bytes or ulongs that fit in there */
    /* What FERROHSM_DEBUG blames if the arguments are refused before they are sent. */
    const CK_ATTRIBUTE *attribute;
    const CK_MECHANISM *mechanism;
    /* Only if ULONG_IS_NARROW: the handles of the call's slot, the one that it sent or got last, and the newest when it began. */
    struct handles *handles;
    CK_ULONG handle;
    CK_ULONG newest;
};

/* The id and signature that a message begins with. An ERROR that is read becomes the call's result. */
void call_write_head(struct call *call, const char *signature);
void call_read_head(struct call *call, const char *signature);

/* Fails the call with `rv` unless `condition` holds. */
static inline void call_require(struct call *call, bool condition, CK_RV rv)
{
    if (!condition && call->rv == CKR_OK) {
        call->rv = rv;
    }
}

/* Parts of a request. A byte array is checked here: NULL with a length, or a length beyond any message, is CKR_ARGUMENTS_BAD. */
void put_byte(struct call *call, CK_BYTE value);
void put_u32(struct call *call, uint32_t value);
void put_u64(struct call *call, uint64_t value);
void put_ulong(struct call *call, CK_ULONG value);
void put_bytes(struct call *call, const void *bytes, size_t length);
void put_length_and_bytes(struct call *call, const void *bytes, size_t length, CK_RV if_bad);
void put_byte_array(struct call *call, const void *bytes, size_t length);
void put_space_string(struct call *call, const void *bytes, size_t length);

/* A handle as the program has it. Inside the library, handles are uint64_t. */
void put_handle(struct call *call, CK_ULONG handle);

/* Output buffers: `length` is the caller's pulLength, which must not be NULL. */
void put_byte_buffer(struct call *call, void *output, const CK_ULONG *length);
void put_ulong_buffer(struct call *call, void *output, const CK_ULONG *count);

/* Parts of an answer; malformed ones are CKR_DEVICE_ERROR. */
CK_BYTE get_byte(struct call *call);
uint32_t get_u32(struct call *call);
void get_u64(struct call *call, uint64_t *value);
void get_ulong(struct call *call, CK_ULONG *value);
void get_version(struct call *call, CK_VERSION *version);
void get_space_string(struct call *call, CK_UTF8CHAR *string, size_t length);

/* Handles for the program. */
void get_handle(struct call *call, CK_OBJECT_HANDLE *object);
void get_session(struct call *call, CK_SLOT_ID slot, CK_SESSION_HANDLE *session);

/* The next `length` bytes, NULL if the call has failed or they are not there. */
const unsigned char *get_bytes(struct call *call, size_t length);

/* A length and so many bytes; NULL for the length ffffffff, which counts as 0, and when the call has failed. */
const unsigned char *get_length_and_bytes(struct call *call, size_t *length);

/* What goes into the buffer announced in the request; PKCS#11 section 5.2. */
void get_byte_array(struct call *call, CK_ULONG *length);
void get_ulong_array(struct call *call, CK_ULONG *count);
void get_handle_array(struct call *call, CK_ULONG *count);

#endif
