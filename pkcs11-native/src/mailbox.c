// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "mailbox.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "copy.h"

#define SEALS (F_SEAL_SHRINK | F_SEAL_GROW | F_SEAL_SEAL)
#define POLLS_PER_CLOCK 16

enum state { EMPTY, ASLEEP, FULL };

struct mailbox {
    _Atomic uint32_t state[2];
    _Atomic uint64_t length;
    unsigned char data[MAILBOX_CAPACITY];
};

_Static_assert(sizeof(struct mailbox) == MAILBOX_SIZE, "the layout is part of the protocol");

int mailbox_create(void)
{
    int fd = memfd_create("ferrohsm", MFD_CLOEXEC | MFD_ALLOW_SEALING);
    if (fd >= 0 && (ftruncate(fd, (off_t) MAILBOX_SIZE) != 0 || fcntl(fd, F_ADD_SEALS, SEALS) != 0)) {
        close(fd);
        return -1;
    }
    return fd;
}

struct mailbox *mailbox_map(int fd)
{
    /* Touching a page beyond the end of a file kills the process. */
    struct stat file;
    int seals = fcntl(fd, F_GET_SEALS);
    if (seals == -1 || (seals & SEALS) != SEALS || fstat(fd, &file) != 0 || file.st_size != (off_t) MAILBOX_SIZE) {
        return NULL;
    }
    void *memory = mmap(NULL, MAILBOX_SIZE, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (memory == MAP_FAILED) {
        return NULL;
    }
    if (madvise(memory, MAILBOX_SIZE, MADV_DONTFORK) != 0 || madvise(memory, MAILBOX_SIZE, MADV_DONTDUMP) != 0) {
        munmap(memory, MAILBOX_SIZE);
        return NULL;
    }
    return memory;
}

void mailbox_wipe(struct mailbox *box)
{
    explicit_bzero(box->data, sizeof box->data);
}

void mailbox_free(struct mailbox *box)
{
    /* A daemon locks all its memory, and locked pages cannot be removed. */
    munlock(box, MAILBOX_SIZE);
    madvise(box, MAILBOX_SIZE, MADV_REMOVE);
}

void mailbox_unmap(struct mailbox *box)
{
    munmap(box, MAILBOX_SIZE);
}

bool mailbox_post(struct mailbox *box, enum mail mail, const unsigned char *data, size_t length)
{
    if (length <= MAILBOX_CAPACITY) {
        copy_data(box->data, data, length);
    }
    atomic_store_explicit(&box->length, length, memory_order_relaxed);
    return atomic_exchange(&box->state[mail], FULL) == ASLEEP;
}

static uint64_t now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return (uint64_t) time.tv_sec * 1000000000 + (uint64_t) time.tv_nsec;
}

static void relax(void)
{
#if defined __x86_64__
    __builtin_ia32_pause();
#elif defined __aarch64__
    __asm__ volatile("yield");
#endif
}

bool mailbox_await(struct mailbox *box, enum mail mail, uint64_t nanos)
{
    for (uint64_t start = now(); now() - start < nanos;) {
        for (int i = 0; i < POLLS_PER_CLOCK; i++) {
            if (mailbox_has(box, mail)) {
                return true;
            }
            relax();
        }
    }
    /* Either this or the sender's exchange comes first, so the byte is sent if and only if it is read. */
    uint32_t expected = EMPTY;
    return !atomic_compare_exchange_strong(&box->state[mail], &expected, ASLEEP);
}

bool mailbox_has(const struct mailbox *box, enum mail mail)
{
    return atomic_load_explicit(&box->state[mail], memory_order_acquire) == FULL;
}

bool mailbox_is_asleep(const struct mailbox *box, enum mail mail)
{
    return atomic_load_explicit(&box->state[mail], memory_order_relaxed) == ASLEEP;
}

size_t mailbox_length(const struct mailbox *box)
{
    return atomic_load_explicit(&box->length, memory_order_acquire);
}

void mailbox_take(struct mailbox *box, enum mail mail, unsigned char *into, size_t length)
{
    copy_data(into, box->data, length);
    explicit_bzero(box->data, length);
    atomic_store_explicit(&box->state[mail], EMPTY, memory_order_release);
}
