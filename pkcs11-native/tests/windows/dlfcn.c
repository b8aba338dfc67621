// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "dlfcn.h"

#include <stdlib.h>
#include <string.h>
#include <windows.h>

#include <psapi.h>

#define LONGEST_LINE (4 << 20)

void *dlopen(const char *path, int flags)
{
    (void) path;
    (void) flags;
    return LoadLibraryW(_wgetenv(L"TEST_LIBRARY"));
}

void *dlsym(void *library, const char *name)
{
    return (void *) GetProcAddress(library, name);
}

int dlclose(void *library)
{
    return !FreeLibrary(library);
}

const char *dlerror(void)
{
    return "TEST_LIBRARY cannot be loaded";
}

int setenv(const char *name, const char *value, int overwrite)
{
    (void) overwrite;
    return _putenv_s(name, value);
}

int unsetenv(const char *name)
{
    return _putenv_s(name, "");
}

ptrdiff_t getline(char **line, size_t *size, FILE *file)
{
    *line = *line == NULL ? malloc(*size = LONGEST_LINE) : *line;
    return *line == NULL || fgets(*line, LONGEST_LINE, file) == NULL ? -1 : (ptrdiff_t) strlen(*line);
}

void *memmem(const void *bytes, size_t length, const void *wanted, size_t wanted_length)
{
    for (size_t at = 0; at + wanted_length <= length; at++) {
        if (memcmp((const char *) bytes + at, wanted, wanted_length) == 0) {
            return (char *) bytes + at;
        }
    }
    return NULL;
}

long long memory_in_use(void)
{
    PROCESS_MEMORY_COUNTERS counters = {0};
    K32GetProcessMemoryInfo(GetCurrentProcess(), &counters, sizeof counters);
    return (long long) counters.PagefileUsage;
}
