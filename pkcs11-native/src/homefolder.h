// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_HOMEFOLDER_H
#define FERROHSM_HOMEFOLDER_H

#include <stdbool.h>

#include "os.h"

/* The effective user's home folder: HOME, else the user database. False unless it is an absolute path. */
bool home_folder(char path[PATH_MAX]);

/* FOLDER_MACHINE has the configuration of all users. */
enum default_folder { FOLDER_CONFIG, FOLDER_DATA, FOLDER_RUNTIME, FOLDER_MACHINE };

/* As org.ferrohsm.platform.Locations. False for a user without a home folder. */
bool default_folder(char path[PATH_MAX], enum default_folder which);

#endif
