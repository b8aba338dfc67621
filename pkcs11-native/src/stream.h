// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_STREAM_H
#define FERROHSM_STREAM_H

#include "os.h"

/* The bytes to and from a daemon, over a Unix socket or a Windows pipe. It serves one thread at a time. */

/* Sends all of `parts`, modifying the array. */
bool stream_send(int fd, struct iovec *parts, size_t count);

/* Receives at least one byte; returns 0 if the stream has ended. Unless `descriptor` is NULL, it gets one that comes along, if it is -1. */
size_t stream_receive(int fd, struct iovec *parts, size_t count, int *descriptor);

/* Waits for input or the end; false if the time passes first. -1 is no limit. */
bool stream_await(int fd, int milliseconds);

/* Whether it is open, with nothing to read. */
bool stream_is_quiet(int fd);

void stream_close(int fd);

#endif
