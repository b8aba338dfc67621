// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_LAUNCH_H
#define FERROHSM_LAUNCH_H

#include "daemonvariables.h"

/* How macOS and Windows start and reach a private daemon, which makes its own socket or pipe and keeps its own log. */

/* The program that is the daemon, from the library's folder. */
extern const char launch_program[];

void launch_address(char address[PATH_MAX], const char *identity);

enum listener {
    LISTENER_OURS,
    LISTENER_ABSENT,
    LISTENER_FOREIGN /* it belongs to another user, and has been sent nothing */
};

/* Sets `fd` to a stream (stream.h) if the listener is ours. */
enum listener launch_connect(const char *address, int *fd);

/*
 * Starts `program daemon --private address`, which inherits no file and outlives this process. `variables` is room for its environment. Returns
 * the stream of what it prints, which ends when it does, or -1.
 */
int launch_daemon(const char *program, const char *address, const struct settings *settings, struct daemon_variables *variables);

#endif
