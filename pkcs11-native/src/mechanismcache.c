// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "mechanismcache.h"

#include <pthread.h>
#include <string.h>

#include "functions.h"

#define MECHANISMS_MAX ((size_t) 1024)
/* A row is the type, and then the three numbers of CK_MECHANISM_INFO. */
#define NUMBER sizeof(uint64_t)
#define ROW (4 * NUMBER)

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static struct stamp stamp;
static uint64_t slot;
static size_t count;
static unsigned char rows[MECHANISMS_MAX * ROW];

static void in_child(void)
{
    pthread_mutex_init(&lock, NULL);
}

__attribute__((constructor)) static void watch_forks(void)
{
    pthread_atfork(NULL, NULL, in_child);
}

static bool answer_list(const struct exchange *exchange, struct call *in, CK_RV *rv)
{
    bool fits = get_u32(in) >= count;
    struct call answer = exchange_answer(exchange, RESPONSE_C_GetMechanismList);
    put_byte(&answer, fits);
    put_u32(&answer, (uint32_t) count);
    for (size_t i = 0; fits && i < count; i++) {
        put_bytes(&answer, rows + i * ROW, NUMBER);
    }
    *rv = exchange_answered(exchange, &answer);
    return true;
}

/* The daemon says why a mechanism is missing. */
static bool answer_info(const struct exchange *exchange, struct call *in, CK_RV *rv)
{
    const unsigned char *type = get_bytes(in, NUMBER);
    for (size_t i = 0; type != NULL && i < count; i++) {
        if (memcmp(rows + i * ROW, type, NUMBER) == 0) {
            struct call answer = exchange_answer(exchange, RESPONSE_C_GetMechanismInfo);
            put_bytes(&answer, rows + i * ROW + NUMBER, ROW - NUMBER);
            *rv = exchange_answered(exchange, &answer);
            return true;
        }
    }
    return false;
}

static void keep(struct batch *batch)
{
    size_t length = batch->prefetched.end - batch->prefetched.at;
    if (length >= ROW && length <= sizeof rows) {
        pthread_mutex_lock(&lock);
        memcpy(rows, get_bytes(&batch->prefetched, length), length);
        count = length / ROW;
        slot = batch->subject;
        stamp = batch->stamp;
        pthread_mutex_unlock(&lock);
    }
}

void mechanism_cache_forget(void)
{
    pthread_mutex_lock(&lock);
    stamp = (struct stamp){0};
    pthread_mutex_unlock(&lock);
}

CK_RV mechanism_cache_call(const struct exchange *exchange)
{
    CK_RV rv = CKR_OK;
    struct batch batch = {.prefetch = PREFETCH_MECHANISMS};
    struct call in = exchange_parts(exchange);
    get_u64(&in, &batch.subject);
    pthread_mutex_lock(&lock);
    bool answered = slot == batch.subject && stamp_is_current(&stamp)
        && (exchange->id == CALL_C_GetMechanismList ? answer_list(exchange, &in, &rv) : answer_info(exchange, &in, &rv));
    pthread_mutex_unlock(&lock);
    if (!answered) {
        rv = batch_send(&batch, exchange);
        keep(&batch);
        batch_end(&batch, exchange);
    }
    return rv;
}
