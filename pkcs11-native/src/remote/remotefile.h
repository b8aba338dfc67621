// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_REMOTEFILE_H
#define FERROHSM_REMOTEFILE_H

#include <stdbool.h>
#include <stddef.h>

#include "os.h"

/* The file that `ferrohsm client remote` writes (docs/spec/remote.md). */

#define MOST_NODES 64
#define HOST_SIZE 256
#define CREDENTIAL_SIZE 256
#define PROBLEM_SIZE 900

struct node_name {
    char host[HOST_SIZE];
    char port[sizeof "65535"];
    bool standby;
};

/* Whether host and port are the same. */
bool node_names_agree(const struct node_name *one, const struct node_name *other);

struct remote_file {
    struct node_name nodes[MOST_NODES];
    size_t node_count;
    char credential[CREDENTIAL_SIZE];
    /* What certificates must name. If it is empty, each must name its node's host. */
    char name[HOST_SIZE];
    /* The CA's certificates in PEM, without anything around them. */
    char *ca;
    /* Their file, if they have one of their own. */
    char ca_path[PATH_MAX];
};

/*
 * Reads the open file that has this path. Returns NULL and a sentence if it is wrong. If the CA's file cannot be read, the certificates are those that
 * `previous` had from there; it may be NULL.
 */
struct remote_file *remote_file_read(int fd, const char *path, const struct remote_file *previous, char problem[PROBLEM_SIZE]);

/* Wipes and frees it. */
void remote_file_free(struct remote_file *file);

#endif
