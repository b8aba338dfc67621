// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "unixsocket.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "os/sockets.h"

#define BACKLOG 4096

/*
 * An address holds only 107 bytes. A longer path goes through a descriptor of its folder, returned in `folder` (otherwise
 * -1).
 */
static bool address_of(struct sockaddr_un *address, const char *path, int *folder)
{
    char parent[PATH_MAX];
    const size_t size = sizeof address->sun_path;
    const char *name = strrchr(path, '/');
    memset(address, 0, sizeof *address);
    address->sun_family = AF_UNIX;
    *folder = -1;
    if (strlen(path) < size) {
        memcpy(address->sun_path, path, strlen(path));
        return *path != '\0';
    }
    if (name == NULL || snprintf(parent, sizeof parent, "%.*s/", (int) (name - path), path) >= (int) sizeof parent) {
        errno = ENAMETOOLONG;
        return false;
    }
    *folder = open(parent, O_PATH | O_DIRECTORY | O_CLOEXEC);
    return *folder >= 0 && snprintf(address->sun_path, size, "/proc/self/fd/%d%s", *folder, name) < (int) size;
}

static int close_failed(int fd, int folder)
{
    int reason = errno;
    if (fd >= 0) {
        close(fd);
    }
    if (folder >= 0) {
        close(folder);
    }
    errno = reason;
    return -1;
}

int unix_connect(const char *path, int *fd)
{
    struct sockaddr_un address;
    int folder = -1;
    *fd = -1;
    errno = 0;
    if (!address_of(&address, path, &folder) || (*fd = os_socket(AF_UNIX, true)) < 0
        || connect(*fd, (struct sockaddr *) &address, sizeof address) != 0) {
        *fd = close_failed(*fd, folder);
        return errno == 0 ? ENOENT : errno;
    }
    if (folder >= 0) {
        close(folder);
    }
    return 0;
}

int unix_listen(const char *path)
{
    struct sockaddr_un address;
    int folder = -1;
    int fd = -1;
    if (!address_of(&address, path, &folder) || (fd = os_socket(AF_UNIX, true)) < 0
        || bind(fd, (struct sockaddr *) &address, sizeof address) != 0 || listen(fd, BACKLOG) != 0) {
        return close_failed(fd, folder);
    }
    if (folder >= 0) {
        close(folder);
    }
    return fd;
}

bool unix_peer_is(int fd, uid_t user)
{
    struct ucred peer;
    socklen_t length = sizeof peer;
    return getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &length) == 0 && peer.uid == user;
}
