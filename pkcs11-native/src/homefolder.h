// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_HOMEFOLDER_H
#define FERROHSM_HOMEFOLDER_H

#include <limits.h>
#include <stdbool.h>

/* The effective user's home folder: HOME, else the user database. False unless it is an absolute path. */
bool home_folder(char path[PATH_MAX]);

#endif
