// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_QUERY_H
#define FERROHSM_QUERY_H

#include <stdbool.h>
#include <stdint.h>

#include "remotefile.h"
#include "tcp.h"

/* The lookup of one node's name. The system's resolver cannot be interrupted, so one with a time limit gets a thread of its own. */
struct query;

/* Looks the name up, and returns at once if `apart`. NULL if there is no memory or no thread for that. */
struct query *query_begin(const struct node_name *node, bool apart);

/* Whether it is for this name, and was not begun by the parent of a fork. */
bool query_is_for(const struct query *query, const struct node_name *node);

/* Whether it has ended by then. */
bool query_await(const struct query *query, uint64_t until);

/* For one that has ended: the result of getaddrinfo. The list stays the query's. */
int query_result(const struct query *query, const struct addrinfo **list);

/* Frees it, now or when it ends. It can be NULL. */
void query_drop(struct query *query);

#endif
