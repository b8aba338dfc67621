// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_ENVIRONMENT_H
#define FERROHSM_ENVIRONMENT_H

#include <stdbool.h>

/* Whether this program is set-user-ID or set-group-ID. Its environment then comes from an untrusted caller. */
bool environment_is_foreign(void);

/* Reads a variable; NULL if it is unset, empty or untrusted. */
const char *environment_value(const char *name);

/* What says how to reach other servers: proxies, and the identities that clouds give containers. Ends with NULL. */
extern const char *const environment_network_variables[];

#endif
