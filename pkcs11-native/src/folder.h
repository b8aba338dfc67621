// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_FOLDER_H
#define FERROHSM_FOLDER_H

#include <stdbool.h>

#include "os.h"

/* The folder this library lies in, links resolved; the product's other files lie relative to it. */
bool library_folder(char folder[PATH_MAX]);

/* The path of the library itself, links resolved. */
bool library_path(char path[PATH_MAX]);

/* For a program that acts in the library's place. Call it before the others, with a string that stays. */
void library_set_path(const char *path);

#endif
