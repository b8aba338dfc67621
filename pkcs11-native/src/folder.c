// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "folder.h"

#include <stdlib.h>
#include <string.h>

#include "debug.h"

static const char *given_path;

void library_set_path(const char *path)
{
    given_path = path;
}

bool library_path(char path[PATH_MAX])
{
    const char *name = given_path != NULL ? given_path : os_library_name();
    return name != NULL && realpath(name, path) != NULL;
}

bool library_folder(char folder[PATH_MAX])
{
    if (!library_path(folder)) {
        debug("cannot find the path of this library: load it by its absolute path");
        return false;
    }
    *strrchr(folder, '/') = '\0';
    return true;
}
