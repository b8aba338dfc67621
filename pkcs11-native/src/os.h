// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OS_H
#define FERROHSM_OS_H

/*
 * What differs between Linux, macOS and Windows (docs/adr/0073-the-library-on-windows-and-macos.md). The library is written for POSIX with
 * glibc's additions. This file supplies those that a platform lacks, and names what has no common form. Text is UTF-8 everywhere.
 */

#include <limits.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>
#include <time.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/random.h>
#else
#define GRND_NONBLOCK 1
ssize_t getrandom(void *bytes, size_t length, unsigned flags);

static inline void explicit_bzero(void *bytes, size_t length)
{
    memset(bytes, 0, length);
    __asm__ volatile("" : : "r"(bytes) : "memory");
}

/* A mutex whose owner was cancelled stays locked. */
#define pthread_mutexattr_setrobust(attributes, robust) ((void) (attributes))
#define pthread_mutex_consistent(mutex) ((void) (mutex))
#endif

#ifdef __APPLE__
#define st_mtim st_mtimespec
#endif

#ifdef _WIN32
/* A character takes up to three bytes. */
#undef PATH_MAX
#define PATH_MAX 4096
#undef NAME_MAX
#define NAME_MAX (3 * 255)
#define OS_SEPARATORS "/\\"

/* A process neither forks nor changes its user. */
#undef pthread_atfork
#define pthread_atfork(before, parent, child) ((void) (before), (void) (parent), (void) (child))
typedef unsigned uid_t;
#define geteuid() ((uid_t) 0)

struct iovec {
    void *iov_base;
    size_t iov_len;
};

#define gmtime_r(seconds, parts) (gmtime_s(parts, seconds), parts)
char *realpath(const char *path, char resolved[PATH_MAX]);
char *stpcpy(char *to, const char *from);
char *strsep(char **rest, const char *separators);

/* Whether exit has ended the other threads, wherever they were. Their locks stay held, and the exit handlers of DLLs run only then. */
bool os_has_ended_threads(void);
#else
#include <sys/uio.h>
#define OS_SEPARATORS "/"
#define os_has_ended_threads() false
#endif

/* Nanoseconds, including the time that the machine was suspended. */
uint64_t os_time(void);

/* Every condition of os_condition_wait needs this, and again in the child of a fork. */
void os_condition_init(pthread_cond_t *condition);
void os_condition_wait(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t nanos);

/* The bounds of this thread's stack. They stay as they are if the system does not tell. */
void os_stack(uintptr_t *lowest, uintptr_t *highest);

/* Runs `body` on a thread that nobody joins, and that gets none of the program's signals. */
bool os_start_thread(void *(*body)(void *), void *argument);

/* Zeros that forked children share with this process, or NULL. They are never freed. */
void *os_shared_memory(size_t size);

/* As getenv. */
const char *os_variable(const char *name);

/* Whether the program was started as set-user-ID or set-group-ID. */
bool os_is_set_id(void);

const char *os_program_name(void);
bool os_host_name(char name[PATH_MAX]);

/* The path by which this library was loaded, or NULL. */
const char *os_library_name(void);

/* Writes to the standard error in one piece. */
void os_write_error(const char *text, size_t length);

bool os_is_absolute(const char *path);

/* The path from the working folder on, unless it is absolute. Its separators are slashes. */
bool os_absolute(char path[PATH_MAX], const char *given);
bool os_working_folder(char path[PATH_MAX]);

struct os_file {
    uint64_t device;
    uint64_t inode;
    uint64_t size;
    /* When it was last written, from a beginning of the platform's choice. */
    uint64_t seconds;
    uint64_t nanos;
    uid_t owner;
    bool is_regular;
};

/* These set errno if they fail. */
bool os_stat(const char *path, struct os_file *file);
bool os_fstat(int fd, struct os_file *file);

bool os_exists(const char *path);

/* Whether this user can create files in the folder. */
bool os_is_writable_folder(const char *path);

/* Opens a file for reading, or returns -1 and sets errno. `waits` is for the writer of a named pipe. */
int os_open(const char *path, bool waits);

/* As pread. On Linux, a thread cannot be cancelled in it. */
ssize_t os_read_at(int fd, void *bytes, size_t length, uint64_t offset);

/* A copy to keep, in the place of `onto`, or above the standard descriptors if that is -1. Returns -1 if there is none. */
int os_duplicate(int fd, int onto);

/* Calls `visit` for each name in a folder. Otherwise it sets errno, to ENOTDIR for a file. */
bool os_list(const char *path, void (*visit)(void *argument, const char *name, bool readable), void *argument);

#endif
