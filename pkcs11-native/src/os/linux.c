// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <errno.h>
#include <fcntl.h>
#include <sys/auxv.h>
#include <sys/syscall.h>

#include "sockets.h"

#define SECOND ((uint64_t) 1000000000)

uint64_t os_time(void)
{
    struct timespec now;
    clock_gettime(CLOCK_BOOTTIME, &now);
    return (uint64_t) now.tv_sec * SECOND + (uint64_t) now.tv_nsec;
}

/* On another clock, each wait would end at once. */
void os_condition_init(pthread_cond_t *condition)
{
    pthread_condattr_t attributes;
    pthread_condattr_init(&attributes);
    pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
    pthread_cond_init(condition, &attributes);
    pthread_condattr_destroy(&attributes);
}

void os_condition_wait(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t nanos)
{
    struct timespec clock;
    clock_gettime(CLOCK_MONOTONIC, &clock);
    nanos += (uint64_t) clock.tv_nsec;
    clock = (struct timespec){clock.tv_sec + (time_t) (nanos / SECOND), (long) (nanos % SECOND)};
    pthread_cond_timedwait(condition, lock, &clock);
}

void os_stack(uintptr_t *lowest, uintptr_t *highest)
{
    pthread_attr_t attributes;
    void *start;
    size_t size;
    if (pthread_getattr_np(pthread_self(), &attributes) == 0) {
        if (pthread_attr_getstack(&attributes, &start, &size) == 0) {
            *lowest = (uintptr_t) start;
            *highest = *lowest + size;
        }
        pthread_attr_destroy(&attributes);
    }
}

/* Uses the ids at exec time: later changes do not affect who supplied the environment. */
bool os_is_set_id(void)
{
    return getauxval(AT_UID) != getauxval(AT_EUID) || getauxval(AT_GID) != getauxval(AT_EGID);
}

const char *os_program_name(void)
{
    return program_invocation_short_name;
}

ssize_t os_read_at(int fd, void *bytes, size_t length, uint64_t offset)
{
    return syscall(SYS_pread64, fd, bytes, length, (off_t) offset);
}

int os_duplicate(int fd, int onto)
{
    return onto >= 0 ? dup3(fd, onto, O_CLOEXEC) : fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
}

int os_socket(int family, bool blocks)
{
    int fd = socket(family, SOCK_STREAM | SOCK_CLOEXEC | (blocks ? 0 : SOCK_NONBLOCK), 0);
    if (fd >= 0 && fd <= STDERR_FILENO) {
        int higher = os_duplicate(fd, -1);
        close(fd);
        fd = higher;
    }
    return fd;
}

ssize_t os_send(int fd, const void *bytes, size_t length)
{
    return send(fd, bytes, length, MSG_NOSIGNAL);
}
