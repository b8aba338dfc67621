// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * HotSpot calls exit() or abort() when it cannot start or runs out of memory. Its hooks for both jump back to the start of
 * the guarded thread instead. HotSpot's own threads, and the memory that they use, are abandoned.
 */
#include "jvm_guard.h"

#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "debug.h"

#define STACK_SIZE ((size_t) 8 << 20)
/* A thread that uses no processor time for this long has hung. Elapsed time alone would mislead on a busy machine. */
#define STALLED_SECONDS 8

enum outcome { NONE, RUNNING, DONE, GAVE_UP };

/* Static, because HotSpot's threads may access it at any time. */
static struct {
    void (*body)(void *);
    void *argument;
    pthread_t thread;
    jmp_buf beginning;
    pthread_mutex_t lock;
    pthread_cond_t ended;
    enum outcome outcome;
    char said[GUARD_SAID_MAX];
} guarded = {.lock = PTHREAD_MUTEX_INITIALIZER, .ended = PTHREAD_COND_INITIALIZER};

/* Whether HotSpot is kept from ending the process: while a thread is guarded, and after a failure. */
static atomic_bool active;

static void finish(enum outcome outcome)
{
    pthread_mutex_lock(&guarded.lock);
    if (guarded.outcome == RUNNING) {
        guarded.outcome = outcome;
    }
    pthread_cond_signal(&guarded.ended);
    pthread_mutex_unlock(&guarded.lock);
}

/* If this returns, HotSpot ends the process. */
static void on_abort(void)
{
    if (!atomic_load(&active)) {
        return;
    }
    if (pthread_equal(pthread_self(), guarded.thread)) {
        longjmp(guarded.beginning, 1);
    }
    finish(GAVE_UP);
    while (true) {
        pause();
    }
}

static void on_exit_code(jint code)
{
    (void) code;
    on_abort();
}

/* Captures HotSpot's output. */
__attribute__((format(printf, 2, 0))) static jint on_print(FILE *stream, const char *format, va_list arguments)
{
    char text[GUARD_SAID_MAX];
    (void) stream;
    int length = vsnprintf(text, sizeof text, format, arguments);
    if (!atomic_load(&active)) {
        if (length > 0 && text[strspn(text, " \n")] != '\0') {
            debug("Java: %s", text);
        }
        return length;
    }
    pthread_mutex_lock(&guarded.lock);
    size_t used = strlen(guarded.said);
    for (const char *at = text; length > 0 && *at != '\0' && used < sizeof guarded.said - 1; at++) {
        guarded.said[used++] = *at == '\n' ? ' ' : *at;
    }
    pthread_mutex_unlock(&guarded.lock);
    return length;
}

static void add_hook(struct jvm_options *options, const char *name, const void *function, size_t size)
{
    JavaVMOption *option = &options->list[options->count++];
    option->optionString = (char *) name;
    memcpy(&option->extraInfo, function, size);
}

void guard_add_hooks(struct jvm_options *options)
{
    void (*const abort_hook)(void) = on_abort;
    void (*const exit_hook)(jint) = on_exit_code;
    jint (*const print_hook)(FILE *, const char *, va_list) = on_print;
    add_hook(options, "abort", &abort_hook, sizeof abort_hook);
    add_hook(options, "exit", &exit_hook, sizeof exit_hook);
    add_hook(options, "vfprintf", &print_hook, sizeof print_hook);
}

static void *run(void *unused)
{
    guarded.thread = pthread_self();
    atomic_store(&active, true);
    if (setjmp(guarded.beginning) == 0) {
        guarded.body(guarded.argument);
        finish(DONE);
    } else {
        finish(GAVE_UP);
    }
    return unused;
}

static long processor_time(pthread_t thread)
{
    clockid_t clock;
    struct timespec used = {0};
    if (pthread_getcpuclockid(thread, &clock) == 0) {
        clock_gettime(clock, &used);
    }
    return used.tv_sec * 1000000000L + used.tv_nsec;
}

static bool await(pthread_t thread, bool detect_stall)
{
    long used = 0;
    int stalled = 0;
    pthread_mutex_lock(&guarded.lock);
    while (guarded.outcome == RUNNING && stalled < STALLED_SECONDS) {
        struct timespec end;
        clock_gettime(CLOCK_REALTIME, &end);
        end.tv_sec++;
        if (pthread_cond_timedwait(&guarded.ended, &guarded.lock, &end) != 0 && guarded.outcome == RUNNING && detect_stall) {
            long now = processor_time(thread);
            stalled = now == used ? stalled + 1 : 0;
            used = now;
        }
    }
    if (guarded.outcome == RUNNING) {
        guarded.outcome = GAVE_UP;
        snprintf(guarded.said, sizeof guarded.said, "it hangs");
    }
    bool done = guarded.outcome == DONE;
    pthread_mutex_unlock(&guarded.lock);
    return done;
}

/* Allocates the stack itself, so that libc cannot reuse it for the host: a failed HotSpot leaves guard pages in it. */
static bool run_on_own_stack(bool detect_stall)
{
    pthread_attr_t attributes;
    pthread_t thread;
    void *stack = mmap(NULL, STACK_SIZE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK | MAP_NORESERVE, -1, 0);
    if (stack == MAP_FAILED) {
        guarded.outcome = NONE;
        return false;
    }
    pthread_attr_init(&attributes);
    bool begun = pthread_attr_setstack(&attributes, stack, STACK_SIZE) == 0 && pthread_create(&thread, &attributes, run, NULL) == 0;
    pthread_attr_destroy(&attributes);
    if (begun && !await(thread, detect_stall)) {
        pthread_detach(thread);
        return false;
    }
    if (begun) {
        pthread_join(thread, NULL);
        atomic_store(&active, false);
    }
    guarded.outcome = NONE;
    munmap(stack, STACK_SIZE);
    return begun;
}

bool guard_run(void (*body)(void *), void *argument, bool detect_stall, char said[GUARD_SAID_MAX])
{
    if (!guard_has_failed()) {
        guarded.body = body;
        guarded.argument = argument;
        guarded.outcome = RUNNING;
        guarded.said[0] = '\0';
        if (run_on_own_stack(detect_stall)) {
            return true;
        }
    }
    pthread_mutex_lock(&guarded.lock);
    snprintf(said, GUARD_SAID_MAX, "%s", guarded.said[0] == '\0' ? "out of memory or threads" : guarded.said);
    pthread_mutex_unlock(&guarded.lock);
    return false;
}

bool guard_has_failed(void)
{
    return guarded.outcome == GAVE_UP;
}
