// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* launch.h and surroundings.h */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/resource.h>
#include <sys/un.h>
#include <sys/wait.h>

#include "environment.h"
#include "launch.h"
#include "sockets.h"
#include "surroundings.h"

/* The shell exits at once, so that the daemon is no child of the host. A fork would run the host's handlers. */
#define DETACH "umask 077; cd \"$1\" && { \"$2\" daemon --private \"$3\" & }"

const char launch_program[] = "/../bin/ferrohsm";

void surroundings_add(struct fingerprint *identity)
{
    fingerprint_add_number(identity, (uint64_t) getpriority(PRIO_PROCESS, 0));
}

/* In /tmp, another user could take the folder's name. The user's own folder ends with a slash, and Java binds to at most 102 bytes. */
void launch_address(char address[PATH_MAX], const char *identity)
{
    char own[56];
    size_t size = confstr(_CS_DARWIN_USER_TEMP_DIR, own, sizeof own);
    if (size > 0 && size <= sizeof own) {
        snprintf(address, PATH_MAX, "%sferrohsm/%s.sock", own, identity);
    } else {
        snprintf(address, PATH_MAX, "/tmp/ferrohsm-%u/%s.sock", geteuid(), identity);
    }
}

enum listener launch_connect(const char *address, int *fd)
{
    struct sockaddr_un place = {.sun_family = AF_UNIX};
    uid_t user;
    gid_t group;
    snprintf(place.sun_path, sizeof place.sun_path, "%s", address);
    *fd = os_socket(AF_UNIX, true);
    if (*fd < 0) {
        return LISTENER_ABSENT;
    }
    bool known = connect(*fd, (struct sockaddr *) &place, sizeof place) == 0 && getpeereid(*fd, &user, &group) == 0;
    if (known && user == geteuid()) {
        return LISTENER_OURS;
    }
    bool foreign = known || errno == EACCES;
    close(*fd);
    return foreign ? LISTENER_FOREIGN : LISTENER_ABSENT;
}

static bool spawn_shell(const char *const *arguments, char *const *variables, int output)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t attributes;
    sigset_t all, none;
    pid_t shell;
    sigfillset(&all);
    sigemptyset(&none);
    if (posix_spawn_file_actions_init(&files) != 0) {
        return false;
    }
    bool begun = false;
    if (posix_spawnattr_init(&attributes) == 0) {
        begun = posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO) == 0
            && posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO) == 0
            && posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0) == 0
            && posix_spawnattr_setsigdefault(&attributes, &all) == 0 && posix_spawnattr_setsigmask(&attributes, &none) == 0
            && posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_CLOEXEC_DEFAULT | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK) == 0
            && posix_spawn(&shell, arguments[0], &files, &attributes, (char *const *) arguments, variables) == 0;
        posix_spawnattr_destroy(&attributes);
    }
    posix_spawn_file_actions_destroy(&files);
    while (begun && waitpid(shell, NULL, 0) < 0 && errno == EINTR) {
    }
    return begun;
}

int launch_daemon(const char *program, const char *address, const struct settings *settings, struct daemon_variables *variables)
{
    const char *const arguments[] = {"/bin/sh", "-c", DETACH, "sh", settings->folder, program, address, NULL};
    int ends[2];
    /* The launcher looks for Java there, as it does for the command. */
    const char *path = environment_value("PATH");
    daemon_variables_fill(variables, settings, environment_value("FERROHSM_JAVA_HOME"), path != NULL ? path : POSIX_PATH, POSIX_VARIABLES);
    daemon_variables_add(variables, "JAVA_HOME", environment_value("JAVA_HOME"));
    if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0) {
        return -1;
    }
    int ours = os_duplicate(ends[0], -1);
    int theirs = os_duplicate(ends[1], -1);
    close(ends[0]);
    close(ends[1]);
    if (ours >= 0 && (theirs < 0 || !spawn_shell(arguments, variables->entries, theirs))) {
        close(ours);
        ours = -1;
    }
    close(theirs);
    return ours;
}
