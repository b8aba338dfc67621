// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "move.h"

#include <string.h>

#include "replay.h"
#include "waiting.h"

/* How long a move waits for other threads' calls. An answer that comes later and changes the state causes another move. */
#define GRACE (SECOND / 2)
/* If no other node was ready, calls fail for so long without looking again. */
#define LOOK_AGAIN SECOND
#define REFRESH SECOND
#define RENEW_AGAIN (30 * SECOND)
#define RETURN_AGAIN (30 * SECOND)

bool trip_has_ended(const struct trip *trip)
{
    return trip->application != trip->client->application || trip->client->introduction[0] == '\0';
}

uint64_t trip_deadline(struct trip *trip)
{
    trip->deadline = trip->deadline != 0 ? trip->deadline : earlier(bell_time() + trip->client->timeout, trip->limit);
    return trip->deadline;
}

/* Gives a new application the state. An object that it refuses is lost. */
static enum attachment restore(struct channel *channel, struct search *search)
{
    struct trip *trip = search->argument;
    struct client *client = trip->client;
    struct answer answer = {0};
    struct script script = {0};
    struct request failed;
    pthread_mutex_lock(&client->lock);
    state_write(&client->state, &script);
    search->version = client->state.version;
    pthread_mutex_unlock(&client->lock);
    struct requests calls = script_requests(&script);
    bool going = !script.failed || channel_fail(channel, "there is no memory for the program's state");
    while (going && calls.in.at < calls.in.end) {
        going = replay(channel, 0, &calls, &answer, &failed) == ANSWERED;
        if (going && answer.rv != CKR_OK) {
            pthread_mutex_lock(&client->lock);
            going = !trip_has_ended(trip) && (answer.flags & (ANSWER_NOT_RUN | ANSWER_UNAVAILABLE)) == 0 && state_lose_object(&client->state, &failed);
            pthread_mutex_unlock(&client->lock);
            if (!going) {
                channel_refused(channel, &answer);
            }
        }
    }
    script_free(&script);
    answer_free(&answer);
    return going ? ATTACHED : NODE_NOT_READY;
}

/* Finds a node and gives it the state. */
static CK_RV find_node(struct trip *trip, enum reach reach)
{
    struct client *client = trip->client;
    struct search search = {.pool = &client->pool, .reach = reach, .deadline = trip_deadline(trip), .limit = trip->limit, .home = client->home,
        .would_lose = state_would_lose(&client->state), .may_stay = client->current != 0, .count = state_next_count(&client->state), .restore = restore,
        .argument = trip};
    strcpy(search.introduction, client->introduction);
    pthread_mutex_unlock(&client->lock);
    CK_RV rv = search_run(&search);
    pthread_mutex_lock(&client->lock);
    if (trip_has_ended(trip)) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    if (rv == CKR_OK) {
        state_moved(&client->state, search.count, search.resumed);
        client->home = search.home;
        client->current = search.version == client->state.version ? search.home.move : 0;
        client->next_return = bell_time() + RETURN_AGAIN;
    }
    return rv;
}

/* Whether the node, although it has this trouble, is still the best place. Asked when other threads' calls have had their time. */
static bool stays(const struct trip *trip, enum trouble trouble)
{
    const struct client *client = trip->client;
    if (trouble == ON_STANDBY) {
        return client->calls_under_way > 0 || state_would_lose(&client->state);
    }
    return trouble == STOPPING && (trip->flags & REQUEST_STAY) == 0 && client->state.unkept_operations > 0;
}

CK_RV move(struct trip *trip, enum trouble trouble)
{
    struct client *client = trip->client;
    if (client->moving || (client->current != 0 && client->current != trip->move)) {
        return CKR_OK;
    }
    /* A node that cannot serve now still has the session objects, so it is only left for one that can. */
    bool must_leave = trouble == BROKEN || trouble == STOPPING || client->current == 0;
    if (!must_leave && client->looked_in_vain != 0 && bell_time() - client->looked_in_vain < LOOK_AGAIN) {
        return CKR_DEVICE_ERROR;
    }
    client->moving = true;
    uint64_t until = earlier(bell_time() + GRACE, trip->limit);
    while (client->calls_under_way > 0 && await_signal(&client->changed, &client->lock, until)) {
    }
    if (trip_has_ended(trip)) {
        return CKR_CRYPTOKI_NOT_INITIALIZED;
    }
    CK_RV rv = CKR_OK;
    if (!stays(trip, trouble)) {
        client->current = must_leave ? 0 : client->current;
        rv = find_node(trip, trouble == ON_STANDBY ? ONLY_PREFERRED : must_leave && !trip->one_round ? UNTIL_DEADLINE : ONE_ROUND);
    }
    if (!trip_has_ended(trip)) {
        client->looked_in_vain = rv != CKR_OK ? bell_time() : 0;
        client->moving = false;
        pthread_cond_broadcast(&client->changed);
    }
    return rv;
}

CK_RV move_await(struct trip *trip)
{
    struct client *client = trip->client;
    while (client->moving && !trip_has_ended(trip) && await_signal(&client->changed, &client->lock, trip_deadline(trip))) {
    }
    return trip_has_ended(trip) ? CKR_CRYPTOKI_NOT_INITIALIZED : client->moving ? CKR_DEVICE_ERROR : CKR_OK;
}

/* Upkeep must leave the call most of its time. */
static uint64_t limit_of_upkeep(const struct trip *trip, uint64_t now)
{
    return trip->limit == NEVER || trip->limit < now ? trip->limit : now + (trip->limit - now) / 2;
}

static void renew(struct trip *trip, uint64_t now)
{
    struct client *client = trip->client;
    bool may_join = now >= client->next_renewal;
    client->next_refresh = now + REFRESH;
    client->next_renewal = may_join ? now + RENEW_AGAIN : client->next_renewal;
    pthread_mutex_unlock(&client->lock);
    nodes_refresh(&client->nodes, true);
    bool renewed = may_join && pool_renew(&client->pool, limit_of_upkeep(trip, now));
    pthread_mutex_lock(&client->lock);
    client->next_renewal = renewed ? 0 : client->next_renewal;
}

static void leave_standby(struct trip *trip, uint64_t now)
{
    struct client *client = trip->client;
    client->next_return = now + RETURN_AGAIN;
    trip->move = client->current;
    pthread_mutex_unlock(&client->lock);
    bool ready = search_finds_preferred(&client->pool, limit_of_upkeep(trip, now));
    pthread_mutex_lock(&client->lock);
    if (ready && !trip_has_ended(trip) && client->current != 0) {
        move(trip, ON_STANDBY);
        trip->deadline = 0;
    }
}

void move_if_due(struct trip *trip)
{
    struct client *client = trip->client;
    uint64_t now = bell_time();
    if (client->current != 0 && now >= client->next_refresh) {
        renew(trip, now);
    }
    if (client->current != 0 && client->home.standby && now >= client->next_return && !state_would_lose(&client->state)) {
        leave_standby(trip, now);
    }
}
