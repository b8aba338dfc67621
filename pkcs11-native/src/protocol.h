// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_PROTOCOL_H
#define FERROHSM_PROTOCOL_H

#include <stdbool.h>
#include <stddef.h>

#include "message.h"

/* The daemon's protocol (docs/spec/wire.md, "Daemon"): one version byte each way, then framed messages. */

/* How a daemon answers the offer of a version. */
enum greeting {
    GREETING_OK,
    GREETING_LATE,     /* not yet */
    GREETING_REFUSED,  /* it does not serve this user */
    GREETING_NONE      /* it ended, or speaks another version */
};

/* Sends our protocol version; false if the connection is closed. */
bool protocol_offer(int fd);

/* Waits up to `seconds` for the answer. */
enum greeting protocol_greeted(int fd, int seconds);

/* Sends a message; false unless all of it was sent. */
bool protocol_send(int fd, unsigned char *data, size_t length);

/*
 * Waking a thread takes longer than most calls, so a connection spins briefly before it blocks. When spinning does not help,
 * it backs off exponentially. Initially all zero.
 */
struct spin_state {
    unsigned pause;
    unsigned left;
};

/* Waits for the answer. It spins for up to a few tens of microseconds first, unless it is backing off. */
void protocol_await(int fd, struct spin_state *spin);

/* Receives a frame of at most `most` bytes into the message. CKR_DEVICE_REMOVED if the daemon goes before it has answered. */
CK_RV protocol_receive(int fd, struct message *message, size_t most, size_t *response);

/* Returns a message's CALL_* id. */
size_t protocol_call(const unsigned char *message);

#endif
