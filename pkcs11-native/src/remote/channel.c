// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "channel.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fingerprint.h"
#include "functions.h"
#include "names.h"
#include "protocol.h"
#include "requests.h"
#include "stack.h"
#include "tlslibrary.h"
#include "waiting.h"

#define VERSION 1
#define HEADER ((size_t) 12)
#define OPTIONS_MAX ((size_t) 64 << 20)
#define SILENCE (3 * SECOND)
/* So much of a request shares a TLS record, and so a packet, with its header. */
#define FIRST_RECORD ((size_t) 1400)
/* A handshake needs more than a coroutine may have. */
#define HANDSHAKE_STACK ((size_t) 64 << 10)

void destination_clear(struct destination *destination)
{
    free(destination->ca);
    explicit_bzero(destination, sizeof *destination);
}

uint64_t credential_fingerprint(const char *credential)
{
    struct fingerprint fingerprint;
    fingerprint_begin(&fingerprint);
    fingerprint_add_text(&fingerprint, credential);
    return fingerprint.value;
}

bool channel_fail(struct channel *channel, const char *reason)
{
    snprintf(channel->reason, sizeof channel->reason, "%s", reason);
    channel->broken = true;
    return false;
}

static bool give_up(struct channel *channel)
{
    channel->silent = true;
    channel->overdue = bell_time() >= channel->limit;
    return channel_fail(channel, channel->overdue ? "it has not answered in time" : "it has been silent for 3 s");
}

/* Takes the result of reading or writing, and waits if that is what it asks for. */
static bool advance(struct channel *channel, ssize_t result, size_t *done)
{
    if (result >= 0) {
        *done += (size_t) result;
        channel->heard = bell_time();
        return true;
    }
    if (result != TLS_WANTS_INPUT && result != TLS_WANTS_OUTPUT) {
        channel->untrusted = result == TLS_UNTRUSTED;
        channel->broken = true;
        return false;
    }
    if (!tcp_await(channel->socket.fd, result == TLS_WANTS_INPUT ? POLLIN : POLLOUT, earlier(channel->heard + SILENCE, channel->limit))) {
        return give_up(channel);
    }
    /* On a slow link a whole record can take long. A handshake gets no more time, so that a stranger cannot drag it out. */
    channel->heard = channel->number > 1 ? bell_time() : channel->heard;
    return true;
}

static bool write_all(struct channel *channel, const unsigned char *bytes, size_t length)
{
    size_t done = 0;
    while (done < length && advance(channel, tls_library.write(channel->tls, bytes + done, length - done, channel->reason), &done)) {
    }
    return done == length;
}

static bool read_all(struct channel *channel, unsigned char *bytes, size_t length)
{
    size_t done = 0;
    while (done < length && advance(channel, tls_library.read(channel->tls, bytes + done, length - done, channel->reason), &done)) {
    }
    return done == length;
}

static bool send_frame(struct channel *channel, unsigned flags, const unsigned char *request, size_t length)
{
    unsigned char record[HEADER + 1 + FIRST_RECORD];
    struct call out = {.message = &(struct message){.data = record, .capacity = sizeof record}};
    size_t first = length < FIRST_RECORD ? length : FIRST_RECORD;
    channel->number = channel->number == UINT32_MAX ? 2 : channel->number + 1;
    channel->heard = bell_time();
    put_u32(&out, channel->number);
    put_u32(&out, flags != 0);
    put_u32(&out, (uint32_t) length);
    if (flags != 0) {
        put_byte(&out, (CK_BYTE) flags);
    }
    put_bytes(&out, request, first);
    bool sent = write_all(channel, record, out.at) && write_all(channel, request + first, length - first);
    explicit_bzero(record, out.at);
    return sent;
}

/* The lengths are not trusted: the buffer grows only as bytes arrive. */
static bool receive_frame(struct channel *channel, uint32_t *number, struct answer *answer)
{
    unsigned char header[HEADER];
    struct call in = {.message = &(struct message){.data = header, .capacity = HEADER}, .end = HEADER};
    answer_free(answer);
    if (!read_all(channel, header, HEADER)) {
        return false;
    }
    *number = get_u32(&in);
    size_t options = get_u32(&in);
    size_t length = options + get_u32(&in);
    if (options > OPTIONS_MAX || length > MESSAGE_MAX || (*number != 0 && *number != channel->number)) {
        return channel_fail(channel, "it does not speak FerroHSM's protocol: check that the port is that of serve.listen-remote");
    }
    do {
        size_t got = answer->end;
        if (buffer_prepare(&answer->buffer) != CKR_OK || message_reserve(&answer->buffer, got + 1, got) != CKR_OK) {
            return channel_fail(channel, "there is no memory for its answer");
        }
        answer->end = length < answer->buffer.capacity ? length : answer->buffer.capacity;
        if (!read_all(channel, answer->buffer.data + got, answer->end - got)) {
            return false;
        }
    } while (answer->end < length);
    answer->options = options;
    return true;
}

