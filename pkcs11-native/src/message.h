// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_MESSAGE_H
#define FERROHSM_MESSAGE_H

#include <stddef.h>

#include "ck.h"
#include "os.h"

/* No message is longer: Java counts its buffers in ints. */
#define MESSAGE_MAX ((size_t) 0x7fffff00)
/* What a thread's message begins with. */
#define MESSAGE_FIRST_CAPACITY ((size_t) 64 << 10)

/* A buffer: the request goes out of it and the answer comes into it. */
struct message {
    unsigned char *data;
    size_t capacity;
    /* A transport's reference to `data`, or NULL; and how it lets go before that memory is freed. */
    void *peer;
    void (*release_peer)(struct message *message);
};

/* Makes room for `size` bytes and keeps the first `keep`: CKR_OK or CKR_HOST_MEMORY. */
CK_RV message_reserve(struct message *message, size_t size, size_t keep);

/* Overwrites the first `used` bytes and gives back what an unusually large message took. */
void message_wipe(struct message *message, size_t used);

void message_free(struct message *message);

#endif
