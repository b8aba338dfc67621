// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "stack.h"

#include <pthread.h>
#include <stdint.h>

#include "os.h"

#define USUAL_SIZE ((size_t) 1 << 20)

/* The calling thread's stack. Cached, because finding the main thread's means reading a file. */
static _Thread_local uintptr_t lowest;
static _Thread_local uintptr_t highest;

/* A coroutine's stack is outside these bounds. */
bool stack_has(size_t size)
{
    uintptr_t here = (uintptr_t) __builtin_frame_address(0);
    if (highest == 0) {
        os_stack(&lowest, &highest);
    }
    return here > lowest && here <= highest && here - lowest >= size;
}

struct errand {
    void (*body)(void *);
    void *argument;
};

static void *run(void *argument)
{
    const struct errand *errand = argument;
    errand->body(errand->argument);
    return NULL;
}

bool stack_run(void (*body)(void *), void *argument, size_t size)
{
    struct errand errand = {body, argument};
    pthread_attr_t attributes;
    pthread_t thread;
    if (stack_has(size)) {
        body(argument);
        return true;
    }
    if (pthread_attr_init(&attributes) != 0) {
        return false;
    }
    bool done = pthread_attr_setstacksize(&attributes, USUAL_SIZE) == 0
        && pthread_create(&thread, &attributes, run, &errand) == 0 && pthread_join(thread, NULL) == 0;
    pthread_attr_destroy(&attributes);
    return done;
}
