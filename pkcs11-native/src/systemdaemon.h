// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SYSTEMDAEMON_H
#define FERROHSM_SYSTEMDAEMON_H

#include "settings.h"

enum system_daemon {
    SYSTEM_DAEMON_SERVES,
    SYSTEM_DAEMON_ABSENT,
    SYSTEM_DAEMON_FOREIGN, /* there is one, for other users */
    SYSTEM_DAEMON_SILENT  /* there is one, and it does not answer or cannot be trusted */
};

/* Connects to a daemon that an administrator runs, at the sockets in `settings`. */
enum system_daemon system_daemon_open(const struct settings *settings);

#endif