enum delivery channel_call(struct channel *channel, unsigned flags, const unsigned char *request, size_t length, struct answer *answer)
{
    if (channel->broken || !send_frame(channel, flags, request, length)) {
        return NOT_SENT;
    }
    uint32_t number;
    while (receive_frame(channel, &number, answer)) {
        bool goodbye = number == 0 && answer->options > 0 && (answer->buffer.data[0] & ANSWER_NOT_RUN) != 0;
        if (goodbye) {
            channel_fail(channel, "it is stopping");
        }
        unsigned char *message = answer->buffer.data + answer->options;
        if (number != 0 && protocol_take_notice(message, answer->end - answer->options)) {
            if (!send_frame(channel, flags, message, CONFIRMATION_SIZE)) {
                break;
            }
        } else if (number != 0 || goodbye) {
            return answer_decode(answer, (uint32_t) protocol_call(request)) || channel_fail(channel, "its answer is malformed") ? ANSWERED : UNANSWERED;
        }
        if (bell_time() >= channel->limit) {
            give_up(channel);
            break;
        }
    }
    return UNANSWERED;
}

bool channel_is_open(struct channel *channel)
{
    static const unsigned char BEAT[HEADER];
    unsigned char header[HEADER];
    ssize_t got = TLS_BROKEN;
    /* The relay beats on an idle connection too. Anything else is a goodbye. */
    if (descriptor_is_ours(&channel->socket)) {
        do {
            got = tls_library.read(channel->tls, header, HEADER, channel->reason);
        } while (got == HEADER && memcmp(header, BEAT, HEADER) == 0);
    }
    return got == TLS_WANTS_INPUT || channel_fail(channel, "it closed the connection");
}

void channel_refused(struct channel *channel, struct answer *answer)
{
    int length;
    const char *reason = answer_reason(answer, &length);
    channel_fail(channel, (answer->flags & ANSWER_NOT_RUN) != 0 ? "it is stopping" : name_of_result(answer->rv));
    if (length > 0) {
        snprintf(channel->reason, sizeof channel->reason, "%.*s", length, reason);
    }
}

struct attaching {
    struct channel *channel;
    const struct destination *destination;
    bool join;
    enum attachment result;
};

static void note_node(struct channel *channel, const unsigned char *name, size_t length)
{
    if (name != NULL) {
        snprintf(channel->node, sizeof channel->node, "%.*s", (int) earlier(length, NODE_NAME_SIZE), name);
    }
}

static void read_entries(struct channel *channel, struct answer *answer)
{
    struct call entry = {0};
    channel->resumed = (answer->flags & ANSWER_RESUMED) != 0;
    if (answer_next(answer, ENTRY_NODE, &(size_t){0}, &entry)) {
        size_t length = entry.end - entry.at;
        note_node(channel, get_bytes(&entry, length), length);
    }
}

static bool read_welcome(struct channel *channel, struct call in)
{
    CK_ULONG version = 0;
    size_t length;
    in.id = CALL_C_Attach;
    call_read_head(&in, RESPONSE_C_Attach);
    get_ulong(&in, &version);
    /* The client's name, and the node's. */
    get_length_and_bytes(&in, &length);
    const unsigned char *node = get_length_and_bytes(&in, &length);
    note_node(channel, node, length);
    get_ulong(&in, &channel->credential_ends);
    return (in.rv == CKR_OK && version == VERSION) || channel_fail(channel, "it speaks another version of the protocol: upgrade the older side");
}

