// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_DLFCN_H
#define FERROHSM_DLFCN_H

/* What the tests use and Windows lacks. The compiler is told to include this in every test. */

#include <stddef.h>
#include <stdio.h>

#define RTLD_NOW 0
#define RTLD_LOCAL 0

/* Loads the DLL that the variable TEST_LIBRARY names, whose path may be beyond the arguments' code page. */
void *dlopen(const char *path, int flags);
void *dlsym(void *library, const char *name);
int dlclose(void *library);
const char *dlerror(void);

int setenv(const char *name, const char *value, int overwrite);
int unsetenv(const char *name);
ptrdiff_t getline(char **line, size_t *size, FILE *file);
void *memmem(const void *bytes, size_t length, const void *wanted, size_t wanted_length);

/* The bytes that this process has allocated. */
long long memory_in_use(void);

#endif
