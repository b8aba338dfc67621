// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "trip.h"

#include <string.h>

#include "debug.h"
#include "family.h"
#include "functions.h"
#include "move.h"
#include "names.h"
#include "replay.h"

#define REQUEST_MAX ((size_t) 64 << 20)
/* After a quiet time, a connection may be dead without anybody knowing. */
#define QUIET (30 * SECOND)

static enum trouble trouble_of(enum delivery delivery, const struct answer *answer)
{
    return delivery != ANSWERED                    ? BROKEN
        : (answer->flags & ANSWER_NOT_RUN) != 0     ? STOPPING
        : (answer->flags & ANSWER_UNAVAILABLE) != 0 ? UNAVAILABLE
                                                    : NO_TROUBLE;
}

static struct operations *operations_of(const struct trip *trip)
{
    return trip_has_ended(trip) ? NULL : state_operations(&trip->client->state, exchange_subject(trip->exchange));
}

/* Begins the session's operations again, if this node does not have them. Idle sessions so cost a move nothing. */
static enum trouble resume_operations(struct trip *trip, struct channel *channel)
{
    pthread_mutex_t *lock = &trip->client->lock;
    enum trouble trouble = NO_TROUBLE;
    pthread_mutex_lock(lock);
    for (struct operations *operations; trouble == NO_TROUBLE && (operations = operations_of(trip)) != NULL;) {
        struct script script = {0};
        struct request failed;
        CK_FLAGS flag = operations_replay(operations, exchange_subject(trip->exchange), trip->move, &script);
        if (flag == 0) {
            break;
        }
        pthread_mutex_unlock(lock);
        struct requests calls = script_requests(&script);
        bool whole = !script.failed;
        trouble = whole ? trouble_of(replay(channel, trip->flags, &calls, &trip->answer, &failed), &trip->answer) : NO_TROUBLE;
        script_free(&script);
        pthread_mutex_lock(lock);
        if (trouble == NO_TROUBLE && (operations = operations_of(trip)) != NULL) {
            operations_replayed(operations, flag, whole && trip->answer.rv == CKR_OK);
        }
    }
    pthread_mutex_unlock(lock);
    return trouble;
}

/* A call that is sent into a dead connection could not be told from one that has run. */
static enum trouble ping(struct trip *trip, struct channel *channel)
{
    static const unsigned char GET_INFO[] = {0, 0, 0, CALL_C_GetInfo, 0, 0, 0, 0};
    if (bell_time() - channel->heard < QUIET) {
        return NO_TROUBLE;
    }
    return trouble_of(channel_call(channel, trip->flags & REQUEST_STAY, GET_INFO, sizeof GET_INFO, &trip->answer), &trip->answer);
}

static enum trouble send_call(struct trip *trip, struct channel *channel)
{
    const struct exchange *exchange = trip->exchange;
    enum trouble trouble = resume_operations(trip, channel);
    if (trouble == NO_TROUBLE) {
        enum delivery delivery = channel_call(channel, trip->flags, exchange->message->data, exchange->request, &trip->answer);
        trouble = trouble_of(delivery, &trip->answer);
        trip->flags |= delivery == UNANSWERED || trouble == UNAVAILABLE ? REQUEST_REPEAT : 0;
    }
    return trouble;
}

static bool is_refusal(const struct answer *answer)
{
    return answer->rv == CKR_USER_NOT_LOGGED_IN || answer->rv == CKR_PIN_INCORRECT;
}

/* `would_lose` makes it worth asking a node twice: a firewall may have forgotten only the connection, and a node that beats may only be slow. */
static enum trouble travel(struct trip *trip, uint64_t address, bool would_lose)
{
    struct client *client = trip->client;
    enum trouble trouble = BROKEN;
    uint64_t credential = 0;
    bool again = true;
    for (int tries = 0; again && tries < TRIES; tries++) {
        struct channel *channel = bell_time() < trip->limit ? pool_take(&client->pool, trip->move, trip->limit) : NULL;
        if (channel == NULL) {
            return bell_time() >= trip->limit ? OUT_OF_TIME : BROKEN;
        }
        trouble = ping(trip, channel);
        again = trouble == BROKEN && (!channel->silent || (would_lose && tries == 0));
        trouble = trouble == NO_TROUBLE ? send_call(trip, channel) : trouble;
        if (trouble == BROKEN) {
            debug("lost a connection to the node: %s", channel->reason);
        }
        if (channel->silent && !again && !(channel->overdue && would_lose)) {
            family_note_failure(address, true);
        }
        credential = channel->credential;
        pool_give_back(&client->pool, channel);
    }
    if (trouble == NO_TROUBLE && is_refusal(&trip->answer)) {
        nodes_refresh(&client->nodes, false);
        return nodes_credential(&client->nodes) != credential ? NEW_CREDENTIAL : NO_TROUBLE;
    }
    return trouble;
}

static void note_answer(struct trip *trip)
{
    struct client *client = trip->client;
    unsigned long before = client->state.version;
    state_note(&client->state, trip->exchange, &trip->answer, trip->move);
    bool missed_by_move = trip->move != client->current && client->state.version != before;
    client->current = missed_by_move ? 0 : client->current;
}

