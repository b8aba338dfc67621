// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "requests.h"

#include <stdlib.h>
#include <string.h>

#include "functions.h"

#define FIRST_CAPACITY ((size_t) 512)
#define LENGTH sizeof(uint32_t)
/* A batch's session, what to prefetch and of what, and the number of calls. */
#define BEFORE_CALLS (8 + 1 + 8 + LENGTH)

struct requests requests_of(const struct exchange *exchange)
{
    if (exchange->id != CALL_C_Batch) {
        return (struct requests){.in = {.message = exchange->message, .end = exchange->request}};
    }
    struct requests requests = {.in = exchange_parts(exchange), .batch = true};
    get_bytes(&requests.in, BEFORE_CALLS);
    return requests;
}

bool requests_next(struct requests *requests, struct request *request)
{
    struct call *in = &requests->in;
    if (in->at == in->end) {
        return false;
    }
    *request = (struct request){.length = requests->batch ? get_u32(in) : in->end};
    request->rest = (struct call){.message = in->message, .at = in->at, .end = in->at + request->length};
    request->bytes = get_bytes(in, request->length);
    if (request->bytes == NULL) {
        return false;
    }
    size_t signature;
    request->last = in->at == in->end;
    request->id = get_u32(&request->rest);
    get_length_and_bytes(&request->rest, &signature);
    get_u64(&request->rest, &request->subject);
    return true;
}

bool exchange_opens_session(const struct exchange *exchange)
{
    struct requests requests = requests_of(exchange);
    struct request first;
    return requests_next(&requests, &first) && first.id == CALL_C_OpenSession2;
}

CK_RV buffer_prepare(struct message *buffer)
{
    if (buffer->data == NULL) {
        buffer->data = malloc(FIRST_CAPACITY);
        buffer->capacity = buffer->data == NULL ? 0 : FIRST_CAPACITY;
    }
    return buffer->data == NULL ? CKR_HOST_MEMORY : CKR_OK;
}

void buffer_free(struct message *buffer, size_t used)
{
    if (buffer->data != NULL) {
        explicit_bzero(buffer->data, used);
        free(buffer->data);
    }
    *buffer = (struct message){0};
}

static struct call writer(struct script *script)
{
    return (struct call){.rv = buffer_prepare(&script->buffer), .message = &script->buffer, .at = script->length};
}

static void written(struct script *script, const struct call *out)
{
    script->length = out->at;
    script->failed |= out->rv != CKR_OK;
}

struct call script_begin(struct script *script, uint32_t id, const char *signature, const uint64_t *numbers, size_t count)
{
    struct call out = writer(script);
    out.id = id;
    put_u32(&out, 0);
    call_write_head(&out, signature);
    for (size_t i = 0; i < count; i++) {
        put_u64(&out, numbers[i]);
    }
    return out;
}

void script_end(struct script *script, const struct call *call)
{
    struct call length = {.rv = call->rv, .message = &script->buffer, .at = script->length};
    put_u32(&length, (uint32_t) (call->at - script->length - LENGTH));
    written(script, call);
}

void script_add(struct script *script, uint32_t id, const char *signature, const uint64_t *numbers, size_t count)
{
    struct call call = script_begin(script, id, signature, numbers, count);
    script_end(script, &call);
}

void script_add_request(struct script *script, const struct request *request)
{
    struct call out = writer(script);
    put_length_and_bytes(&out, request->bytes, request->length, CKR_HOST_MEMORY);
    written(script, &out);
}

void script_add_all(struct script *script, const struct script *others)
{
    struct call out = writer(script);
    put_bytes(&out, others->buffer.data, others->length);
    written(script, &out);
    script->failed |= others->failed;
}

struct requests script_requests(struct script *script)
{
    return (struct requests){.in = {.message = &script->buffer, .end = script->length}, .batch = true};
}

void script_free(struct script *script)
{
    buffer_free(&script->buffer, script->length);
    *script = (struct script){0};
}
