// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "nodes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "bell.h"
#include "fingerprint.h"
#include "stack.h"
#include "text.h"

/* The resolver's modules take a lot of stack. */
#define LOOKUP_STACK ((size_t) 64 << 10)

bool nodes_open(struct nodes *nodes, size_t token, const char *path)
{
    os_network_start();
    pthread_mutex_lock(&nodes->lock);
    if (strcmp(path, nodes->source.path) != 0) {
        nodes->known.count = 0;
    }
    bool usable = source_open(&nodes->source, token, path);
    pthread_mutex_unlock(&nodes->lock);
    return usable;
}

void nodes_refresh(struct nodes *nodes, bool only_if_changed)
{
    pthread_mutex_lock(&nodes->lock);
    source_refresh(&nodes->source, only_if_changed);
    pthread_mutex_unlock(&nodes->lock);
}

uint64_t nodes_credential(struct nodes *nodes)
{
    pthread_mutex_lock(&nodes->lock);
    uint64_t credential = credential_fingerprint(nodes->source.file->credential);
    pthread_mutex_unlock(&nodes->lock);
    return credential;
}

bool nodes_have_all_failed(struct nodes *nodes)
{
    pthread_mutex_lock(&nodes->lock);
    bool all = nodes->known.count > 0;
    for (size_t i = 0; all && i < nodes->known.count; i++) {
        all = family_health(nodes->known.places[i].key) != HEALTHY;
    }
    pthread_mutex_unlock(&nodes->lock);
    return all;
}

struct lookup {
    struct nodes *nodes;
    struct node_name names[MOST_NODES];
    size_t name_count;
    /* Of the file's path: a node can refuse one token's credential and serve another. */
    struct fingerprint file;
    struct addresses *found;
    char *problem;
};

static void add(struct lookup *lookup, const struct node_name *node, const union address *address)
{
    struct addresses *found = lookup->found;
    struct fingerprint key = lookup->file;
    fingerprint_add_text(&key, node->host);
    fingerprint_add(&key, address, sizeof *address);
    struct place place = {*node, *address, key.value | 1, HEALTHY};
    for (size_t i = 0; i < found->count; i++) {
        if (found->places[i].key == place.key) {
            return;
        }
    }
    if (found->count < MOST_ADDRESSES) {
        place.health = family_health(place.key);
        found->places[found->count++] = place;
    }
}

static void add_known(struct lookup *lookup, const struct node_name *node)
{
    const struct addresses *known = &lookup->nodes->known;
    pthread_mutex_lock(&lookup->nodes->lock);
    for (size_t i = 0; i < known->count; i++) {
        if (node_names_agree(&known->places[i].node, node)) {
            add(lookup, node, &known->places[i].address);
        }
    }
    pthread_mutex_unlock(&lookup->nodes->lock);
}

static void resolve(struct lookup *lookup, const struct node_name *node)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
    struct addrinfo *list;
    int error = getaddrinfo(node->host, node->port, &hints, &list);
    if (error != 0) {
        snprintf(lookup->problem, PROBLEM_SIZE, "the name %s has no address: %s", node->host, gai_strerror(error));
        add_known(lookup, node);
        return;
    }
    for (const struct addrinfo *each = list; each != NULL; each = each->ai_next) {
        union address address;
        if (each->ai_addrlen <= sizeof address) {
            memset(&address, 0, sizeof address);
            memcpy(&address, each->ai_addr, each->ai_addrlen);
            add(lookup, node, &address);
        }
    }
    freeaddrinfo(list);
}

static void resolve_all(void *argument)
{
    struct lookup *lookup = argument;
    for (size_t i = 0; i < lookup->name_count; i++) {
        resolve(lookup, &lookup->names[i]);
    }
}

static int rank_of(const struct place *place)
{
    return 2 * (place->health != HEALTHY) + place->node.standby;
}

static void swap(struct addresses *addresses, size_t one, size_t other)
{
    struct place kept = addresses->places[one];
    addresses->places[one] = addresses->places[other];
    addresses->places[other] = kept;
}

static void put_in_order(struct addresses *addresses)
{
    for (size_t left = addresses->count; left > 1; left--) {
        uint64_t random;
        if (getrandom(&random, sizeof random, GRND_NONBLOCK) != sizeof random) {
            random = bell_time();
        }
        swap(addresses, left - 1, random % left);
    }
    for (size_t sorted = 1; sorted < addresses->count; sorted++) {
        for (size_t i = sorted; i > 0 && rank_of(&addresses->places[i]) < rank_of(&addresses->places[i - 1]); i--) {
            swap(addresses, i, i - 1);
        }
    }
}

struct addresses *nodes_list(struct nodes *nodes, char problem[PROBLEM_SIZE])
{
    struct lookup *lookup = malloc(sizeof *lookup);
    struct addresses *found = calloc(1, sizeof *found);
    bool resolved = false;
    if (lookup != NULL && found != NULL) {
        pthread_mutex_lock(&nodes->lock);
        *lookup = (struct lookup){.nodes = nodes, .name_count = nodes->source.file->node_count, .found = found, .problem = problem};
        memcpy(lookup->names, nodes->source.file->nodes, sizeof lookup->names);
        fingerprint_begin(&lookup->file);
        fingerprint_add_text(&lookup->file, nodes->source.path);
        pthread_mutex_unlock(&nodes->lock);
        resolved = stack_run(resolve_all, lookup, LOOKUP_STACK);
    }
    free(lookup);
    if (!resolved) {
        snprintf(problem, PROBLEM_SIZE, "there is no memory to look up the nodes");
        free(found);
        return NULL;
    }
    pthread_mutex_lock(&nodes->lock);
    nodes->known = *found;
    pthread_mutex_unlock(&nodes->lock);
    put_in_order(found);
    return found;
}

void nodes_describe(struct nodes *nodes, const struct place *place, struct destination *destination)
{
    const struct node_name *node = &place->node;
    destination->address = place->address;
    destination->key = place->key;
    snprintf(destination->label, sizeof destination->label, strchr(node->host, ':') != NULL ? "[%s]:%s" : "%s:%s", node->host, node->port);
    pthread_mutex_lock(&nodes->lock);
    strcpy(destination->name, nodes->source.file->name[0] != '\0' ? nodes->source.file->name : node->host);
    pthread_mutex_unlock(&nodes->lock);
    /* A final dot keeps the resolver from searching, but no certificate has one. */
    char *dot = strrchr(destination->name, '.');
    if (dot != NULL && dot[1] == '\0') {
        *dot = '\0';
    }
    nodes_update(nodes, destination, true);
}

void nodes_update(struct nodes *nodes, struct destination *destination, bool with_credential)
{
    free(destination->ca);
    pthread_mutex_lock(&nodes->lock);
    if (with_credential) {
        strcpy(destination->credential, nodes->source.file->credential);
    }
    destination->ca = text_copy(nodes->source.file->ca);
    pthread_mutex_unlock(&nodes->lock);
}