/* Sends the call to the node in use, and notes its answer. Called with the lock, which it releases meanwhile. */
static enum trouble attempt(struct trip *trip)
{
    struct client *client = trip->client;
    uint64_t address = client->home.key;
    bool would_lose = state_would_lose(&client->state);
    trip->move = client->current;
    trip->flags = (trip->flags & REQUEST_REPEAT) | (client->state.unkept_operations > 0 ? REQUEST_STAY : 0);
    client->calls_under_way++;
    pthread_mutex_unlock(&client->lock);
    enum trouble trouble = travel(trip, address, would_lose);
    pthread_mutex_lock(&client->lock);
    if (trip_has_ended(trip)) {
        return BROKEN;
    }
    if (--client->calls_under_way == 0 && client->moving) {
        pthread_cond_broadcast(&client->changed);
    }
    bool late = trip->move != client->current;
    if (trouble == BROKEN && !late) {
        /* What the node has made of the call is unknown, so no call may reach the application of that move again. */
        client->current = 0;
    }
    if (trouble == NO_TROUBLE && late && trip->answer.rv != CKR_OK) {
        /* The move itself may have caused the error, by ending the earlier application. */
        trip->flags |= REQUEST_REPEAT;
        return BROKEN;
    }
    if (trouble == NO_TROUBLE) {
        note_answer(trip);
    }
    return trouble;
}

/* CKR_OK if the trip has an answer. */
static CK_RV persist(struct trip *trip)
{
    struct client *client = trip->client;
    move_if_due(trip);
    CK_RV rv = move_await(trip);
    while (rv == CKR_OK) {
        enum trouble trouble = attempt(trip);
        if (trouble == NO_TROUBLE || trip_has_ended(trip)) {
            return trouble == NO_TROUBLE ? CKR_OK : CKR_CRYPTOKI_NOT_INITIALIZED;
        }
        rv = bell_time() < trip_deadline(trip) ? move(trip, trouble) : CKR_DEVICE_ERROR;
        rv = rv == CKR_OK ? move_await(trip) : rv;
        bool stayed = !trip_has_ended(trip) && client->current != 0 && trip->move == client->current;
        if (stayed && trouble == NEW_CREDENTIAL) {
            note_answer(trip);
            return CKR_OK;
        }
        /* Another thread has looked in vain. The same application must not get parts of a batch twice. */
        rv = stayed && trouble == UNAVAILABLE ? CKR_DEVICE_ERROR : rv;
    }
    return rv;
}

static void explain(struct trip *trip, CK_RV rv)
{
    struct requests requests = requests_of(trip->exchange);
    struct request last = {0};
    int length;
    const char *reason = answer_reason(&trip->answer, &length);
    while (!last.last && requests_next(&requests, &last)) {
    }
    if (rv == CKR_DEVICE_ERROR && bell_time() >= trip->limit) {
        debug("%s: CKR_DEVICE_ERROR: no answer within remote.call-timeout; a change may still take effect", name_of_call(last.id));
    } else if (trip->answer.rv != CKR_OK && length > 0) {
        debug("%s: %s: %.*s", name_of_call(last.id), name_of_result(trip->answer.rv), length, reason);
    }
}

static CK_RV hand_over(struct trip *trip)
{
    const struct exchange *exchange = trip->exchange;
    size_t length = trip->answer.end - trip->answer.options;
    CK_RV rv = message_reserve(exchange->message, length, exchange->request);
    if (rv == CKR_OK) {
        memcpy(exchange->message->data, trip->answer.buffer.data + trip->answer.options, length);
        *exchange->response = length;
    }
    return rv;
}

CK_RV trip_call(struct client *client, const struct exchange *exchange, uint64_t limit)
{
    struct trip trip = {.client = client, .exchange = exchange, .limit = limit};
    struct state *state = &client->state;
    bool opens = exchange_opens_session(exchange);
    pthread_mutex_lock(&client->lock);
    trip.application = client->application;
    state->openings += opens && !trip_has_ended(&trip);
    /* Closing needs no node: the next one will not hear of the session. */
    bool closed = client->current == 0 && state_close_sessions(state, exchange);
    CK_RV rv = closed ? CKR_OK : exchange->request > REQUEST_MAX ? CKR_DEVICE_MEMORY : persist(&trip);
    if (!trip_has_ended(&trip)) {
        state->openings -= opens;
        closed |= rv != CKR_OK && client->current == 0 && state_close_sessions(state, exchange);
    }
    struct operations *operations = rv != CKR_OK ? operations_of(&trip) : NULL;
    if (operations != NULL) {
        operations_abandon(operations, exchange);
    }
    pthread_mutex_unlock(&client->lock);
    if ((rv != CKR_OK || trip.answer.rv != CKR_OK) && debug_wanted()) {
        explain(&trip, rv);
    }
    if (closed) {
        struct call answer = exchange_answer(exchange, "");
        rv = exchange_answered(exchange, &answer);
    } else if (rv == CKR_OK) {
        rv = hand_over(&trip);
    } else if (rv == CKR_PIN_INCORRECT && exchange->id != CALL_C_Login && exchange->id != CALL_C_LoginUser) {
        rv = CKR_USER_NOT_LOGGED_IN;
    }
    answer_free(&trip.answer);
    return rv == CKR_GENERAL_ERROR || rv == CKR_ARGUMENTS_BAD ? CKR_DEVICE_ERROR : rv;
}

CK_RV trip_connect(struct client *client, uint64_t limit, bool one_round)
{
    struct trip trip = {.client = client, .limit = limit, .one_round = one_round};
    pthread_mutex_lock(&client->lock);
    trip.application = client->application;
    CK_RV rv = trip_has_ended(&trip) ? CKR_CRYPTOKI_NOT_INITIALIZED : move(&trip, BROKEN);
    rv = rv == CKR_OK ? move_await(&trip) : rv;
    rv = rv == CKR_OK && client->home.move == 0 ? CKR_DEVICE_ERROR : rv;
    pthread_mutex_unlock(&client->lock);
    return rv;
}
