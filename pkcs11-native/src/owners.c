// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "owners.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define OVERFLOW_UID 65534

/* There, the files of the machine's root seem to belong to the overflow user (user_namespaces(7)). */
static bool in_user_namespace(void)
{
    char line[64];
    FILE *map = fopen("/proc/self/uid_map", "re");
    if (map == NULL) {
        return false;
    }
    bool whole = fgets(line, sizeof line, map) != NULL && strstr(line, "4294967295") != NULL;
    fclose(map);
    return !whole;
}

static bool on_read_only_mount(const char *path)
{
    struct statvfs mount;
    return statvfs(path, &mount) == 0 && (mount.f_flag & ST_RDONLY) != 0;
}

static bool is_other(const char *path, const struct stat *file)
{
    return file->st_uid != 0 && file->st_uid != geteuid()
        && !(file->st_uid == OVERFLOW_UID && (in_user_namespace() || (!S_ISLNK(file->st_mode) && on_read_only_mount(path))));
}

static bool world_writable(const char *path)
{
    struct stat folder;
    return stat(path, &folder) == 0 && (folder.st_mode & S_IWOTH) != 0 && !on_read_only_mount(path);
}

/* Cuts off the last name. False once the path is empty, which stands for the root folder. */
static bool go_up(char *path)
{
    char *name = strrchr(path, '/');
    *(name == NULL ? path : name) = '\0';
    return *path != '\0';
}

bool others_own(const char *file)
{
    char path[PATH_MAX];
    struct stat found;
    snprintf(path, sizeof path, "%s", file);
    do {
        if (stat(path, &found) == 0 && is_other(path, &found)) {
            return true;
        }
    } while (go_up(path));
    return false;
}

/* Shortens the path. */
static bool can_make_socket_in(char *path)
{
    struct stat found;
    bool more = *path != '\0';
    if (world_writable(path)) {
        return true;
    }
    for (bool own = true; more; own = false) {
        bool exists = lstat(path, &found) == 0;
        bool other = exists && is_other(path, &found);
        more = go_up(path);
        if (world_writable(more ? path : "/") ? other || !exists : other && !own) {
            return true;
        }
    }
    return false;
}

bool others_can_make_socket(const char *socket)
{
    char path[PATH_MAX];
    char real[PATH_MAX];
    snprintf(path, sizeof path, "%s", socket);
    go_up(path);
    return (realpath(path, real) != NULL && can_make_socket_in(real)) || can_make_socket_in(path);
}
