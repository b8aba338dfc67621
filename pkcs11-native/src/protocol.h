// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_PROTOCOL_H
#define FERROHSM_PROTOCOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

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

/* What a frame's options can ask of the daemon. Daemons that do not know them ignore them. */
enum frame_option {
    OPTION_NONE,
    OPTION_BELL,    /* the descriptor of the store's bell */
    OPTION_MEMORY,  /* the descriptor of shared memory */
    OPTION_SWITCH   /* to use that memory after this answer */
};

/* Sends a message; false unless all of it was sent. */
bool protocol_send(int fd, enum frame_option option, unsigned char *data, size_t length);

/* Sends the byte that wakes a receiver of shared memory, and waits for one. Both are false if the connection has ended. */
bool protocol_wake(int fd);
bool protocol_sleep(int fd);

/*
 * Waking a thread takes longer than most calls, so a connection spins briefly before it blocks. When spinning does not help,
 * it backs off exponentially. Initially all zero.
 */
struct spin_state {
    unsigned pause;
    unsigned left;
};

/* Whether to spin this time. If so, report with spin_ended whether it helped. */
bool spin_is_due(struct spin_state *spin);
void spin_ended(struct spin_state *spin, bool helped);

/* Waits for the answer. It spins for up to a few tens of microseconds first, unless it is backing off. */
void protocol_await(int fd, struct spin_state *spin);

/*
 * Receives an answer into the message, and prints the notices before it. CKR_DEVICE_REMOVED if the daemon goes before it has answered.
 * Unless `descriptor` is NULL, it gets the descriptor that came with the frame, or -1, whatever the result.
 */
CK_RV protocol_receive(int fd, struct message *message, size_t *response, int *descriptor);

#define CONFIRMATION_SIZE ((size_t) 8)

/* If the answer is a notice, prints it, replaces it with the request that confirms it, and returns true. */
bool protocol_take_notice(unsigned char *answer, size_t length);

/* Returns a message's CALL_* id. */
uint32_t protocol_call(const unsigned char *message);

#endif
