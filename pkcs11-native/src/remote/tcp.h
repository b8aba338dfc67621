// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_TCP_H
#define FERROHSM_TCP_H

#include <stdbool.h>
#include <stdint.h>

#include "os/sockets.h"

/* TCP sockets that do not block. Times are those of bell_time. */

#define SECOND ((uint64_t) 1000000000)
#define NEVER UINT64_MAX

/* Unused bytes are zero, so that two can be compared. */
union address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

/* Begins to connect. Returns -1 and sets errno if that fails at once; the first write reports later failures. */
int tcp_connect(const union address *address);

/* Waits for POLLIN or POLLOUT; false if `until` comes first. */
bool tcp_await(int fd, short event, uint64_t until);

#endif
