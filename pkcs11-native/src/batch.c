// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "batch.h"

#include <string.h>

#include "functions.h"
#include "protocol.h"

#define HEAD ((size_t) 8)
#define LENGTH sizeof(uint32_t)
/* Up to the first call: id, signature, session, what to prefetch and of what, the number of calls. */
#define BATCH_HEAD (HEAD + sizeof REQUEST_C_Batch - 1 + 8 + 1 + 8 + LENGTH)

_Static_assert(BATCH_ANSWER_AT == HEAD + sizeof RESPONSE_C_Batch - 1 + 1 + LENGTH, "the answer is the first part");

struct call exchange_parts(const struct exchange *exchange)
{
    return (struct call){.message = exchange->message, .at = HEAD + protocol_call(exchange->message->data + LENGTH), .end = exchange->request};
}

uint64_t exchange_subject(const struct exchange *exchange)
{
    uint64_t subject = 0;
    struct call in = exchange_parts(exchange);
    get_u64(&in, &subject);
    return subject;
}

struct call exchange_answer(const struct exchange *exchange, const char *signature)
{
    struct call answer = {.id = exchange->id, .message = exchange->message};
    call_write_head(&answer, signature);
    return answer;
}

CK_RV exchange_answered(const struct exchange *exchange, const struct call *answer)
{
    *exchange->response = answer->at;
    return answer->rv;
}

bool exchange_succeeded(const struct exchange *exchange)
{
    return *exchange->response >= HEAD && protocol_call(exchange->message->data) != CALL_ERROR;
}

/* Adds the length of a call, and returns where the call goes; NULL if it does not fit. */
static unsigned char *claim(struct held *held, size_t length)
{
    if (length + LENGTH > held->capacity - held->length) {
        return NULL;
    }
    unsigned char *place = held->data + held->length;
    uint32_t wire = __builtin_bswap32((uint32_t) length);
    memcpy(place, &wire, LENGTH);
    held->length += LENGTH + length;
    held->count++;
    return place + LENGTH;
}

bool held_add(struct held *held, const unsigned char *message, size_t length)
{
    unsigned char *place = claim(held, length);
    if (place != NULL) {
        memcpy(place, message, length);
    }
    return place != NULL;
}

bool held_add_call(struct held *held, uint32_t id, const char *signature, const uint64_t *numbers, size_t count, const char *rest, size_t rest_length)
{
    size_t length = HEAD + strlen(signature) + count * sizeof(uint64_t) + rest_length;
    struct message place = {.data = claim(held, length), .capacity = length};
    if (place.data == NULL) {
        return false;
    }
    struct call out = {.id = id, .message = &place};
    call_write_head(&out, signature);
    for (size_t i = 0; i < count; i++) {
        put_u64(&out, numbers[i]);
    }
    put_bytes(&out, rest, rest_length);
    return true;
}

void held_wipe(struct held *held)
{
    if (held->length > 0) {
        explicit_bzero(held->data, held->length);
    }
    held->length = 0;
    held->count = 0;
}

/* Puts the batch's own parts in front of the program's call. */
static CK_RV wrap(struct batch *batch, const struct exchange *exchange)
{
    struct message *message = exchange->message;
    size_t before = BATCH_HEAD + batch->held[0].length + batch->held[1].length + LENGTH;
    CK_RV rv = message_reserve(message, before + exchange->request, exchange->request);
    if (rv != CKR_OK) {
        return rv;
    }
    batch->used = before + exchange->request;
    memmove(message->data + before, message->data, exchange->request);
    struct call out = {.id = CALL_C_Batch, .message = message};
    call_write_head(&out, REQUEST_C_Batch);
    put_u64(&out, batch->session);
    put_byte(&out, (CK_BYTE) batch->prefetch);
    put_u64(&out, batch->subject);
    put_u32(&out, batch->held[0].count + batch->held[1].count + 1);
    put_bytes(&out, batch->held[0].data, batch->held[0].length);
    put_bytes(&out, batch->held[1].data, batch->held[1].length);
    put_u32(&out, (uint32_t) exchange->request);
    return out.rv;
}

static const unsigned char *get_present_bytes(struct call *in, size_t *length)
{
    call_require(in, get_byte(in) == 1, CKR_DEVICE_ERROR);
    const unsigned char *bytes = get_length_and_bytes(in, length);
    call_require(in, bytes != NULL, CKR_DEVICE_ERROR);
    return bytes;
}

/* Moves the answer of the last call to the front. A batch that the daemon refuses as a whole has only a code. */
static CK_RV unwrap(struct batch *batch, const struct exchange *exchange, size_t length)
{
    struct call in = {.id = CALL_C_Batch, .message = exchange->message, .end = length};
    size_t answer_length;
    size_t prefetched_length;
    CK_ULONG succeeded = 0;
    uint64_t revision = 0;
    call_read_head(&in, RESPONSE_C_Batch);
    const unsigned char *answer = get_present_bytes(&in, &answer_length);
    get_ulong(&in, &succeeded);
    get_u64(&in, &revision);
    get_ulong(&in, &batch->running);
    get_present_bytes(&in, &prefetched_length);
    call_require(&in, in.at == length, CKR_DEVICE_ERROR);
    if (in.rv != CKR_OK) {
        return in.rv;
    }
    memmove(exchange->message->data, answer, answer_length);
    *exchange->response = answer_length;
    batch->succeeded = succeeded;
    batch->reported = true;
    batch->stamp.revision = exchange->backend->shows_changes ? revision : 0;
    batch->stamp.time = bell_time();
    batch->prefetched = (struct call){.message = exchange->message, .at = length - prefetched_length, .end = length};
    return CKR_OK;
}

CK_RV batch_send(struct batch *batch, const struct exchange *exchange)
{
    size_t length = 0;
    *exchange->response = 0;
    batch->stamp.epoch = bell_epoch();
    CK_RV rv = wrap(batch, exchange);
    if (rv == CKR_OK) {
        rv = exchange->backend->call_batch(exchange->id, exchange->message, batch->used, &length);
    }
    batch->used = length > batch->used ? length : batch->used;
    return rv == CKR_OK ? unwrap(batch, exchange, length) : rv;
}

void batch_end(const struct batch *batch, const struct exchange *exchange)
{
    if (batch->used > *exchange->response) {
        explicit_bzero(exchange->message->data + *exchange->response, batch->used - *exchange->response);
    }
}
