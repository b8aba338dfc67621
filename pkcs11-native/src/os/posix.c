// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* What Linux and macOS have in common. */
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/utsname.h>

#include "sockets.h"

/* musl gives a thread only 128 KiB. */
#define THREAD_STACK ((size_t) 1 << 20)

bool os_start_thread(void *(*body)(void *), void *argument)
{
    pthread_attr_t attributes;
    pthread_t thread;
    sigset_t all;
    sigset_t before;
    if (pthread_attr_init(&attributes) != 0) {
        return false;
    }
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    bool started = pthread_attr_setstacksize(&attributes, THREAD_STACK) == 0 && pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED) == 0
        && pthread_create(&thread, &attributes, body, argument) == 0;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    pthread_attr_destroy(&attributes);
    return started;
}

void *os_shared_memory(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return memory == MAP_FAILED ? NULL : memory;
}

const char *os_variable(const char *name)
{
    return getenv(name);
}

bool os_host_name(char name[PATH_MAX])
{
    struct utsname machine;
    return uname(&machine) == 0 && snprintf(name, PATH_MAX, "%s", machine.nodename) < PATH_MAX;
}

const char *os_library_name(void)
{
    static const char here = 0;
    Dl_info self;
    return dladdr(&here, &self) != 0 ? self.dli_fname : NULL;
}

void os_write_error(const char *text, size_t length)
{
    if (write(STDERR_FILENO, text, length) < 0) {
        return;
    }
}

bool os_is_absolute(const char *path)
{
    return *path == '/';
}

bool os_absolute(char path[PATH_MAX], const char *given)
{
    char here[PATH_MAX];
    if (os_is_absolute(given)) {
        return snprintf(path, PATH_MAX, "%s", given) < PATH_MAX;
    }
    return os_working_folder(here) && snprintf(path, PATH_MAX, "%s/%s", here, given) < PATH_MAX;
}

bool os_working_folder(char path[PATH_MAX])
{
    return getcwd(path, PATH_MAX) != NULL;
}

static bool describe(const struct stat *found, struct os_file *file)
{
    *file = (struct os_file){(uint64_t) found->st_dev, found->st_ino, (uint64_t) found->st_size, (uint64_t) found->st_mtim.tv_sec,
        (uint64_t) found->st_mtim.tv_nsec, found->st_uid, S_ISREG(found->st_mode)};
    return true;
}

bool os_stat(const char *path, struct os_file *file)
{
    struct stat found;
    return stat(path, &found) == 0 && describe(&found, file);
}

bool os_fstat(int fd, struct os_file *file)
{
    struct stat found;
    return fstat(fd, &found) == 0 && describe(&found, file);
}

bool os_exists(const char *path)
{
    return access(path, F_OK) == 0;
}

bool os_is_writable_folder(const char *path)
{
    struct stat found;
    return stat(path, &found) == 0 && S_ISDIR(found.st_mode) && access(path, W_OK) == 0;
}

int os_open(const char *path, bool waits)
{
    return open(path, O_RDONLY | O_CLOEXEC | O_NOCTTY | (waits ? 0 : O_NONBLOCK));
}

bool os_list(const char *path, void (*visit)(void *argument, const char *name, bool readable), void *argument)
{
    DIR *folder = opendir(path);
    if (folder == NULL) {
        return false;
    }
    for (const struct dirent *entry; (entry = readdir(folder)) != NULL;) {
        visit(argument, entry->d_name, faccessat(dirfd(folder), entry->d_name, R_OK, AT_EACCESS) == 0);
    }
    closedir(folder);
    return true;
}

void os_network_start(void)
{
}

ssize_t os_receive(int fd, void *bytes, size_t room)
{
    return recv(fd, bytes, room, 0);
}

void os_shutdown(int fd)
{
    shutdown(fd, SHUT_RDWR);
}

const char *os_socket_error(int error)
{
    return strerror(error);
}
