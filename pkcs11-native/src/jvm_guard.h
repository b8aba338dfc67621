// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_JVM_GUARD_H
#define FERROHSM_JVM_GUARD_H

#include <stdbool.h>

#include "jvm_options.h"

/* The size of the buffer for HotSpot's error message. */
#define GUARD_SAID_MAX 512

/* Adds the hooks for HotSpot's exit, abort and output. */
void guard_add_hooks(struct jvm_options *options);

/*
 * Runs `body` on a thread with a large stack, one call at a time. Returns false, with the reason in `said`, if the thread
 * cannot be created, HotSpot tries to end the process, or the thread stalls while `detect_stall` is set. In the last two cases
 * guard_has_failed becomes true, and the caller must not free anything that `body` uses.
 */
bool guard_run(void (*body)(void *), void *argument, bool detect_stall, char said[GUARD_SAID_MAX]);

/* Whether HotSpot has failed in this process or its parent. It can then be neither called nor restarted. */
bool guard_has_failed(void);

#endif
