// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* For LD_PRELOAD: the name silent.test never gets an answer, and every other name is 127.0.0.1. No name server is asked. */
#include <dlfcn.h>
#include <netdb.h>
#include <string.h>
#include <unistd.h>

int getaddrinfo(const char *host, const char *port, const struct addrinfo *hints, struct addrinfo **list)
{
    int (*real)(const char *, const char *, const struct addrinfo *, struct addrinfo **);
    *(void **) &real = dlsym(RTLD_NEXT, "getaddrinfo");
    if (hints != NULL && (hints->ai_flags & AI_NUMERICHOST) != 0) {
        return real(host, port, hints, list);
    }
    while (strcmp(host, "silent.test") == 0) {
        pause();
    }
    return real("127.0.0.1", port, hints, list);
}
