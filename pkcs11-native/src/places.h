// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_PLACES_H
#define FERROHSM_PLACES_H

#include <stdbool.h>

#include "os.h"

/* Which files a configuration means, as org.ferrohsm.core.config.Places and Folders read it. All are false where Java will say what is wrong. */

/* Fills in ${config}, ${data}, ${runtime} and ${host}. */
bool places_expand(char path[PATH_MAX], const char *value);

/* The absolute path that `value` means; `written` is all that stands there, which once was the name. */
bool places_path(char path[PATH_MAX], const char *written, const char *value, bool in_file);

#endif
