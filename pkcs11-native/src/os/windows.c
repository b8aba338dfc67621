// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include <stdio.h>

#include "win32.h"

#include <bcrypt.h>

#define SECOND ((uint64_t) 1000000000)
#define DAY (24 * 60 * 60 * SECOND)
#define LONGEST_NAME 64
#define LONGEST_VARIABLE 32768

static char library[PATH_MAX];
static char program[PATH_MAX];

static void name_module(char name[PATH_MAX], HMODULE module)
{
    wchar_t wide[PATH_MAX];
    DWORD length = GetModuleFileNameW(module, wide, PATH_MAX);
    if (length == 0 || length == PATH_MAX || !from_wide(name, PATH_MAX, wide)) {
        name[0] = '\0';
    }
}

/* Threads keep destructors in the library, so FreeLibrary must leave it where it is. */
__attribute__((constructor)) static void stay_loaded(void)
{
    HMODULE self;
    if (GetModuleHandleExA(GET_MODULE_HANDLE_EX_FLAG_FROM_ADDRESS | GET_MODULE_HANDLE_EX_FLAG_PIN, library, &self)) {
        name_module(library, self);
    }
    name_module(program, NULL);
}

ssize_t getrandom(void *bytes, size_t length, unsigned flags)
{
    (void) flags;
    return BCRYPT_SUCCESS(BCryptGenRandom(NULL, bytes, (ULONG) length, BCRYPT_USE_SYSTEM_PREFERRED_RNG)) ? (ssize_t) (ULONG) length : -1;
}

char *stpcpy(char *to, const char *from)
{
    while ((*to = *from++) != '\0') {
        to++;
    }
    return to;
}

char *strsep(char **rest, const char *separators)
{
    char *word = *rest;
    *rest = word == NULL ? NULL : strpbrk(word, separators);
    if (*rest != NULL) {
        *(*rest)++ = '\0';
    }
    return word;
}

/* Microsoft documents it, but no header declares it. */
NTSYSAPI BOOLEAN NTAPI RtlDllShutdownInProgress(void);

bool os_has_ended_threads(void)
{
    return RtlDllShutdownInProgress();
}

uint64_t os_time(void)
{
    LARGE_INTEGER count, frequency;
    QueryPerformanceCounter(&count);
    QueryPerformanceFrequency(&frequency);
    uint64_t ticks = (uint64_t) count.QuadPart;
    uint64_t rate = (uint64_t) frequency.QuadPart;
    return ticks / rate * SECOND + ticks % rate * SECOND / rate;
}

void os_condition_init(pthread_cond_t *condition)
{
    pthread_cond_init(condition, NULL);
}

/* Windows counts milliseconds in 32 bits. A wait may end early. */
void os_condition_wait(pthread_cond_t *condition, pthread_mutex_t *lock, uint64_t nanos)
{
    nanos = nanos < DAY ? nanos : DAY;
    pthread_cond_timedwait_relative_np(condition, lock, &(struct timespec){(time_t) (nanos / SECOND), (long) (nanos % SECOND)});
}

void os_stack(uintptr_t *lowest, uintptr_t *highest)
{
    GetCurrentThreadStackLimits(lowest, highest);
}

bool os_start_thread(void *(*body)(void *), void *argument)
{
    pthread_t thread;
    if (pthread_create(&thread, NULL, body, argument) != 0) {
        return false;
    }
    pthread_detach(thread);
    return true;
}

void *os_shared_memory(size_t size)
{
    return calloc(1, size);
}

/* Callers keep the pointer, so each distinct value stays for the life of the process. */
static const char *intern(const char *text)
{
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct value {
        struct value *next;
        char text[];
    } *values;
    pthread_mutex_lock(&lock);
    struct value *value = values;
    while (value != NULL && strcmp(value->text, text) != 0) {
        value = value->next;
    }
    if (value == NULL && (value = malloc(sizeof *value + strlen(text) + 1)) != NULL) {
        strcpy(value->text, text);
        value->next = values;
        values = value;
    }
    pthread_mutex_unlock(&lock);
    return value == NULL ? NULL : value->text;
}

/* getenv would give a copy in the ANSI code page, which misses what a host with another C library has set. */
const char *os_variable(const char *name)
{
    wchar_t wide_name[LONGEST_NAME];
    if (MultiByteToWideChar(CP_UTF8, 0, name, -1, wide_name, LONGEST_NAME) == 0 || GetEnvironmentVariableW(wide_name, NULL, 0) == 0) {
        return NULL;
    }
    struct {
        wchar_t wide[LONGEST_VARIABLE];
        char text[3 * LONGEST_VARIABLE];
    } *room = calloc(1, sizeof *room);
    bool there = room != NULL && GetEnvironmentVariableW(wide_name, room->wide, LONGEST_VARIABLE) > 0
        && WideCharToMultiByte(CP_UTF8, 0, room->wide, -1, room->text, sizeof room->text, NULL, NULL) > 0;
    const char *value = there ? intern(room->text) : NULL;
    free(room);
    return value;
}

bool os_is_set_id(void)
{
    return false;
}

const char *os_program_name(void)
{
    const char *separator = strrchr(program, '\\');
    return separator == NULL ? program : separator + 1;
}

/* As Java's. */
bool os_host_name(char name[PATH_MAX])
{
    const char *given = os_variable("COMPUTERNAME");
    return given != NULL && snprintf(name, PATH_MAX, "%s", given) < PATH_MAX;
}

const char *os_library_name(void)
{
    return library[0] == '\0' ? NULL : library;
}

/* A console has a code page of its own. Files and pipes get UTF-8. */
void os_write_error(const char *text, size_t length)
{
    wchar_t wide[PATH_MAX];
    HANDLE error = GetStdHandle(STD_ERROR_HANDLE);
    DWORD result;
    if (GetConsoleMode(error, &result)) {
        WriteConsoleW(error, wide, (DWORD) MultiByteToWideChar(CP_UTF8, 0, text, (int) length, wide, PATH_MAX), &result, NULL);
    } else {
        WriteFile(error, text, (DWORD) length, &result, NULL);
    }
}
