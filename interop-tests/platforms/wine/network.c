// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* As src/test/c/network/linux.c: replaces functions that the DLL imports, to watch its sockets and to move its clock. */
#include <winsock2.h>

#undef CreateMutex
#include "network.h"

atomic_long connects;
atomic_int last_socket;
atomic_long skipped_seconds;
/* These scenarios need fork and signals. */
const struct scenario HOSTS[1], WORKERS[1];

static BOOL WINAPI skipping_counter(LARGE_INTEGER *count)
{
    LARGE_INTEGER frequency;
    BOOL known = QueryPerformanceFrequency(&frequency) && QueryPerformanceCounter(count);
    count->QuadPart += skipped_seconds * frequency.QuadPart;
    return known;
}

static int WINAPI watched_connect(SOCKET socket, const struct sockaddr *address, int length)
{
    connects++;
    last_socket = (int) socket;
    return connect(socket, address, length);
}

static void replace(char *library, void *function, void *replacement)
{
    IMAGE_NT_HEADERS *headers = (void *) (library + ((IMAGE_DOS_HEADER *) library)->e_lfanew);
    IMAGE_DATA_DIRECTORY table = headers->OptionalHeader.DataDirectory[IMAGE_DIRECTORY_ENTRY_IAT];
    void **imports = (void *) (library + table.VirtualAddress);
    bool is_replaced = false;
    CHECK(VirtualProtect(imports, table.Size, PAGE_READWRITE, &(DWORD){0}));
    for (size_t i = 0; i < table.Size / sizeof *imports; i++) {
        if (imports[i] == function) {
            imports[i] = replacement;
            is_replaced = true;
        }
    }
    CHECK(is_replaced);
}

void watch(void *library)
{
    replace(library, QueryPerformanceCounter, skipping_counter);
    replace(library, connect, watched_connect);
}

void await_hangup(void)
{
    CHECK(select(0, &(fd_set){1, {(SOCKET) last_socket}}, NULL, NULL, NULL) == 1);
}
