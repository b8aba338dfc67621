// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* stream.h on a pipe */
#include "stream.h"
#include "win32.h"

bool stream_send(int fd, struct iovec *parts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        DWORD sent;
        if (parts[i].iov_len > 0 && !(WriteFile(HANDLE_OF(fd), parts[i].iov_base, (DWORD) parts[i].iov_len, &sent, NULL) && sent == parts[i].iov_len)) {
            return false;
        }
    }
    return true;
}

/* Fills the first part only. A write of no bytes arrives as a read of none. */
size_t stream_receive(int fd, struct iovec *parts, size_t count, int *descriptor)
{
    (void) count;
    (void) descriptor;
    DWORD got = 0;
    while (got == 0 && ReadFile(HANDLE_OF(fd), parts->iov_base, (DWORD) parts->iov_len, &got, NULL)) {
    }
    return got;
}

/* A synchronous pipe has no wait with a limit. Only the start of a connection needs one. */
bool stream_await(int fd, int milliseconds)
{
    const uint64_t start = os_time();
    while (stream_is_quiet(fd)) {
        if (milliseconds >= 0 && (os_time() - start) / 1000000 >= (uint64_t) milliseconds) {
            return false;
        }
        Sleep(1);
    }
    return true;
}

bool stream_is_quiet(int fd)
{
    DWORD waiting;
    return PeekNamedPipe(HANDLE_OF(fd), NULL, 0, NULL, &waiting, NULL) && waiting == 0;
}

void stream_close(int fd)
{
    CloseHandle(HANDLE_OF(fd));
}
