// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * limited LIBRARY LIMIT VALUE: C_Initialize and C_GetSlotList under a limit of this process. Prints their return values from its last
 * atexit handler, so that who reads them knows that the program went on to its end.
 *
 * limited --exec LIMIT VALUE COMMAND...: runs another program under the limit.
 */
#include <dlfcn.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "check.h"

#ifndef PR_SET_MDWE
#define PR_SET_MDWE 65
#endif

#define NOBODY 65534
#define CANNOT_LIMIT 77

static CK_RV initialized = CKR_OK, again = CKR_OK, listed = CKR_OK;

static void report(void)
{
    printf("0x%lx 0x%lx 0x%lx\n", initialized, again, listed);
}

static void forbid(unsigned call)
{
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog program = {sizeof filter / sizeof filter[0], filter};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0) {
        exit(CANNOT_LIMIT);
    }
}

static void limit(const char *name, rlim_t value)
{
    static const struct {
        const char *name;
        int resource;
    } limits[] = {
        {"address-space", RLIMIT_AS}, {"data", RLIMIT_DATA}, {"processes", RLIMIT_NPROC}, {"files", RLIMIT_NOFILE}, {"stack", RLIMIT_STACK}};
    if (strcmp(name, "executable-memory") == 0 && prctl(PR_SET_MDWE, 1, 0, 0, 0) != 0) {
        exit(CANNOT_LIMIT);
    }
    if (strcmp(name, "no-exec") == 0) {
        forbid(SYS_execve);
    }
    if (strcmp(name, "no-ptrace") == 0) {
        forbid(SYS_ptrace);
    }
    /* Root may have as many processes as it likes. */
    if (strcmp(name, "processes") == 0 && getuid() == 0 && setuid(NOBODY) != 0) {
        exit(CANNOT_LIMIT);
    }
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        struct rlimit both = {value, value};
        if (strcmp(name, limits[i].name) == 0 && setrlimit(limits[i].resource, &both) != 0) {
            exit(CANNOT_LIMIT);
        }
    }
}

static void *uses_its_stack(void *unused)
{
    char bytes[64 << 10];
    memset(bytes, 1, sizeof bytes);
    return bytes[sizeof bytes / 2] == 1 ? unused : NULL;
}

/* What a start that failed has left behind does not harm the host's threads, memory and children. */
static bool goes_on(void)
{
    for (int i = 0; i < 16; i++) {
        pthread_t thread;
        void *memory = malloc((size_t) 256 << 10);
        if (memory != NULL) {
            memset(memory, 1, (size_t) 256 << 10);
        }
        free(memory);
        if (pthread_create(&thread, NULL, uses_its_stack, NULL) == 0) {
            pthread_join(thread, NULL);
        }
    }
    pid_t child = fork();
    if (child == 0) {
        _exit(0);
    }
    int status = 0;
    return child < 0 || (waitpid(child, &status, 0) == child && status == 0);
}

int main(int argc, char **argv)
{
    if (argc > 4 && strcmp(argv[1], "--exec") == 0) {
        limit(argv[2], strtoul(argv[3], NULL, 10));
        execvp(argv[4], argv + 4);
        perror(argv[4]);
        return 127;
    }
    void *library = argc == 4 ? dlopen(argv[1], RTLD_NOW | RTLD_LOCAL) : NULL;
    if (library == NULL) {
        fprintf(stderr, "limited: %s\n", argc == 4 ? dlerror() : "limited LIBRARY LIMIT VALUE");
        return 2;
    }
    CK_C_GetFunctionList get;
    CK_FUNCTION_LIST *p11;
    CK_ULONG count = 0;
    void *address = dlsym(library, "C_GetFunctionList");
    memcpy(&get, &address, sizeof get);
    get(&p11);
    atexit(report);
    limit(argv[2], strtoul(argv[3], NULL, 10));
    initialized = p11->C_Initialize(NULL);
    again = p11->C_Initialize(NULL);
    listed = p11->C_GetSlotList(CK_FALSE, NULL, &count);
    return goes_on() ? 0 : 1;
}
