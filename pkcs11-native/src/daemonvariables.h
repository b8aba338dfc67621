// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_DAEMONVARIABLES_H
#define FERROHSM_DAEMONVARIABLES_H

#include "settings.h"

#define MOST_VARIABLES 48
#define POSIX_PATH "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
#define POSIX_VARIABLES ((const char *const[]){"XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR", "SSH_AUTH_SOCK", NULL})

/*
 * A private daemon's environment. GIT_DIR of a hook, LD_LIBRARY_PATH of a program and the secrets of a build must not live on in a daemon.
 * Initially all zeros.
 */
struct daemon_variables {
    /* Ends with NULL. They follow each other in `text`. */
    char *entries[MOST_VARIABLES + 1];
    int count;
    char text[20 * PATH_MAX];
    size_t used;
};

/* `inherited` names the platform's variables that keep this program's values, and ends with NULL. `java_home` may be NULL. */
void daemon_variables_fill(struct daemon_variables *variables, const struct settings *settings, const char *java_home, const char *path,
    const char *const *inherited);

/* Does nothing if the value is NULL. */
void daemon_variables_add(struct daemon_variables *variables, const char *name, const char *value);

#endif
