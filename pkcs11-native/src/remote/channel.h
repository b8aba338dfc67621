// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_CHANNEL_H
#define FERROHSM_CHANNEL_H

#include <stdbool.h>
#include <stdint.h>

#include "answer.h"
#include "descriptor.h"
#include "introduction.h"
#include "remotefile.h"
#include "tcp.h"
#include "tls.h"

#define NODE_NAME_SIZE 256

/* One connection to a node, for one thread at a time (docs/spec/remote.md, "Connections"). Initially all zeros but its limit. */
struct channel {
    struct descriptor socket;
    struct tls *tls;
    uint32_t number;
    /* When it last made progress. */
    uint64_t heard;
    /* When it fails even if the node is alive, or NEVER. */
    uint64_t limit;
    /* The credential's fingerprint, and its end in seconds since 1970. */
    uint64_t credential;
    CK_ULONG credential_ends;
    /* What the answer to C_Attach said: the node's name, if any; whether it had this application. */
    char node[NODE_NAME_SIZE];
    bool resumed;
    /* Whether it has failed or ended, and why. */
    bool broken;
    bool untrusted;
    /* Whether waiting for it has failed, and whether that was because of the limit. */
    bool silent;
    bool overdue;
    char reason[TLS_REASON_SIZE];
};

/* Where a connection goes, and what its C_Attach says. */
struct destination {
    union address address;
    /* Its name in family.h. */
    uint64_t key;
    /* The node as the file names it, for messages. */
    char label[HOST_SIZE + sizeof "[]:65535"];
    char name[HOST_SIZE];
    char credential[CREDENTIAL_SIZE];
    char *ca;
    char introduction[INTRODUCTION_SIZE];
    CK_ULONG move;
    uint64_t count;
    /* The earlier move whose application it resumes, or 0. */
    CK_ULONG resumes;
    /* The node that has the application, if that matters and is known, and the fingerprint of the credential that it has accepted. */
    char node[NODE_NAME_SIZE];
    uint64_t accepted;
};

/* Wipes it, and frees its CA. */
void destination_clear(struct destination *destination);

uint64_t credential_fingerprint(const char *credential);

/* Of several tries, the last in this order counts. */
enum attachment {
    NODE_UNTRUSTED,
    NODE_NOT_READY,
    CREDENTIAL_REFUSED,
    SETTING_REFUSED,
    ATTACHED
};

/* A load balancer can lead to another node each time. So an address is tried several times, and more often if only one node will do. */
enum { TRIES = 4, TRIES_FOR_OWN_NODE = 16 };

/* Connects, in place of any earlier connection, and begins the application of that move or joins it. */
enum attachment channel_attach(struct channel *channel, const struct destination *destination, bool join);

/* Whether it is worth trying the address again after a failure. */
bool channel_may_lead_elsewhere(const struct channel *channel, const struct destination *destination);

bool channel_join(struct channel *channel, const struct destination *destination, unsigned tries);

/* Begins an application of its own, with these settings. */
enum attachment channel_probe(struct channel *channel, struct destination *destination, const char *settings, unsigned tries);

/* Whether an idle connection is still open, as far as is known here. */
bool channel_is_open(struct channel *channel);

enum { REQUEST_REPEAT = 1, REQUEST_STAY = 2 };

enum delivery {
    ANSWERED,
    NOT_SENT,
    UNANSWERED /* the call may have run, or may still run */
};

/* Replaces what `answer` had. The request stays as it is. */
enum delivery channel_call(struct channel *channel, unsigned flags, const unsigned char *request, size_t length, struct answer *answer);

/* Both mark it as broken, the second with the node's reason for an answer. The first returns false. */
bool channel_fail(struct channel *channel, const char *reason);
void channel_refused(struct channel *channel, struct answer *answer);

void channel_close(struct channel *channel);

#endif
