// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SPAWN_H
#define FERROHSM_SPAWN_H

#include <stdbool.h>

#include "jvm_find.h"
#include "settings.h"

/*
 * Starts a private daemon that serves `listener`, whose path is `socket`, and writes to `log`. The host sees no child and no
 * SIGCHLD. The daemon does not inherit its environment, working folder, files, signals, umask or capabilities.
 */
bool spawn_daemon(const struct settings *settings, const struct java *java, const char *socket, int listener, int log);

#endif
