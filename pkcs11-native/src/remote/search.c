// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "search.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "debug.h"
#include "family.h"
#include "mechanismcache.h"
#include "waiting.h"

#define FIRST_PAUSE (SECOND / 20)
#define LONGEST_PAUSE SECOND
#define PROBE SECOND

/* Never reset, so that a number names one application for the life of the process. */
static _Atomic CK_ULONG moves;

/* What came of trying an address. */
struct visit {
    enum attachment result;
    char reason[TLS_REASON_SIZE];
    bool silent;
};

/* What came of trying each address. */
struct round {
    size_t results[ATTACHED + 1];
    size_t tried;
    char problems[PROBLEM_SIZE];
};

static void note_problem(struct round *round, const struct visit *visit, const char *label)
{
    /* A refusal is the cause, whatever other nodes say. */
    bool refused = visit->result >= CREDENTIAL_REFUSED;
    size_t used = refused ? 0 : strlen(round->problems);
    if (refused || round->results[CREDENTIAL_REFUSED] == 0) {
        snprintf(round->problems + used, sizeof round->problems - used, "%s%s: %s", used == 0 ? "" : "; ", label, visit->reason);
    }
}

/* Tries an address until a node takes the state, and leaves the channel open if one has. */
static void try_address(struct search *search, struct channel *channel, struct destination *destination, bool resuming, struct visit *visit)
{
    unsigned tries = resuming ? TRIES_FOR_OWN_NODE : TRIES;
    do {
        destination->move = ++moves;
        enum attachment result = channel_attach(channel, destination, resuming);
        result = result == ATTACHED ? search->restore(channel, search) : result;
        if (result >= visit->result) {
            visit->result = result;
            strcpy(visit->reason, channel->reason);
        }
        visit->silent = channel->silent;
    } while (visit->result < SETTING_REFUSED && --tries > 0 && channel_may_lead_elsewhere(channel, destination));
}

static void settle_at(struct search *search, const struct place *place, struct channel *channel, struct destination *destination)
{
    search->resumed = channel->resumed;
    search->home = (struct home){.key = place->key, .move = destination->move, .standby = place->node.standby};
    strcpy(search->home.node, channel->node);
    destination->resumes = 0;
    family_note_success(place->key);
    pool_switch(search->pool, channel, destination);
    /* This node may be of another release. */
    mechanism_cache_forget();
}

static void report_arrival(const struct channel *channel, const struct destination *destination, const struct round *round)
{
    debug("%s the node %s%s%s%s%s", channel->resumed ? "resumed at" : "using", channel->node, channel->node[0] == '\0' ? "" : " at ", destination->label,
        round->problems[0] == '\0' ? "" : ", after skipping ", round->problems);
}

static void visit_place(struct search *search, const struct place *place, struct round *round)
{
    struct destination destination = {.count = search->count};
    struct visit visit = {0};
    struct channel *channel = pool_reserve(search->pool, search->limit);
    if (channel == NULL) {
        round->results[NODE_NOT_READY]++;
        return;
    }
    nodes_describe(search->pool->nodes, place, &destination);
    strcpy(destination.introduction, search->introduction);
    family_note_attempt(place->key);
    if (search->would_lose && search->home.move != 0 && place->key == search->home.key) {
        destination.resumes = search->home.move;
        strcpy(destination.node, search->home.node);
        try_address(search, channel, &destination, true, &visit);
        destination.node[0] = '\0';
    }
    /* If its own node has come back just now, that still resumes. */
    if (visit.result != ATTACHED && !visit.silent) {
        visit = (struct visit){0};
        try_address(search, channel, &destination, false, &visit);
    }
    if (visit.result == ATTACHED) {
        report_arrival(channel, &destination, round);
        settle_at(search, place, channel, &destination);
    } else {
        family_note_failure(place->key, visit.silent);
        note_problem(round, &visit, destination.label);
        pool_give_back(search->pool, channel);
    }
    round->results[visit.result]++;
    destination_clear(&destination);
}

