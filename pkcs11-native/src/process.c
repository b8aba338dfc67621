// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "process.h"

#include <pthread.h>
#include <stdatomic.h>

#include "os.h"

static atomic_ulong generation;
/* The generation that is initialised, plus one; 0 for none. */
static atomic_ulong ready;
/* Whether this thread is in a call that may hold the library's locks. */
static _Thread_local bool in_call;

bool process_mark_call(bool inside)
{
    bool before = in_call;
    in_call = inside;
    atomic_signal_fence(memory_order_seq_cst);
    return before;
}

unsigned long process_generation(void)
{
    return atomic_load_explicit(&generation, memory_order_acquire);
}

bool process_is_initialised(void)
{
    return atomic_load_explicit(&ready, memory_order_acquire) == process_generation() + 1;
}

bool process_set_initialised(bool initialised)
{
    unsigned long own = process_generation() + 1;
    return atomic_exchange(&ready, initialised ? own : 0) == own;
}

static void in_child(void)
{
    atomic_fetch_add(&generation, 1);
}

/* From the moment the library is loaded, since what it finds in the process may be older than C_Initialize. */
__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}
