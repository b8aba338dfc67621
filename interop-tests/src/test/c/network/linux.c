// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Replaces the system's functions, to watch the library's sockets and to move its clock. */
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "network.h"

atomic_long connects;
atomic_long sends;
atomic_long bytes_sent;
atomic_int last_socket;
atomic_long skipped_seconds;
atomic_bool clock_stopped;
atomic_int last_port;
atomic_int *family_port;
atomic_int readings_to_signal;

int clock_gettime(clockid_t clock, struct timespec *time)
{
    static atomic_long last;
    int result = (int) syscall(SYS_clock_gettime, clock, time);
    if (clock == CLOCK_BOOTTIME) {
        if (clock_stopped) {
            time->tv_sec = last + 1;
            time->tv_nsec = 0;
        } else {
            last = time->tv_sec;
        }
        time->tv_sec += skipped_seconds;
        if (readings_to_signal > 0 && --readings_to_signal == 0) {
            raise(SIGUSR1);
        }
    }
    return result;
}

int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t length)
{
    connects++;
    last_socket = fd;
    *family_port = last_port = ntohs(address.__sockaddr_in__->sin_port);
    return (int) syscall(SYS_connect, fd, address.__sockaddr__, length);
}

ssize_t send(int fd, const void *bytes, size_t length, int flags)
{
    sends++;
    bytes_sent += (long) length;
    return sendto(fd, bytes, length, flags, NULL, 0);
}

void watch(void *library)
{
    (void) library;
    family_port = mmap(NULL, sizeof *family_port, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

void await_hangup(void)
{
    CHECK(poll(&(struct pollfd){.fd = last_socket, .events = POLLRDHUP}, 1, -1) == 1);
}
