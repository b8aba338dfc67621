// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "family.h"

#include <stdatomic.h>
#include <string.h>

#include "bell.h"
#include "fingerprint.h"
#include "tcp.h"

#define MOST_FAILURES 256
#define SHORTEST_PENALTY (30 * SECOND)
#define LONGEST_PENALTY (300 * SECOND)
/* Longer than it takes to find an address silent. */
#define ATTEMPT (5 * SECOND)

struct failure {
    _Atomic uint64_t key;
    _Atomic uint64_t until;
    _Atomic uint64_t penalty;
    atomic_bool silent;
};

struct offer {
    atomic_char credential[CREDENTIAL_SIZE];
    /* Tells a whole credential from one that is half written. */
    _Atomic uint64_t checksum;
};

static struct family {
    struct failure failures[MOST_FAILURES];
    struct offer offers[MOST_TOKENS];
} *_Atomic family;

void family_begin(void)
{
    if (family == NULL) {
        family = os_shared_memory(sizeof *family);
    }
}

static struct failure *find(uint64_t key)
{
    for (size_t i = 0; family != NULL && i < MOST_FAILURES; i++) {
        if (family->failures[i].key == key) {
            return &family->failures[i];
        }
    }
    return NULL;
}

/* Takes the place that ends first, which is a free one if there is any. */
static struct failure *add(uint64_t key)
{
    struct failure *oldest = family->failures;
    for (size_t i = 1; i < MOST_FAILURES; i++) {
        oldest = family->failures[i].until < oldest->until ? &family->failures[i] : oldest;
    }
    oldest->penalty = 0;
    oldest->until = 0;
    oldest->key = key;
    return oldest;
}

enum health family_health(uint64_t key)
{
    const struct failure *failure = find(key);
    return failure == NULL || bell_time() >= failure->until ? HEALTHY : failure->silent ? SILENT : FAILED;
}

void family_note_failure(uint64_t key, bool silent)
{
    if (family == NULL) {
        return;
    }
    struct failure *failure = find(key);
    failure = failure != NULL ? failure : add(key);
    failure->silent = silent;
    uint64_t now = bell_time();
    /* One outage is met by many rounds and many processes, and counts once. */
    if (failure->until <= now + ATTEMPT) {
        uint64_t doubled = 2 * failure->penalty;
        failure->penalty = doubled < SHORTEST_PENALTY ? SHORTEST_PENALTY : doubled < LONGEST_PENALTY ? doubled : LONGEST_PENALTY;
        failure->until = now + failure->penalty;
    }
}

void family_note_success(uint64_t key)
{
    for (struct failure *failure; (failure = find(key)) != NULL;) {
        failure->key = 0;
        failure->until = 0;
    }
}

void family_note_attempt(uint64_t key)
{
    struct failure *failure = find(key);
    uint64_t now = bell_time();
    if (failure != NULL && failure->until <= now) {
        failure->until = now + ATTEMPT;
    }
}

static uint64_t checksum_of(const char *path, const char *credential)
{
    struct fingerprint checksum;
    fingerprint_begin(&checksum);
    fingerprint_add_text(&checksum, path);
    fingerprint_add_text(&checksum, credential);
    return checksum.value;
}

void family_offer(size_t token, const char *path, const char credential[CREDENTIAL_SIZE])
{
    if (family != NULL) {
        for (size_t i = 0; i < CREDENTIAL_SIZE; i++) {
            family->offers[token].credential[i] = credential[i];
        }
        family->offers[token].checksum = checksum_of(path, credential);
    }
}

bool family_take(size_t token, const char *path, char credential[CREDENTIAL_SIZE])
{
    char copy[CREDENTIAL_SIZE] = "";
    for (size_t i = 0; family != NULL && i + 1 < CREDENTIAL_SIZE; i++) {
        copy[i] = family->offers[token].credential[i];
    }
    bool whole = family != NULL && family->offers[token].checksum == checksum_of(path, copy);
    if (whole) {
        memcpy(credential, copy, sizeof copy);
    }
    explicit_bzero(copy, sizeof copy);
    return whole;
}
