// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "answer.h"

#include <string.h>

#include "functions.h"
#include "requests.h"

#define FLAGS ((size_t) 1)
#define REASON_MAX 600

static struct call span(struct answer *answer, const unsigned char *bytes, size_t length)
{
    size_t at = bytes == NULL ? 0 : (size_t) (bytes - answer->buffer.data);
    return (struct call){.rv = bytes == NULL ? CKR_DEVICE_ERROR : CKR_OK, .message = &answer->buffer, .at = at, .end = at + length};
}

bool answer_next(struct answer *answer, enum entry tag, size_t *cursor, struct call *content)
{
    struct call in = {.message = &answer->buffer, .at = *cursor == 0 ? FLAGS : *cursor, .end = answer->options};
    while (in.rv == CKR_OK && in.at < in.end) {
        size_t length;
        CK_BYTE found = get_byte(&in);
        const unsigned char *bytes = get_length_and_bytes(&in, &length);
        if (bytes != NULL && found == tag) {
            *content = span(answer, bytes, length);
            *cursor = in.at;
            return true;
        }
    }
    return false;
}

static struct call get_array(struct answer *answer, struct call *in)
{
    size_t length;
    call_require(in, get_byte(in) == 1, CKR_DEVICE_ERROR);
    const unsigned char *bytes = get_length_and_bytes(in, &length);
    return span(answer, bytes, length);
}

static bool decode_batch(struct answer *answer, struct call in)
{
    uint64_t revision;
    in.id = CALL_C_Batch;
    call_read_head(&in, RESPONSE_C_Batch);
    answer->last = get_array(answer, &in);
    get_ulong(&in, &answer->succeeded);
    get_u64(&in, &revision);
    get_ulong(&in, &answer->running);
    struct call prefetched = get_array(answer, &in);
    answer->prefetched = prefetched.at < prefetched.end;
    return in.rv == CKR_OK && in.at == in.end;
}

/* Reads the code if the last message is an ERROR. */
static bool decode_last(struct answer *answer)
{
    struct call in = answer->last;
    size_t length;
    bool failed = get_u32(&in) == CALL_ERROR;
    get_length_and_bytes(&in, &length);
    if (failed) {
        get_ulong(&in, &answer->rv);
    }
    return in.rv == CKR_OK && (!failed || (answer->rv != CKR_OK && in.at == in.end));
}

bool answer_decode(struct answer *answer, uint32_t id)
{
    struct call content;
    answer->flags = answer->options > 0 ? answer->buffer.data[0] : 0;
    answer->succeeded = 0;
    answer->rv = CKR_OK;
    answer->prefetched = false;
    answer->running = NO_SESSION;
    answer->last = span(answer, answer->buffer.data + answer->options, answer->end - answer->options);
    if ((answer->flags & ANSWER_NOT_RUN) != 0) {
        answer->rv = CKR_DEVICE_ERROR;
        return true;
    }
    if (answer_next(answer, ENTRY_OPERATIONS, &(size_t){0}, &content)) {
        get_ulong(&content, &answer->running);
    }
    struct call head = answer->last;
    uint32_t answered = get_u32(&head);
    if (answered == CALL_C_Batch && id == CALL_C_Batch) {
        return decode_batch(answer, answer->last) && decode_last(answer);
    }
    answer->succeeded = answered == id;
    return (answered == id || answered == CALL_ERROR) && decode_last(answer);
}

const char *answer_reason(struct answer *answer, int *length)
{
    struct call content;
    if (answer->reason != NULL || !answer_next(answer, ENTRY_REASON, &(size_t){0}, &content)) {
        const char *reason = answer->reason != NULL ? answer->reason : "";
        *length = (int) strlen(reason);
        return reason;
    }
    *length = content.end - content.at < REASON_MAX ? (int) (content.end - content.at) : REASON_MAX;
    return (const char *) answer->buffer.data + content.at;
}

void answer_replace_error(struct answer *answer, CK_RV rv, const char *reason)
{
    struct call out = {.message = &answer->buffer, .at = answer->last.end - sizeof(uint64_t)};
    put_ulong(&out, rv);
    answer->rv = rv;
    answer->reason = reason;
}

void answer_free(struct answer *answer)
{
    buffer_free(&answer->buffer, answer->end);
    *answer = (struct answer){0};
}
