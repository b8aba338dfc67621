// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "source.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "debug.h"
#include "family.h"
#include "fingerprint.h"
#include "stack.h"

/* Paths take a lot of stack. */
#define READING_STACK ((size_t) 64 << 10)

/* Not the time of the last change of status: a file that another has replaced must not look new. */
static uint64_t version_from(const struct os_file *file)
{
    struct fingerprint version;
    const uint64_t parts[] = {file->device, file->inode, file->size, file->seconds, file->nanos};
    fingerprint_begin(&version);
    fingerprint_add(&version, parts, sizeof parts);
    return file->is_regular ? version.value : 0;
}

static uint64_t version_of(int fd)
{
    struct os_file found;
    return os_fstat(fd, &found) ? version_from(&found) : 0;
}

static uint64_t ca_version_of(const struct remote_file *file)
{
    struct os_file found;
    return file != NULL && os_stat(file->ca_path, &found) ? version_from(&found) : 0;
}

/* `previous` gives the CA if its file can no longer be read. */
static bool take(struct source *source, int fd, const char *path, const struct remote_file *previous)
{
    char problem[PROBLEM_SIZE];
    source->version = version_of(fd);
    struct remote_file *read = remote_file_read(fd, path, previous, problem);
    if (read == NULL) {
        debug("%s", problem);
    } else {
        remote_file_free(source->file);
        source->file = read;
        family_offer(source->token, path, read->credential);
    }
    source->ca_version = ca_version_of(source->file);
    return read != NULL;
}

static void keep(struct source *source, int fd)
{
    int copy = os_duplicate(fd, -1);
    descriptor_close(&source->kept);
    if (copy >= 0) {
        descriptor_adopt(&source->kept, copy);
    }
    close(fd);
    source->opened_by = getpid();
    source->opened_as = geteuid();
}

/* A process that could open the file itself takes nothing from relatives, which may have fewer privileges. */
static void do_without_path(struct source *source)
{
    if (descriptor_is_ours(&source->kept) && version_of(source->kept.fd) != source->version) {
        take(source, source->kept.fd, source->path, source->file);
    }
    if (source->opened_by != getpid() || source->opened_as != geteuid()) {
        family_take(source->token, source->path, source->file->credential);
    }
}

bool source_open(struct source *source, size_t token, const char *path)
{
    bool same = source->file != NULL && strcmp(path, source->path) == 0;
    family_begin();
    source->token = token;
    int fd = os_open(path, true);
    if (fd < 0 && same) {
        do_without_path(source);
        return true;
    }
    if (fd < 0) {
        debug("%.400s cannot be read: %s", path, strerror(errno));
        return false;
    }
    if (!take(source, fd, path, same ? source->file : NULL)) {
        close(fd);
        return false;
    }
    snprintf(source->path, sizeof source->path, "%s", path);
    keep(source, fd);
    return true;
}

struct refreshing {
    struct source *source;
    bool only_if_changed;
};

static void refresh(void *argument)
{
    const struct refreshing *refreshing = argument;
    struct source *source = refreshing->source;
    int fd = os_open(source->path, false);
    if (fd < 0) {
        do_without_path(source);
        return;
    }
    uint64_t version = version_of(fd);
    bool changed = version != source->version || ca_version_of(source->file) != source->ca_version;
    /* A pipe can be read only once. */
    if (version != 0 && (changed || !refreshing->only_if_changed)) {
        take(source, fd, source->path, source->file);
    }
    keep(source, fd);
}

void source_refresh(struct source *source, bool only_if_changed)
{
    if (source->file != NULL) {
        stack_run(refresh, &(struct refreshing){source, only_if_changed}, READING_STACK);
    }
}
