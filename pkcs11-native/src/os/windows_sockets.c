// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* sockets.h, remote/tcp.h and descriptor.h. Here errno holds Winsock's own numbers, except for EAGAIN. */
#include <errno.h>
#include <stdio.h>

#include "descriptor.h"
#include "remote/tcp.h"
#include "win32.h"

#include <mstcpip.h>

#define MICROSECOND (SECOND / 1000000)
#define HOUR (3600 * SECOND)

static void start_winsock(void)
{
    WSADATA unused;
    WSAStartup(MAKEWORD(2, 2), &unused);
}

void os_network_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once(&once, start_winsock);
}

static ssize_t transferred(int fd, int count)
{
    if (count < 0) {
        int error = WSAGetLastError();
        int reason = 0;
        if (error == WSAENOTCONN) {
            getsockopt((SOCKET) fd, SOL_SOCKET, SO_ERROR, (char *) &reason, &(int){sizeof reason});
        }
        errno = reason != 0 ? reason : error == WSAENOTCONN || error == WSAEWOULDBLOCK ? EAGAIN : error;
    }
    return count;
}

ssize_t os_send(int fd, const void *bytes, size_t length)
{
    return transferred(fd, send((SOCKET) fd, bytes, (int) length, 0));
}

ssize_t os_receive(int fd, void *bytes, size_t room)
{
    return transferred(fd, recv((SOCKET) fd, bytes, (int) room, 0));
}

void os_shutdown(int fd)
{
    shutdown((SOCKET) fd, SD_BOTH);
}

/* In English, because the text of another language would not be UTF-8. */
const char *os_socket_error(int error)
{
    static _Thread_local char text[200];
    DWORD length = FormatMessageA(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS | FORMAT_MESSAGE_MAX_WIDTH_MASK, NULL, (DWORD) error,
        MAKELANGID(LANG_ENGLISH, SUBLANG_ENGLISH_US), text, sizeof text, NULL);
    while (length > 0 && (text[length - 1] == ' ' || text[length - 1] == '.')) {
        text[--length] = '\0';
    }
    if (length == 0) {
        snprintf(text, sizeof text, "Windows Sockets error %d", error);
    }
    return text;
}

int tcp_connect(const union address *address)
{
    struct tcp_keepalive probes = {.onoff = 1, .keepalivetime = 30000, .keepaliveinterval = 3000};
    u_long yes = 1;
    DWORD unused;
    SOCKET made = WSASocketW(address->any.sa_family, SOCK_STREAM, 0, NULL, 0, WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
    if (made == INVALID_SOCKET) {
        errno = WSAGetLastError();
        return -1;
    }
    setsockopt(made, IPPROTO_TCP, TCP_NODELAY, (const char *) &yes, sizeof yes);
    WSAIoctl(made, SIO_KEEPALIVE_VALS, &probes, sizeof probes, NULL, 0, &unused, NULL, NULL);
    int length = address->any.sa_family == AF_INET ? sizeof address->v4 : sizeof address->v6;
    if (ioctlsocket(made, (long) FIONBIO, &yes) != 0 || (connect(made, &address->any, length) != 0 && WSAGetLastError() != WSAEWOULDBLOCK)) {
        int error = WSAGetLastError();
        closesocket(made);
        errno = error;
        return -1;
    }
    return (int) made;
}

/* Before Windows 10 2004, WSAPoll does not report a connection that has failed. */
bool tcp_await(int fd, short event, uint64_t until)
{
    fd_set wanted = {1, {(SOCKET) fd}};
    fd_set failed = wanted;
    uint64_t now = os_time();
    uint64_t left = now >= until ? 0 : until - now < HOUR ? until - now : HOUR;
    struct timeval limit = {(long) (left / SECOND), (long) (left % SECOND / MICROSECOND)};
    return select(0, event == POLLIN ? &wanted : NULL, event == POLLIN ? NULL : &wanted, event == POLLIN ? NULL : &failed, &limit) > 0;
}

/* Windows has no way to close all handles, so no host closes ours. */
bool descriptor_adopt(struct descriptor *descriptor, int fd)
{
    *descriptor = (struct descriptor){.fd = fd};
    return true;
}

bool descriptor_is_ours(const struct descriptor *descriptor)
{
    return descriptor->fd > 0;
}

/* Only sockets come here: no file is kept, and a pipe is closed as a stream. */
void descriptor_close(struct descriptor *descriptor)
{
    if (descriptor_is_ours(descriptor)) {
        closesocket((SOCKET) descriptor->fd);
    }
    *descriptor = (struct descriptor){0};
}
