// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "protocol.h"

#include <errno.h>
#include <string.h>

#include "debug.h"
#include "functions.h"
#include "stream.h"

#define VERSION 2
#define HEADER ((size_t) 12)
#define CODE 1
#define LONGEST_OPTION 16
#define LONGEST_NOTICE 4096
#define LOOKS 100
#define LONGEST_PAUSE 63

static void put32(unsigned char *bytes, size_t value)
{
    for (int i = 0; i < 4; i++) {
        bytes[i] = (unsigned char) (value >> (24 - 8 * i));
    }
}

static size_t get32(const unsigned char *bytes)
{
    return (size_t) bytes[0] << 24 | (size_t) bytes[1] << 16 | (size_t) bytes[2] << 8 | bytes[3];
}

uint32_t protocol_call(const unsigned char *message)
{
    return (uint32_t) get32(message);
}

bool protocol_offer(int fd)
{
    unsigned char version = VERSION;
    struct iovec out = {&version, 1};
    return stream_send(fd, &out, 1);
}

enum greeting protocol_greeted(int fd, int seconds)
{
    unsigned char version;
    if (!stream_await(fd, seconds * 1000)) {
        return GREETING_LATE;
    }
    errno = 0;
    size_t got = stream_receive(fd, &(struct iovec){&version, 1}, 1, NULL);
    if (got == 1 && version != VERSION) {
        debug("the daemon uses protocol version %d and this library uses %d: install the same release for both", version, VERSION);
    }
    return got == 0 && (errno == 0 || errno == EINTR) ? GREETING_REFUSED : got == 1 && version == VERSION ? GREETING_OK : GREETING_NONE;
}

bool protocol_send(int fd, enum frame_option option, unsigned char *data, size_t length)
{
    static const char *const OPTIONS[] = {
        [OPTION_NONE] = "", [OPTION_BELL] = "ferrohsm:bell", [OPTION_MEMORY] = "ferrohsm:memory", [OPTION_SWITCH] = "ferrohsm:switch"};
    unsigned char header[HEADER + LONGEST_OPTION];
    size_t options = strlen(OPTIONS[option]);
    put32(header, CODE);
    put32(header + 4, options);
    put32(header + 8, length);
    memcpy(header + HEADER, OPTIONS[option], options);
    struct iovec parts[] = {{header, HEADER + options}, {data, length}};
    return stream_send(fd, parts, 2);
}

bool protocol_wake(int fd)
{
    unsigned char byte = 0;
    struct iovec out = {&byte, 1};
    return stream_send(fd, &out, 1);
}

bool protocol_sleep(int fd)
{
    unsigned char byte;
    struct iovec in = {&byte, 1};
    stream_await(fd, -1);
    return stream_receive(fd, &in, 1, NULL) == 1;
}

bool spin_is_due(struct spin_state *spin)
{
    if (spin->left > 0) {
        spin->left--;
        return false;
    }
    return true;
}

void spin_ended(struct spin_state *spin, bool helped)
{
    spin->pause = helped ? 0 : spin->pause < LONGEST_PAUSE ? 2 * spin->pause + 1 : spin->pause;
    spin->left = spin->pause;
}

static bool comes_at_once(int fd, struct spin_state *spin)
{
    if (!spin_is_due(spin)) {
        return false;
    }
    bool came = false;
    for (int look = 0; look < LOOKS && !came; look++) {
        came = !stream_is_quiet(fd);
    }
    spin_ended(spin, came);
    return came;
}

/* Linux also wakes a thread in recv() when the daemon reads the request, and one in poll() only for the answer. */
void protocol_await(int fd, struct spin_state *spin)
{
    if (!comes_at_once(fd, spin)) {
        stream_await(fd, -1);
    }
}

bool protocol_take_notice(unsigned char *answer, size_t length)
{
    /* The text follows the id, the signature and its own length. */
    const size_t text = 8 + strlen(RESPONSE_C_Notice) + 4;
    if (length < text || length > LONGEST_NOTICE || protocol_call(answer) != CALL_C_Notice) {
        return false;
    }
    warn_user("%.*s", (int) (length - text), answer + text);
    memset(answer + 4, 0, length - 4);
    return true;
}

static CK_RV receive_frame(int fd, struct message *message, size_t *response, int *descriptor)
{
    unsigned char header[HEADER];
    size_t got = 0;
    while (got < HEADER) {
        struct iovec parts[] = {{header + got, HEADER - got}, {message->data, message->capacity}};
        size_t more = stream_receive(fd, parts, 2, descriptor);
        if (more == 0) {
            return CKR_DEVICE_REMOVED;
        }
        got += more;
    }
    got -= HEADER;
    size_t length = get32(header + 8);
    if (get32(header) != CODE || get32(header + 4) != 0 || got > length || length > MESSAGE_MAX) {
        return CKR_DEVICE_ERROR;
    }
    /* The length is not trusted: the buffer grows only as bytes arrive. */
    while (got < length) {
        CK_RV rv = message_reserve(message, got + 1, got);
        if (rv != CKR_OK) {
            return rv;
        }
        size_t end = length < message->capacity ? length : message->capacity;
        struct iovec part = {message->data + got, end - got};
        size_t more = stream_receive(fd, &part, 1, NULL);
        if (more == 0) {
            return CKR_DEVICE_REMOVED;
        }
        got += more;
    }
    *response = length;
    return CKR_OK;
}

CK_RV protocol_receive(int fd, struct message *message, size_t *response, int *descriptor)
{
    if (descriptor != NULL) {
        *descriptor = -1;
    }
    CK_RV rv = receive_frame(fd, message, response, descriptor);
    while (rv == CKR_OK && protocol_take_notice(message->data, *response)) {
        bool confirmed = protocol_send(fd, OPTION_NONE, message->data, CONFIRMATION_SIZE);
        rv = confirmed && stream_await(fd, -1) ? receive_frame(fd, message, response, descriptor) : CKR_DEVICE_REMOVED;
    }
    return rv;
}
