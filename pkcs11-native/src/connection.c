// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "connection.h"

#include <unistd.h>

#include "bell.h"
#include "functions.h"
#include "stream.h"

/* Shared memory would cost a short program more than it saves. */
#define CALLS_BEFORE_MEMORY 64
/* Longer than a P-256 signature, and than waking the daemon. */
#define POLL_NANOS ((uint64_t) 80000)

bool connection_open(struct connection *connection, int fd)
{
    return descriptor_adopt(&connection->socket, fd);
}

bool connection_is_alive(const struct connection *connection)
{
    /* The daemon answered microseconds ago, or died then. In that case it will not take the request, which can be sent again. */
    if (connection->shared && !mailbox_is_asleep(connection->mailbox, MAIL_REQUEST)) {
        return true;
    }
    /* An idle connection only becomes readable when the daemon closes it. */
    return descriptor_is_ours(&connection->socket) && stream_is_quiet(connection->socket.fd);
}

static enum frame_option option_for(struct connection *connection, const struct message *message)
{
    if (protocol_call(message->data) == CALL_C_Initialize) {
        return OPTION_BELL;
    }
    if (connection->mailbox != NULL) {
        return OPTION_SWITCH;
    }
    return ++connection->calls == CALLS_BEFORE_MEMORY ? OPTION_MEMORY : OPTION_NONE;
}

static CK_RV call_by_socket(struct connection *connection, struct message *message, size_t request, size_t *response, bool *sent)
{
    int fd = connection->socket.fd;
    enum frame_option option = option_for(connection, message);
    *sent = protocol_send(fd, option, message->data, request);
    if (!*sent) {
        return CKR_DEVICE_REMOVED;
    }
    int passed = -1;
    protocol_await(fd, &connection->spin);
    CK_RV rv = protocol_receive(fd, message, response, option == OPTION_BELL || option == OPTION_MEMORY ? &passed : NULL);
    if (option == OPTION_BELL) {
        bell_open(passed);
    } else if (passed >= 0) {
        connection->mailbox = mailbox_map(passed);
    }
    if (passed >= 0) {
        close(passed);
    }
    connection->shared = option == OPTION_SWITCH;
    return rv;
}

static bool post(struct connection *connection, struct message *message, size_t request)
{
    bool asleep = mailbox_post(connection->mailbox, MAIL_REQUEST, message->data, request);
    bool fits = request <= MAILBOX_CAPACITY;
    if (fits && !asleep) {
        return true;
    }
    int fd = connection->socket.fd;
    return descriptor_is_ours(&connection->socket) && (!asleep || protocol_wake(fd)) && (fits || protocol_send(fd, OPTION_NONE, message->data, request));
}

static bool await_answer(struct connection *connection)
{
    bool spins = spin_is_due(&connection->spin);
    bool came = mailbox_await(connection->mailbox, MAIL_ANSWER, spins ? POLL_NANOS : 0);
    if (spins) {
        spin_ended(&connection->spin, came);
    }
    return came || (descriptor_is_ours(&connection->socket) && protocol_sleep(connection->socket.fd));
}

static CK_RV call_by_memory(struct connection *connection, struct message *message, size_t request, size_t *response, bool *sent)
{
    struct mailbox *box = connection->mailbox;
    *sent = post(connection, message, request);
    if (!*sent) {
        return CKR_DEVICE_REMOVED;
    }
    if (!await_answer(connection)) {
        /* Only a daemon that has closed the socket is sure not to take the request later. */
        *sent = !mailbox_has(box, MAIL_REQUEST) || !descriptor_is_ours(&connection->socket);
        return CKR_DEVICE_REMOVED;
    }
    size_t length = mailbox_length(box);
    if (length > MAILBOX_CAPACITY) {
        mailbox_take(box, MAIL_ANSWER, message->data, 0);
        return descriptor_is_ours(&connection->socket) ? protocol_receive(connection->socket.fd, message, response, NULL) : CKR_DEVICE_REMOVED;
    }
    CK_RV rv = message_reserve(message, length, request);
    if (rv == CKR_OK) {
        mailbox_take(box, MAIL_ANSWER, message->data, length);
        *response = length;
    }
    return rv;
}

CK_RV connection_call(struct connection *connection, struct message *message, size_t request, size_t *response, bool *sent)
{
    if (!connection->shared) {
        return call_by_socket(connection, message, request, response, sent);
    }
    CK_RV rv = call_by_memory(connection, message, request, response, sent);
    while (rv == CKR_OK && protocol_take_notice(message->data, *response)) {
        /* The notice has overwritten the request, so that counts as sent whatever happens now. */
        rv = call_by_memory(connection, message, CONFIRMATION_SIZE, response, &(bool){false});
    }
    return rv;
}

void connection_forked(struct connection *connection)
{
    connection->mailbox = NULL;
}

void connection_close(struct connection *connection)
{
    descriptor_close(&connection->socket);
    if (connection->mailbox != NULL) {
        mailbox_wipe(connection->mailbox);
        mailbox_unmap(connection->mailbox);
    }
    *connection = (struct connection){0};
}
