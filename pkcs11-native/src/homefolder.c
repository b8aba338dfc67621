// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "homefolder.h"

#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "environment.h"

#define ENTRY_MAX ((size_t) 64 << 10)

static bool take(char path[PATH_MAX], const char *found)
{
    return found != NULL && found[0] == '/' && snprintf(path, PATH_MAX, "%s", found) < PATH_MAX;
}

bool home_folder(char path[PATH_MAX])
{
    if (take(path, environment_value("HOME"))) {
        return true;
    }
    struct passwd user;
    struct passwd *entry = NULL;
    char *memory = malloc(ENTRY_MAX);
    bool found = memory != NULL && getpwuid_r(geteuid(), &user, memory, ENTRY_MAX, &entry) == 0 && entry != NULL
        && take(path, entry->pw_dir);
    free(memory);
    return found;
}

/* The folder that a variable names, if it is absolute, else `below` in the home folder; with /ferrohsm behind it. */
static bool xdg_folder(char path[PATH_MAX], const char *variable, const char *below)
{
    char home[PATH_MAX];
    const char *given = environment_value(variable);
    if (given != NULL && *given == '/') {
        return snprintf(path, PATH_MAX, "%s/ferrohsm", given) < PATH_MAX;
    }
    return home_folder(home) && snprintf(path, PATH_MAX, "%s/%s/ferrohsm", home, below) < PATH_MAX;
}

static bool runtime_folder(char path[PATH_MAX])
{
    const char *given = environment_value("XDG_RUNTIME_DIR");
    return snprintf(path, PATH_MAX, "%s/ferrohsm", given != NULL && *given == '/' ? given : "/run") < PATH_MAX;
}

bool default_folder(char path[PATH_MAX], enum default_folder which)
{
    switch (which) {
    case FOLDER_CONFIG:
        return xdg_folder(path, "XDG_CONFIG_HOME", ".config");
    case FOLDER_DATA:
        return xdg_folder(path, "XDG_DATA_HOME", ".local/share");
    case FOLDER_RUNTIME:
        return runtime_folder(path);
    default:
        return take(path, "/etc/ferrohsm");
    }
}
