// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OS_SOCKETS_H
#define FERROHSM_OS_SOCKETS_H

/* The part of os.h for sockets. It is apart because Windows' headers take many common names. */

#include "os.h"

#ifdef _WIN32
#define WIN32_LEAN_AND_MEAN
#include <winsock2.h>
#include <ws2tcpip.h>
/* A member of CK_C_INITIALIZE_ARGS. */
#undef CreateMutex
#else
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

/* A stream socket that is closed on exec and is none of the standard descriptors, or -1. */
int os_socket(int family, bool blocks);
#endif

#ifdef __APPLE__
#define TCP_KEEPIDLE TCP_KEEPALIVE
/* No daemon passes a descriptor there. */
#define MSG_CMSG_CLOEXEC 0
#endif

/* Call it before the first lookup of a name. */
void os_network_start(void);

/* As on Linux: they raise no signal, and errno is EAGAIN while the socket is connecting, and afterwards the reason why it could not. */
ssize_t os_send(int fd, const void *bytes, size_t length);
ssize_t os_receive(int fd, void *bytes, size_t room);

/* Ends both directions. */
void os_shutdown(int fd);

/* As strerror, for the errno of a socket. */
const char *os_socket_error(int error);

#endif
