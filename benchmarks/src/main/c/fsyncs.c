// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* For LD_PRELOAD: appends a byte to the file in FSYNCS for each fsync. A tracer would make them slower, and so more often shared. */
#include <fcntl.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int counter = -1;

__attribute__((constructor)) static void open_counter(void)
{
    const char *path = getenv("FSYNCS");
    if (path != NULL) {
        counter = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    }
}

static int counted(long call, int fd)
{
    return write(counter, "", 1) == 1 ? (int) syscall(call, fd) : -1;
}

int fsync(int fd)
{
    return counted(SYS_fsync, fd);
}

int fdatasync(int fd)
{
    return counted(SYS_fdatasync, fd);
}
