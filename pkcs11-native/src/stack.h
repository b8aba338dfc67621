// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_STACK_H
#define FERROHSM_STACK_H

#include <stdbool.h>
#include <stddef.h>

/* Whether the calling thread has this much stack left. Always false on a coroutine's stack. */
bool stack_has(size_t size);

/* Runs `body` on this thread if it has `size` bytes of stack left, or else on a new one. False if that cannot be created. */
bool stack_run(void (*body)(void *), void *argument, size_t size);

#endif
