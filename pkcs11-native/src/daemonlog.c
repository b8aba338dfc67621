// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "daemonlog.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

/* Starts the last line of a daemon that cannot open the store. Embedded mode would fail too. */
#define REFUSAL "ferrohsm: cannot serve: "

/* See bin/ferrohsm. */
#define CRASH "crash-"
#define REPORT_SECONDS (24 * 60 * 60)

int daemon_log_make(int folder, const char *name)
{
    struct flock whole = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    unlinkat(folder, name, 0);
    int fd = openat(folder, name, O_RDWR | O_CREAT | O_EXCL | O_APPEND | O_CLOEXEC, 0600);
    if (fd >= 0 && fcntl(fd, F_OFD_SETLK, &whole) != 0) {
        int reason = errno;
        close(fd);
        errno = reason;
        fd = -1;
    }
    return fd;
}

pid_t daemon_log_process(const char *path)
{
    char line[16] = "";
    struct flock wanted = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    long process = 0;
    if (fd >= 0 && fcntl(fd, F_OFD_GETLK, &wanted) == 0 && wanted.l_type != F_UNLCK && read(fd, line, sizeof line - 1) > 0) {
        process = strtol(line, NULL, 10);
    }
    if (fd >= 0) {
        close(fd);
    }
    return (pid_t) process;
}

static void take_last_line(int fd, off_t size, char reason[REASON_MAX])
{
    char text[REASON_MAX];
    off_t begin = size > REASON_MAX - 1 ? size - (REASON_MAX - 1) : 0;
    ssize_t length = pread(fd, text, REASON_MAX - 1, begin);
    text[length < 0 ? 0 : length] = '\0';
    for (length = (ssize_t) strlen(text); length > 0 && text[length - 1] == '\n'; length--) {
        text[length - 1] = '\0';
    }
    const char *line = strrchr(text, '\n');
    snprintf(reason, REASON_MAX, "%s", line == NULL ? "it exited without a message" : line + 1);
}

bool daemon_log_failure(const char *path, bool waited, char reason[REASON_MAX], bool *refused)
{
    struct stat file;
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    bool lately = fd >= 0 && fstat(fd, &file) == 0 && time(NULL) - file.st_mtime < FAILURE_SECONDS && daemon_log_process(path) == 0;
    *refused = false;
    if (lately) {
        take_last_line(fd, file.st_size, reason);
        *refused = strncmp(reason, REFUSAL, strlen(REFUSAL)) == 0;
        if (*refused) {
            memmove(reason, reason + strlen(REFUSAL), strlen(reason + strlen(REFUSAL)) + 1);
        }
    }
    if (fd >= 0) {
        close(fd);
    }
    return lately && (waited || !*refused);
}

/* Gives a path the suffix of another of the daemon's files. */
static const char *with_suffix(char path[PATH_MAX], const char *suffix)
{
    strcpy(strrchr(path, '.'), suffix);
    return path;
}

static bool is_left(char log[PATH_MAX])
{
    struct stat found;
    bool is_old = stat(log, &found) == 0 && time(NULL) - found.st_mtime >= FAILURE_SECONDS;
    return is_old && daemon_log_process(with_suffix(log, ".log")) == 0 && daemon_log_process(with_suffix(log, ".starting")) == 0;
}

/* Deletes an expired JVM crash report. */
static void remove_old_report(const char *folder, const char *name)
{
    char path[PATH_MAX];
    struct stat found;
    if (strncmp(name, CRASH, strlen(CRASH)) == 0 && snprintf(path, sizeof path, "%s/%s", folder, name) < (int) sizeof path
        && stat(path, &found) == 0 && time(NULL) - found.st_mtime > REPORT_SECONDS) {
        unlink(path);
    }
}

void daemon_log_sweep(const char *folder)
{
    DIR *files = opendir(folder);
    const struct dirent *file;
    while (files != NULL && (file = readdir(files)) != NULL) {
        char log[PATH_MAX];
        remove_old_report(folder, file->d_name);
        const char *suffix = strchr(file->d_name, '.');
        bool is_log = suffix != NULL && (strcmp(suffix, ".log") == 0 || strcmp(suffix, ".starting") == 0);
        if (is_log && snprintf(log, sizeof log, "%s/%s", folder, file->d_name) < (int) sizeof log - 8 && is_left(log)) {
            unlink(with_suffix(log, ".log"));
            unlink(with_suffix(log, ".starting"));
            unlink(with_suffix(log, ".state"));
            unlink(with_suffix(log, ".sock"));
        }
    }
    if (files != NULL) {
        closedir(files);
    }
}
