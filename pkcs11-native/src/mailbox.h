// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_MAILBOX_H
#define FERROHSM_MAILBOX_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/*
 * Shared memory that carries one connection's requests and answers (docs/spec/wire.md, "Shared memory"). The library and the daemon both use this
 * code, and neither trusts what the other has written.
 */

#define MAILBOX_SIZE ((size_t) 64 << 10)
#define MAILBOX_CAPACITY (MAILBOX_SIZE - 16)

enum mail { MAIL_REQUEST, MAIL_ANSWER };

struct mailbox;

/* Makes the memory; returns its descriptor, or -1. */
int mailbox_create(void);

/* Maps it; NULL if that fails, or if the other side could shrink it. The descriptor stays the caller's. */
struct mailbox *mailbox_map(int fd);

void mailbox_wipe(struct mailbox *box);

/* Frees the pages, which the other side could otherwise keep at this process's expense. Whoever still has them mapped reads zeros. */
void mailbox_free(struct mailbox *box);

void mailbox_unmap(struct mailbox *box);

/*
 * Posts a message, or only its length if it exceeds the capacity. Returns true if the receiver is asleep, and must be sent one byte over the
 * socket.
 */
bool mailbox_post(struct mailbox *box, enum mail mail, const unsigned char *data, size_t length);

/*
 * Polls for up to `nanos`, and returns true if a message is there. Otherwise the caller now counts as asleep, and must read one byte from the
 * socket before it goes on.
 */
bool mailbox_await(struct mailbox *box, enum mail mail, uint64_t nanos);

/* Whether a message has been posted and not taken. */
bool mailbox_has(const struct mailbox *box, enum mail mail);

/* Whether the receiver of such messages is asleep. */
bool mailbox_is_asleep(const struct mailbox *box, enum mail mail);

/* The posted length. Read it once: the other side can change it. */
size_t mailbox_length(const struct mailbox *box);

/* Copies `length` bytes out, at most the capacity, and wipes them. */
void mailbox_take(struct mailbox *box, enum mail mail, unsigned char *into, size_t length);

#endif
