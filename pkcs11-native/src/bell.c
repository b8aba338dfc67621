// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "bell.h"

#include <pthread.h>
#include <stdatomic.h>

#include "descriptor.h"
#include "os.h"

#define WORD_OFFSET 16
#define FRESH_NANOS ((uint64_t) 10000000)
#define REMOTE_FRESH_NANOS ((uint64_t) 1000000000)

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct descriptor file;
/* The descriptor for readers, who take no lock; 0 while the daemon has given us no bell. */
static atomic_int readable;
static atomic_bool remote;
static atomic_ulong epoch = 1;

/* Keeps the number, so that a thread that is reading gets either bell. */
static bool replace(int fd)
{
    int copy = os_duplicate(fd, descriptor_is_ours(&file) && file.fd != fd ? file.fd : -1);
    return copy >= 0 && descriptor_adopt(&file, copy);
}

void bell_open(int fd)
{
    pthread_mutex_lock(&lock);
    readable = fd >= 0 && replace(fd) ? file.fd : 0;
    pthread_mutex_unlock(&lock);
    bell_expire_stamps();
}

bool bell_is_open(void)
{
    return readable != 0 || remote;
}

void bell_open_remote(void)
{
    remote = true;
    bell_expire_stamps();
}

void bell_close(void)
{
    pthread_mutex_lock(&lock);
    readable = 0;
    remote = false;
    descriptor_close(&file);
    pthread_mutex_unlock(&lock);
    bell_expire_stamps();
}

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
    bell_close();
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

unsigned long bell_epoch(void)
{
    return epoch;
}

uint64_t bell_time(void)
{
    return os_time();
}

void bell_expire_stamps(void)
{
    epoch++;
}

/* Not mapped, because a truncated file would then kill the program. Not by pread(), in which a thread could be cancelled while it has a lock. */
static bool read_word(int fd, uint64_t *word)
{
    return os_read_at(fd, word, sizeof *word, WORD_OFFSET) == sizeof *word;
}

bool stamp_is_recent(const struct stamp *stamp)
{
    return stamp->epoch == epoch && bell_time() - stamp->time < FRESH_NANOS;
}

bool stamp_is_fresh(const struct stamp *stamp)
{
    int fd = readable;
    uint64_t word;
    if (fd == 0) {
        return remote && stamp->epoch == epoch && bell_time() - stamp->time < REMOTE_FRESH_NANOS;
    }
    /* An odd word announces a commit. */
    return stamp_is_recent(stamp) && read_word(fd, &word) && word % 2 == 0
        && word / 2 == stamp->revision;
}

bool stamp_is_current(const struct stamp *stamp)
{
    return remote ? stamp->epoch == epoch : stamp_is_fresh(stamp);
}