static enum attachment introduce(struct channel *channel, const struct destination *to, bool join)
{
    unsigned char request[CREDENTIAL_SIZE + INTRODUCTION_SIZE + 192];
    char resume[sizeof "resume=18446744073709551615\n"] = "";
    struct call out = {.id = CALL_C_Attach, .message = &(struct message){.data = request, .capacity = sizeof request}};
    struct answer answer = {0};
    call_write_head(&out, REQUEST_C_Attach);
    put_ulong(&out, VERSION);
    put_byte_array(&out, to->credential, strlen(to->credential));
    if (to->resumes != 0) {
        snprintf(resume, sizeof resume, "resume=%lu\n", (unsigned long) to->resumes);
    }
    put_byte(&out, 1);
    put_u32(&out, (uint32_t) (strlen(to->introduction) + strlen(resume)));
    put_bytes(&out, to->introduction, strlen(to->introduction));
    put_bytes(&out, resume, strlen(resume));
    put_ulong(&out, to->move);
    put_u64(&out, to->count);
    put_byte(&out, join);
    enum attachment result = ATTACHED;
    enum delivery delivery = channel_call(channel, 0, request, out.at, &answer);
    if (delivery == ANSWERED) {
        read_entries(channel, &answer);
    }
    if (delivery != ANSWERED) {
        result = channel->untrusted ? NODE_UNTRUSTED : NODE_NOT_READY;
    } else if (answer.rv != CKR_OK) {
        result = answer.rv == CKR_PIN_INCORRECT ? CREDENTIAL_REFUSED : answer.rv == CKR_ARGUMENTS_BAD ? SETTING_REFUSED : NODE_NOT_READY;
        channel_refused(channel, &answer);
    } else if (!answer_next(&answer, ENTRY_KEPT, &(size_t){0}, &(struct call){0})) {
        result = NODE_NOT_READY;
        channel_fail(channel, "it has a preview of FerroHSM, and this client has release 2: upgrade the node");
    } else if (!read_welcome(channel, answer.last)) {
        result = NODE_NOT_READY;
    }
    explicit_bzero(request, sizeof request);
    answer_free(&answer);
    return result;
}

static void attach(void *argument)
{
    struct attaching *attaching = argument;
    struct channel *channel = attaching->channel;
    const struct destination *to = attaching->destination;
    int fd = tcp_connect(&to->address);
    if (fd < 0 || !descriptor_adopt(&channel->socket, fd)) {
        channel_fail(channel, os_socket_error(errno));
    } else if ((channel->tls = tls_library.open(fd, to->ca, to->name, channel->reason)) == NULL) {
        attaching->result = NODE_UNTRUSTED;
    } else {
        attaching->result = introduce(channel, to, attaching->join);
    }
}

enum attachment channel_attach(struct channel *channel, const struct destination *destination, bool join)
{
    struct attaching attaching = {channel, destination, join, NODE_NOT_READY};
    channel_close(channel);
    *channel = (struct channel){.limit = channel->limit, .credential = credential_fingerprint(destination->credential)};
    if (destination->ca == NULL || !stack_run(attach, &attaching, HANDSHAKE_STACK)) {
        channel_fail(channel, "there is no memory for a connection");
    }
    channel->broken |= attaching.result != ATTACHED;
    return attaching.result;
}

bool channel_may_lead_elsewhere(const struct channel *channel, const struct destination *destination)
{
    bool is_own = destination->node[0] != '\0' && strcmp(channel->node, destination->node) == 0;
    return !channel->silent && !is_own && bell_time() < channel->limit;
}

bool channel_join(struct channel *channel, const struct destination *destination, unsigned tries)
{
    while (channel_attach(channel, destination, true) != ATTACHED) {
        if (--tries == 0 || !channel_may_lead_elsewhere(channel, destination)) {
            return false;
        }
    }
    return true;
}

enum attachment channel_probe(struct channel *channel, struct destination *destination, const char *settings, unsigned tries)
{
    enum attachment result = NODE_NOT_READY;
    if (!introduction_write(destination->introduction, settings)) {
        channel_fail(channel, "the kernel gives no random bytes");
        return result;
    }
    do {
        destination->move++;
        result = channel_attach(channel, destination, false);
    } while (result < SETTING_REFUSED && --tries > 0 && channel_may_lead_elsewhere(channel, destination));
    return result;
}

/* A fork may come at any moment, and its child closes the channel too. */
void channel_close(struct channel *channel)
{
    struct tls *tls = __atomic_exchange_n(&channel->tls, NULL, __ATOMIC_SEQ_CST);
    if (tls != NULL) {
        tls_library.close(tls);
    }
    descriptor_close(&channel->socket);
}
