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
    uint64_t until;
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

static struct query *exchange_late(struct nodes *nodes, size_t index, struct query *query)
{
    pthread_mutex_lock(&nodes->lock);
    struct query *before = nodes->late[index];
    nodes->late[index] = query;
    pthread_mutex_unlock(&nodes->lock);
    return before;
}

static struct query *begin_query(struct lookup *lookup, size_t index)
{
    struct query *late = exchange_late(lookup->nodes, index, NULL);
    if (late != NULL && query_is_for(late, &lookup->names[index])) {
        return late;
    }
    query_drop(late);
    return query_begin(&lookup->names[index], lookup->until != NEVER);
}

static void do_without(struct lookup *lookup, const struct node_name *node, const char *why)
{
    snprintf(lookup->problem, PROBLEM_SIZE, "the name %s has no address: %s", node->host, why);
    add_known(lookup, node);
}

static void add_result(struct lookup *lookup, const struct node_name *node, const struct query *query)
{
    const struct addrinfo *list;
    int error = query_result(query, &list);
    if (error != 0) {
        do_without(lookup, node, gai_strerror(error));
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
}

static void resolve_all(void *argument)
{
    struct lookup *lookup = argument;
    struct query *queries[MOST_NODES] = {0};
    for (size_t i = 0; i < lookup->name_count; i++) {
        queries[i] = begin_query(lookup, i);
    }
    for (size_t i = 0; i < lookup->name_count; i++) {
        if (queries[i] == NULL) {
            do_without(lookup, &lookup->names[i], "there is no memory or no thread to look it up");
        } else if (query_await(queries[i], lookup->until)) {
            add_result(lookup, &lookup->names[i], queries[i]);
            query_drop(queries[i]);
        } else {
            do_without(lookup, &lookup->names[i], "the name server is too slow for remote.call-timeout");
            query_drop(exchange_late(lookup->nodes, i, queries[i]));
        }
    }
}

static uint64_t halfway_to(uint64_t limit)
{
    uint64_t now = bell_time();
    return limit == NEVER || limit <= now ? limit : now + (limit - now) / 2;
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

struct addresses *nodes_list(struct nodes *nodes, uint64_t limit, char problem[PROBLEM_SIZE])
{
    struct lookup *lookup = malloc(sizeof *lookup);
    struct addresses *found = calloc(1, sizeof *found);
    bool resolved = false;
    if (lookup != NULL && found != NULL) {
        pthread_mutex_lock(&nodes->lock);
        *lookup = (struct lookup){.nodes = nodes, .name_count = nodes->source.file->node_count, .until = halfway_to(limit), .found = found, .problem = problem};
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
