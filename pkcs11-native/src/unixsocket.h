// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_UNIXSOCKET_H
#define FERROHSM_UNIXSOCKET_H

#include <stdbool.h>
#include <sys/types.h>

/* Never uses descriptors 0 to 2, which the host may close and reopen. */

/* Connects to a socket in the file system: 0 and a descriptor, or an errno. */
int unix_connect(const char *path, int *fd);

/* Listens at a path that must not exist. Returns a descriptor or -1. */
int unix_listen(const char *path);

/* Whether the other end belongs to this user. */
bool unix_peer_is(int fd, uid_t user);

#endif
