// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* connection.h for macOS and Windows, which have neither shared memory nor a bell. */
#include "connection.h"
#include "stream.h"

bool connection_open(struct connection *connection, int fd)
{
    return descriptor_adopt(&connection->socket, fd);
}

bool connection_is_alive(const struct connection *connection)
{
    return descriptor_is_ours(&connection->socket) && stream_is_quiet(connection->socket.fd);
}

CK_RV connection_call(struct connection *connection, struct message *message, size_t request, size_t *response, bool *sent)
{
    *sent = protocol_send(connection->socket.fd, OPTION_NONE, message->data, request);
    return *sent ? protocol_receive(connection->socket.fd, message, response, NULL) : CKR_DEVICE_REMOVED;
}

void connection_forked(struct connection *connection)
{
    (void) connection;
}

void connection_close(struct connection *connection)
{
    if (descriptor_is_ours(&connection->socket)) {
        stream_close(connection->socket.fd);
    }
    *connection = (struct connection){0};
}
