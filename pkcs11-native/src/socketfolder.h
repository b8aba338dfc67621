// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SOCKETFOLDER_H
#define FERROHSM_SOCKETFOLDER_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

/*
 * The folders for a user's private daemons, in search order: under /run/user, in the two shared temporary folders, and next
 * to the store. They depend on the user id rather than the environment, which cron, su and sudo change.
 */
#define SOCKET_FOLDERS 4

/* The path of folder `number`; false if there is no such path. */
bool socket_folder(char path[PATH_MAX], int number, uid_t user, const char *store);

/* Opens a folder that only `user` can enter or change; -1 if it is missing or not private. */
int socket_folder_open(const char *path, uid_t user);

/* The same, making it if it is not there. */
int socket_folder_make(const char *path, uid_t user);

#endif
