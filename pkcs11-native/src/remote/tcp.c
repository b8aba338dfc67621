// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "tcp.h"

#include <errno.h>

#include "bell.h"

#define MILLISECOND (SECOND / 1000)

static const struct {
    int level;
    int name;
    int value;
} OPTIONS[] = {
    {IPPROTO_TCP, TCP_NODELAY, 1},
    {SOL_SOCKET, SO_KEEPALIVE, 1},
    {IPPROTO_TCP, TCP_KEEPIDLE, 30},
    {IPPROTO_TCP, TCP_KEEPINTVL, 10},
    {IPPROTO_TCP, TCP_KEEPCNT, 3},
    /* Otherwise megabytes of a long request could still be on their way when the wait for its answer begins. */
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, 64 << 10},
};

int tcp_connect(const union address *address)
{
    int fd = os_socket(address->any.sa_family, false);
    if (fd < 0) {
        return -1;
    }
    /* Some sandboxes lack an option, and the connection works without any. */
    for (size_t i = 0; i < sizeof OPTIONS / sizeof *OPTIONS; i++) {
        setsockopt(fd, OPTIONS[i].level, OPTIONS[i].name, &OPTIONS[i].value, sizeof OPTIONS[i].value);
    }
    socklen_t length = address->any.sa_family == AF_INET ? sizeof address->v4 : sizeof address->v6;
    if (connect(fd, &address->any, length) != 0 && errno != EINPROGRESS) {
        int error = errno;
        close(fd);
        errno = error;
        return -1;
    }
    return fd;
}

bool tcp_await(int fd, short event, uint64_t until)
{
    struct pollfd wanted = {.fd = fd, .events = event};
    int ready;
    do {
        uint64_t now = bell_time();
        ready = poll(&wanted, 1, now >= until ? 0 : (int) ((until - now) / MILLISECOND + 1));
    } while (ready < 0 && errno == EINTR);
    return ready > 0;
}
