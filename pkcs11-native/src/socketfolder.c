// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "socketfolder.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Whether nobody but root can rename a file of root's at this path, or any folder above it. */
static bool only_root_can_move(const char *file)
{
    char path[PATH_MAX];
    struct stat folder;
    snprintf(path, sizeof path, "%s", file);
    for (char *end; (end = strrchr(path, '/')) != NULL;) {
        *end = '\0';
        if (lstat(end == path ? "/" : path, &folder) != 0 || !S_ISDIR(folder.st_mode) || folder.st_uid != 0
            || ((folder.st_mode & (S_IWGRP | S_IWOTH)) != 0 && (folder.st_mode & S_ISVTX) == 0)) {
            return false;
        }
    }
    return true;
}

bool socket_folder(char path[PATH_MAX], int number, uid_t user, const char *store)
{
    static const char *const shared[] = {"/run/user/%u/ferrohsm-private", "/dev/shm/ferrohsm-%u", "/tmp/ferrohsm-%u"};
    if (number < SOCKET_FOLDERS - 1) {
        return snprintf(path, PATH_MAX, shared[number], (unsigned) user) < PATH_MAX;
    }
    const char *name = store == NULL ? NULL : strrchr(store, '/');
    /* The daemon writes its files by path, so whoever can replace their folder could have root write to any file. */
    return name != NULL && (user != 0 || only_root_can_move(store))
        && snprintf(path, PATH_MAX, "%.*s/.ferrohsm", (int) (name - store), store) < PATH_MAX;
}

int socket_folder_open(const char *path, uid_t user)
{
    struct stat folder;
    int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (fd >= 0 && (fstat(fd, &folder) != 0 || folder.st_uid != user || (folder.st_mode & 077) != 0)) {
        close(fd);
        fd = -1;
    }
    return fd;
}

int socket_folder_make(const char *path, uid_t user)
{
    int fd = socket_folder_open(path, user);
    if (fd < 0 && (mkdir(path, 0700) == 0 || errno == EEXIST)) {
        fd = socket_folder_open(path, user);
    }
    return fd;
}
