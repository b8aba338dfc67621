// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_WAITING_H
#define FERROHSM_WAITING_H

#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>

#include "bell.h"
#include "tcp.h"

/* Times are those of bell_time. */

static inline uint64_t earlier(uint64_t one, uint64_t other)
{
    return one < other ? one : other;
}

/* Waits for the condition, at most until then. False if that time has already passed. */
static inline bool await_signal(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t until)
{
    uint64_t now = bell_time();
    if (now >= until) {
        return false;
    }
    os_condition_wait(condition, lock, until - now);
    return true;
}

#endif
