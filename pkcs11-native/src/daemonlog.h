// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_DAEMONLOG_H
#define FERROHSM_DAEMONLOG_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

/*
 * A private daemon's log. The daemon locks it while it runs, and the first line has its process id and store. The name ends
 * in ".starting" until the daemon is ready, and in ".log" afterwards.
 */

/* How long to wait after a failed start before trying again. */
#define FAILURE_SECONDS 30
#define REASON_MAX 4096

/* Creates and locks a log, for the daemon to inherit. Returns -1 and sets errno on failure. */
int daemon_log_make(int folder, const char *name);

/* The daemon's process id, or 0 if it has exited. */
pid_t daemon_log_process(const char *path);

/*
 * Gets the last line of a daemon that failed to start. False if none failed recently or the cause may have been fixed,
 * unless the caller `waited` for that daemon. Sets `*refused` if Java started but could not open the store.
 */
bool daemon_log_failure(const char *path, bool waited, char reason[REASON_MAX], bool *refused);

/* Removes the files of daemons that were killed or failed to start. */
void daemon_log_sweep(const char *folder);

#endif
