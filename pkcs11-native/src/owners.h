// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OWNERS_H
#define FERROHSM_OWNERS_H

#include <stdbool.h>

/* What accounts other than this one and root can do to an absolute path. OtherAccounts.java has the same rules. */

/* Whether one owns the file, or a folder above it. */
bool others_own(const char *file);

/*
 * Whether one could have made a socket at this path, or could make one later. The socket's own folder may belong to the account
 * that it was given to, as /run/ferrohsm can to the daemon's.
 */
bool others_can_make_socket(const char *socket);

#endif
