// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>

#include "sockets.h"

#define SECOND ((uint64_t) 1000000000)

/* Threads keep destructors in the library, so dlclose must leave it where it is. */
__attribute__((constructor)) static void stay_loaded(void)
{
    Dl_info self;
    if (dladdr((const void *) stay_loaded, &self) != 0) {
        dlopen(self.dli_fname, RTLD_NOW | RTLD_LOCAL | RTLD_NOLOAD | RTLD_NODELETE);
    }
}

ssize_t getrandom(void *bytes, size_t length, unsigned flags)
{
    (void) flags;
    arc4random_buf(bytes, length);
    return (ssize_t) length;
}

/* Unlike Linux's, this clock goes on during sleep. */
uint64_t os_time(void)
{
    return clock_gettime_nsec_np(CLOCK_MONOTONIC);
}

void os_condition_init(pthread_cond_t *condition)
{
    pthread_cond_init(condition, NULL);
}

void os_condition_wait(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t nanos)
{
    pthread_cond_timedwait_relative_np(condition, lock, &(struct timespec){(time_t) (nanos / SECOND), (long) (nanos % SECOND)});
}

void os_stack(uintptr_t *lowest, uintptr_t *highest)
{
    *highest = (uintptr_t) pthread_get_stackaddr_np(pthread_self());
    *lowest = *highest - pthread_get_stacksize_np(pthread_self());
}

bool os_is_set_id(void)
{
    return issetugid() != 0;
}

const char *os_program_name(void)
{
    const char *name = getprogname();
    return name == NULL ? "" : name;
}

ssize_t os_read_at(int fd, void *bytes, size_t length, uint64_t offset)
{
    return pread(fd, bytes, length, (off_t) offset);
}

int os_duplicate(int fd, int onto)
{
    if (onto < 0) {
        return fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
    }
    return dup2(fd, onto) == onto && fcntl(onto, F_SETFD, FD_CLOEXEC) == 0 ? onto : -1;
}

int os_socket(int family, bool blocks)
{
    const int yes = 1;
    int first = socket(family, SOCK_STREAM, 0);
    if (first < 0) {
        return -1;
    }
    bool ready = setsockopt(first, SOL_SOCKET, SO_NOSIGPIPE, &yes, sizeof yes) == 0 && (blocks || fcntl(first, F_SETFL, O_NONBLOCK) == 0);
    int fd = ready ? os_duplicate(first, -1) : -1;
    close(first);
    return fd;
}

ssize_t os_send(int fd, const void *bytes, size_t length)
{
    ssize_t sent = send(fd, bytes, length, 0);
    int error = errno;
    int reason = 0;
    if (sent < 0 && (error == ENOTCONN || error == EPIPE)) {
        getsockopt(fd, SOL_SOCKET, SO_ERROR, &reason, &(socklen_t){sizeof reason});
        errno = reason != 0 ? reason : error == ENOTCONN ? EAGAIN : error;
    }
    return sent;
}
