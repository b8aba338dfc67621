// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "surroundings.h"

#include <fcntl.h>
#include <stdbool.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifndef PR_GET_MDWE
#define PR_GET_MDWE 66
#endif

/* Of files and processes. A shell and cron often have different limits above this, and should share a daemon. */
#define PLENTY 4096

/* Containers and sandboxes may have the same users and folders of the same names. */
static void add_namespaces(struct fingerprint *identity)
{
    static const char *const links[] = {"/proc/self/ns/user", "/proc/self/ns/mnt", "/proc/self/ns/pid", "/proc/self/ns/net"};
    for (size_t i = 0; i < sizeof links / sizeof links[0]; i++) {
        char name[64];
        ssize_t length = readlink(links[i], name, sizeof name);
        fingerprint_add(identity, name, length < 0 ? 0 : (size_t) length);
    }
}

static size_t read_some(const char *path, char *text, size_t size)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t length = fd < 0 ? 0 : read(fd, text, size - 1);
    if (fd >= 0) {
        close(fd);
    }
    text[length < 0 ? 0 : length] = '\0';
    return length < 0 ? 0 : (size_t) length;
}

/* Cuts a control group's path after its innermost systemd unit, and tells whether that is a service. */
static bool cut_at_service(char *group)
{
    for (char *name = strrchr(group, '/'); name != NULL; name = strrchr(group, '/')) {
        const char *type = strrchr(name, '.');
        if (type != NULL && (strcmp(type, ".service") == 0 || strcmp(type, ".scope") == 0)) {
            return strcmp(type, ".service") == 0;
        }
        *name = '\0';
    }
    return false;
}

/* When systemd stops a service it kills everything the service has started, so no other service may depend on that. */
static void add_service(struct fingerprint *identity)
{
    char groups[4096];
    read_some("/proc/self/cgroup", groups, sizeof groups);
    char *rest;
    for (char *line = strtok_r(groups, "\n", &rest); line != NULL; line = strtok_r(NULL, "\n", &rest)) {
        bool systemds = strncmp(line, "0::", 3) == 0 || strstr(line, ":name=systemd:") != NULL;
        if (systemds && cut_at_service(line)) {
            fingerprint_add_text(identity, line);
        }
    }
}

static void add_status_line(struct fingerprint *identity, const char *status, const char *name)
{
    const char *line = strstr(status, name);
    if (line != NULL) {
        fingerprint_add(identity, line, 1 + strcspn(line + 1, "\n"));
    }
}

/* Hard limits of `plenty` and above count as equal. */
static void add_limit(struct fingerprint *identity, unsigned char resource, rlim_t plenty)
{
    struct rlimit limit = {.rlim_max = RLIM_INFINITY};
    getrlimit(resource, &limit);
    fingerprint_add_number(identity, limit.rlim_max < plenty ? limit.rlim_max : plenty);
}

/* Restrictions that a daemon would inherit: seccomp filters, hard limits, priority, and an AppArmor or SELinux label. */
static void add_restrictions(struct fingerprint *identity)
{
    static const unsigned char limits[] = {RLIMIT_AS, RLIMIT_DATA, RLIMIT_FSIZE, RLIMIT_CPU};
    char status[4096];
    char label[512];
    size_t length = read_some("/proc/self/attr/current", label, sizeof label);
    fingerprint_add(identity, label, strstr(label, "unconfined") == NULL ? length : 0);
    read_some("/proc/self/status", status, sizeof status);
    add_status_line(identity, status, "\nSeccomp:");
    add_status_line(identity, status, "\nSeccomp_filters:");
    fingerprint_add_number(identity, (uint64_t) prctl(PR_GET_MDWE, 0, 0, 0, 0));
    fingerprint_add_number(identity, (uint64_t) getpriority(PRIO_PROCESS, 0));
    /* musl's sched_getscheduler always fails. */
    fingerprint_add_number(identity, (uint64_t) syscall(SYS_sched_getscheduler, 0));
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        add_limit(identity, limits[i], RLIM_INFINITY);
    }
    add_limit(identity, RLIMIT_NOFILE, PLENTY);
    add_limit(identity, RLIMIT_NPROC, PLENTY);
}

void surroundings_add(struct fingerprint *identity)
{
    add_namespaces(identity);
    add_service(identity);
    add_restrictions(identity);
}

void surroundings_add_privileges(struct fingerprint *identity)
{
    char status[4096];
    struct stat root = {0};
    read_some("/proc/self/status", status, sizeof status);
    add_status_line(identity, status, "\nCapEff:");
    add_status_line(identity, status, "\nNoNewPrivs:");
    stat("/", &root);
    fingerprint_add_number(identity, root.st_dev);
    fingerprint_add_number(identity, root.st_ino);
}