static bool is_wanted(const struct search *search, const struct place *place)
{
    return search->reach != ONLY_PREFERRED || (!place->node.standby && place->health == HEALTHY);
}

static bool comes_first(const struct search *search, const struct place *place)
{
    return search->would_lose && place->key == search->home.key && place->health != SILENT;
}

static bool goes_on(const struct search *search, const struct round *round)
{
    return round->results[ATTACHED] + round->results[SETTING_REFUSED] == 0 && bell_time() < (round->tried == 0 ? search->limit : search->deadline);
}

/* CKR_DEVICE_ERROR if another round could help. */
static CK_RV go_round(struct search *search, struct round *round)
{
    struct addresses *addresses = nodes_list(search->pool->nodes, search->limit, round->problems);
    bool all_resolved = round->problems[0] == '\0';
    size_t count = addresses == NULL ? 0 : addresses->count;
    for (size_t i = 0; i < 2 * count && goes_on(search, round); i++) {
        const struct place *place = &addresses->places[i % count];
        if (comes_first(search, place) == (i < count) && is_wanted(search, place)) {
            visit_place(search, place, round);
            round->tried++;
        }
    }
    free(addresses);
    return round->results[ATTACHED] > 0                                       ? CKR_OK
        : round->results[SETTING_REFUSED] > 0                                 ? CKR_ARGUMENTS_BAD
        : round->results[CREDENTIAL_REFUSED] > 0                              ? CKR_PIN_INCORRECT
        : all_resolved && count > 0 && round->results[NODE_UNTRUSTED] == count ? CKR_GENERAL_ERROR
                                                                              : CKR_DEVICE_ERROR;
}

CK_RV search_run(struct search *search)
{
    struct round round;
    CK_RV rv;
    nodes_refresh(search->pool->nodes, false);
    for (uint64_t pause = FIRST_PAUSE;; pause = earlier(2 * pause, LONGEST_PAUSE)) {
        round = (struct round){0};
        rv = go_round(search, &round);
        if (rv != CKR_DEVICE_ERROR || search->reach != UNTIL_DEADLINE) {
            break;
        }
        tcp_await(-1, 0, earlier(bell_time() + pause, search->deadline));
        if (bell_time() >= search->deadline) {
            break;
        }
    }
    if (rv != CKR_OK && round.problems[0] != '\0') {
        debug("%s %s",
            rv == CKR_PIN_INCORRECT       ? "the credential is refused by"
                : rv == CKR_ARGUMENTS_BAD ? "a setting is refused by"
                : search->may_stay        ? "no other node is ready:"
                                          : "no node can be used:",
            round.problems);
    }
    return rv;
}

static bool is_ready(struct pool *pool, const struct place *place, uint64_t limit)
{
    struct destination destination = {0};
    struct channel *channel = pool_reserve(pool, earlier(bell_time() + PROBE, limit));
    if (channel == NULL) {
        return false;
    }
    nodes_describe(pool->nodes, place, &destination);
    family_note_attempt(place->key);
    bool ready = channel_probe(channel, &destination, "", TRIES) == ATTACHED;
    if (ready) {
        family_note_success(place->key);
    } else {
        family_note_failure(place->key, channel->silent);
    }
    pool_give_back(pool, channel);
    destination_clear(&destination);
    return ready;
}

bool search_finds_preferred(struct pool *pool, uint64_t limit)
{
    char problem[PROBLEM_SIZE];
    struct addresses *addresses = nodes_list(pool->nodes, limit, problem);
    /* One address at a time, so that no call waits for more. */
    const struct place *first = addresses == NULL || addresses->count == 0 ? NULL : addresses->places;
    bool found = first != NULL && !first->node.standby && first->health == HEALTHY && is_ready(pool, first, limit);
    free(addresses);
    return found;
}
