// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "query.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "waiting.h"

#define BETWEEN_LOOKS (SECOND / 500)

enum progress { RUNNING, ENDED, DROPPED };

struct query {
    struct node_name node;
    pid_t process;
    /* No lock, which a fork could leave held. */
    _Atomic int progress;
    int error;
    struct addrinfo *list;
};

static int ask(struct query *query, int flags)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV | flags};
    return query->error = getaddrinfo(query->node.host, query->node.port, &hints, &query->list);
}

static void release(struct query *query)
{
    if (query->error == 0) {
        freeaddrinfo(query->list);
    }
    free(query);
}

static void *run(void *argument)
{
    struct query *query = argument;
    ask(query, 0);
    if (atomic_exchange(&query->progress, ENDED) == DROPPED) {
        release(query);
    }
    return NULL;
}

struct query *query_begin(const struct node_name *node, bool apart)
{
    struct query *query = calloc(1, sizeof *query);
    if (query == NULL) {
        return NULL;
    }
    query->node = *node;
    query->process = getpid();
    if (ask(query, apart ? AI_NUMERICHOST : 0) == 0 || !apart) {
        query->progress = ENDED;
    } else if (!os_start_thread(run, query)) {
        free(query);
        return NULL;
    }
    return query;
}

bool query_is_for(const struct query *query, const struct node_name *node)
{
    return query->process == getpid() && node_names_agree(&query->node, node);
}

bool query_await(const struct query *query, uint64_t until)
{
    while (query->progress == RUNNING && bell_time() < until) {
        tcp_await(-1, 0, earlier(bell_time() + BETWEEN_LOOKS, until));
    }
    return query->progress == ENDED;
}

int query_result(const struct query *query, const struct addrinfo **list)
{
    *list = query->list;
    return query->error;
}

void query_drop(struct query *query)
{
    if (query != NULL && atomic_exchange(&query->progress, DROPPED) == ENDED) {
        release(query);
    }
}
