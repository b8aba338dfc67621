// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_PRIVATEDAEMON_H
#define FERROHSM_PRIVATEDAEMON_H

#include <sys/types.h>

#include "ck.h"
#include "settings.h"

/*
 * A daemon for one user, store and configuration. The first program that needs it starts it, and it exits some time after
 * its last client.
 */

/*
 * Connects to the daemon (daemon.h), starting it now or later as needed. Returns CKR_DEVICE_REMOVED if it cannot start, and
 * CKR_GENERAL_ERROR if the store cannot be opened. FERROHSM_DEBUG shows the reason.
 */
CK_RV private_daemon_open(const struct settings *settings);

/* Connects to the daemon of identity_of_offered. Only with `offers` does it start one. */
CK_RV private_daemon_open_offered(const struct settings *settings, bool offers);

/* Connects root to a daemon that the store's owner is running. Never starts one. */
CK_RV private_daemon_open_owners(const struct settings *settings, uid_t owner);

/*
 * Finds or starts the daemon, and returns a connection that it has answered, or -1. A recent refusal counts as a failure:
 * the caller can do without a daemon, and should not wait for one each time.
 */
int private_daemon_try(const struct settings *settings);

#endif
