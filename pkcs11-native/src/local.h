// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_LOCAL_H
#define FERROHSM_LOCAL_H

#include "ck.h"
#include "settings.h"

enum route { EMBEDDED, DAEMON, REMOTE, NO_STORE };

/* Opens the way to this machine's tokens, and says which it is. With NO_STORE, nothing is open yet. It may correct `keeps_tokens`. */
CK_RV local_open(struct settings *settings, enum route *route);

/* Opens or creates a store in a file. It changes the route unless that is EMBEDDED. */
CK_RV local_open_store(const struct settings *settings, enum route *route);

#endif
