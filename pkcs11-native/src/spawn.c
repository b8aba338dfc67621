// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "spawn.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daemonvariables.h"
#include "debug.h"
#include "folder.h"

#define LISTENER 3

/* Everything that the child needs, prepared in advance because few calls are safe after a fork. */
struct plan {
    char program[PATH_MAX + 32];
    char socket[PATH_MAX];
    char folder[PATH_MAX];
    char store[PATH_MAX + 1];
    char *arguments[5];
    struct daemon_variables variables;
    int listener;
    int log;
};

static bool make_plan(struct plan *plan, const struct settings *settings, const struct java *java, const char *socket)
{
    char folder[PATH_MAX];
    static char command[] = "daemon";
    static char option[] = "--private";
    if (!library_folder(folder)) {
        return false;
    }
    snprintf(plan->program, sizeof plan->program, "%s/../bin/ferrohsm", folder);
    if (access(plan->program, X_OK) != 0) {
        debug("cannot start a private daemon: %s is missing or not executable", plan->program);
        return false;
    }
    snprintf(plan->socket, sizeof plan->socket, "%s", socket);
    snprintf(plan->folder, sizeof plan->folder, "%s", settings->folder);
    snprintf(plan->store, sizeof plan->store, "%s\n", settings->store);
    plan->arguments[0] = plan->program;
    plan->arguments[1] = command;
    plan->arguments[2] = option;
    plan->arguments[3] = plan->socket;
    daemon_variables_fill(&plan->variables, settings, java->home, POSIX_PATH, POSIX_VARIABLES);
    return true;
}

/*
 * Forks without atfork handlers. The child sends no SIGCHLD, so the host's wait() does not see it. QEMU's user mode refuses such a
 * child, and gets an ordinary one.
 */
static pid_t clone_quietly(void)
{
    pid_t child = (pid_t) syscall(SYS_clone, 0L, NULL, NULL, NULL, NULL);
    return child < 0 && errno == EINVAL ? (pid_t) syscall(SYS_clone, (long) SIGCHLD, NULL, NULL, NULL, NULL) : child;
}

static void close_from(int first)
{
#ifdef SYS_close_range
    if (syscall(SYS_close_range, first, ~0U, 0) == 0) {
        return;
    }
#endif
    struct rlimit limit = {.rlim_cur = 1024};
    getrlimit(RLIMIT_NOFILE, &limit);
    for (int fd = first; (rlim_t) fd < limit.rlim_cur; fd++) {
        close(fd);
    }
}

static void reset_signals(void)
{
    sigset_t none;
    struct sigaction by_default = {.sa_handler = SIG_DFL};
    for (int signal = 1; signal < _NSIG; signal++) {
        sigaction(signal, &by_default, NULL);
    }
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

/* Raises the soft limits to the hard ones. A resource is an unsigned enum in glibc and an int in musl: a byte fits both. */
static void raise_limits(void)
{
    static const unsigned char limits[] = {RLIMIT_AS, RLIMIT_DATA, RLIMIT_FSIZE, RLIMIT_CPU, RLIMIT_NOFILE, RLIMIT_NPROC};
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        struct rlimit limit;
        if (getrlimit(limits[i], &limit) == 0) {
            limit.rlim_cur = limit.rlim_max;
            setrlimit(limits[i], &limit);
        }
    }
}

/*
 * The host may have another effective user, or capabilities. Uses raw system calls, because libc's wrappers signal other
 * threads.
 */
static void settle_rights(void)
{
    gid_t group = getegid();
    uid_t user = geteuid();
    syscall(SYS_setresgid, group, group, group);
    syscall(SYS_setresuid, user, user, user);
    prctl(PR_CAP_AMBIENT, PR_CAP_AMBIENT_CLEAR_ALL, 0, 0, 0);
}

static void place(int fd, int wanted)
{
    if (fd == wanted) {
        fcntl(fd, F_SETFD, 0);
    } else {
        dup2(fd, wanted);
    }
}

/* Writes the log's first line, which identifies the process. */
static void log_process_id(pid_t process, const char *store)
{
    char digits[16];
    size_t at = sizeof digits;
    digits[--at] = ' ';
    for (; process > 0; process /= 10) {
        digits[--at] = (char) ('0' + process % 10);
    }
    struct iovec line[] = {{digits + at, sizeof digits - at}, {(char *) (uintptr_t) store, strlen(store)}};
    if (writev(STDERR_FILENO, line, 2) < 0) {
        _exit(125);
    }
}

/* Runs in the child, so only async-signal-safe calls are allowed. */
static void become_daemon(const struct plan *plan)
{
    reset_signals();
    setsid();
    if (chdir(plan->folder) != 0) {
        _exit(126);
    }
    umask(077);
    raise_limits();
    settle_rights();
    /* Move these out of the way of the descriptors that are about to be assigned. */
    int listener = fcntl(plan->listener, F_DUPFD, LISTENER + 1);
    int log = fcntl(plan->log, F_DUPFD, LISTENER + 1);
    int null = open("/dev/null", O_RDWR);
    place(null, STDIN_FILENO);
    place(log, STDOUT_FILENO);
    place(log, STDERR_FILENO);
    place(listener, LISTENER);
    close_from(LISTENER + 1);
    log_process_id(getpid(), plan->store);
    execve(plan->program, plan->arguments, plan->variables.entries);
    _exit(127);
}

bool spawn_daemon(const struct settings *settings, const struct java *java, const char *socket, int listener, int log)
{
    struct plan *plan = calloc(1, sizeof *plan);
    if (plan == NULL || !make_plan(plan, settings, java, socket)) {
        free(plan);
        return false;
    }
    plan->listener = listener;
    plan->log = log;
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    pid_t child = clone_quietly();
    if (child == 0) {
        if (clone_quietly() == 0) {
            become_daemon(plan);
        }
        _exit(0);
    }
    if (child > 0) {
        waitpid(child, NULL, __WALL);
    }
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    free(plan);
    return child > 0;
}
