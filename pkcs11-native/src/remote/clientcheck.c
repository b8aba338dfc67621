// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* ferrohsm-client-check: tries each node as the library would, on machines that have no Java for `ferrohsm doctor`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "bell.h"
#include "client.h"
#include "debug.h"
#include "functions.h"
#include "settings.h"
#include "tlslibrary.h"

#define DAY (24 * 60 * 60)
#define USAGE \
    "Usage: ferrohsm-client-check [FILE]\n" \
    "Connects to each address of a remote file, or of all in a folder: FILE, FERROHSM_REMOTE or the setting `remote`.\n" \
    "Exits with 0 if all are ready, with 1 if some are not, and with 2 if the file cannot be used.\n"

enum { ALL_READY, NOT_ALL_READY, UNUSABLE };

/* The second ping is timed, because the node may have had to load code for the first. */
static bool measure(struct channel *channel, double *milliseconds)
{
    static const unsigned char GET_INFO[] = {0, 0, 0, CALL_C_GetInfo, 0, 0, 0, 0};
    struct answer answer = {0};
    for (int i = 0; i < 2 && !channel->broken; i++) {
        uint64_t start = bell_time();
        if (channel_call(channel, 0, GET_INFO, sizeof GET_INFO, &answer) == ANSWERED && answer.rv != CKR_OK) {
            channel_refused(channel, &answer);
        }
        *milliseconds = (double) (bell_time() - start) / 1e6;
    }
    answer_free(&answer);
    return !channel->broken;
}

static bool check(struct nodes *nodes, const struct place *place, const char *settings)
{
    static const char *const VERDICTS[] = {[ATTACHED] = "not ready", [NODE_NOT_READY] = "not ready", [NODE_UNTRUSTED] = "not trusted",
        [CREDENTIAL_REFUSED] = "refuses the credential", [SETTING_REFUSED] = "refuses a setting"};
    struct destination node = {0};
    struct channel channel = {.limit = NEVER};
    double milliseconds = 0;
    nodes_describe(nodes, place, &node);
    enum attachment result = channel_probe(&channel, &node, settings, 1);
    bool ready = result == ATTACHED && measure(&channel, &milliseconds);
    debug_make_printable(channel.reason, strlen(channel.reason));
    debug_make_printable(channel.node, strlen(channel.node));
    if (ready) {
        unsigned long now = (unsigned long) time(NULL);
        printf("%s: ready, round trip %.1f ms, credential valid for %lu more days, node %s%s\n", node.label, milliseconds,
            channel.credential_ends > now ? (channel.credential_ends - now) / DAY : 0, channel.node, place->node.standby ? ", standby" : "");
    } else {
        printf("%s: %s: %s\n", node.label, VERDICTS[result], channel.reason);
    }
    channel_close(&channel);
    destination_clear(&node);
    return ready;
}

static bool check_all(struct nodes *nodes, const char *settings)
{
    char problem[PROBLEM_SIZE] = "";
    struct addresses *addresses = nodes_list(nodes, NEVER, problem);
    bool all_ready = problem[0] == '\0';
    if (!all_ready) {
        puts(problem);
    }
    for (size_t i = 0; addresses != NULL && i < addresses->count; i++) {
        all_ready &= check(nodes, &addresses->places[i], settings);
    }
    free(addresses);
    return all_ready;
}

static int check_tokens(const char *settings)
{
    bool all_ready = true;
    for (size_t token = 0; token < clients_count(); token++) {
        struct nodes *nodes = &clients_get(token)->nodes;
        if (clients_are_in_folder()) {
            char path[PATH_MAX];
            debug_make_printable(strcpy(path, nodes->source.path), strlen(nodes->source.path));
            printf("slot %zu: %s\n", token, path);
        }
        all_ready &= check_all(nodes, settings);
    }
    return all_ready ? ALL_READY : NOT_ALL_READY;
}

/* This program lies in the folder `native`, beside the TLS library. */
static bool load_tls(void)
{
    char path[PATH_MAX];
    if (realpath("/proc/self/exe", path) == NULL) {
        perror("/proc/self/exe");
        return false;
    }
    *strrchr(path, '/') = '\0';
    return tls_library_load_from(path);
}

int main(int count, char **arguments)
{
    static struct settings settings;
    if (count > 2 || (count == 2 && arguments[1][0] == '-')) {
        bool asked = count == 2 && (strcmp(arguments[1], "--help") == 0 || strcmp(arguments[1], "-h") == 0);
        fputs(USAGE, asked ? stdout : stderr);
        return asked ? EXIT_SUCCESS : UNUSABLE;
    }
    setenv("FERROHSM_DEBUG", "1", 1);
    if (count == 1 && !settings_read(&settings)) {
        return UNUSABLE;
    }
    const char *path = count == 2 ? arguments[1] : settings.remote;
    if (*path == '\0') {
        debug("no remote file is set: give its path, or set FERROHSM_REMOTE");
        return UNUSABLE;
    }
    if (!clients_open(path) || !load_tls()) {
        return UNUSABLE;
    }
    printf("TLS: %s\n", tls_library.version());
    settings_report_unused(&settings);
    return check_tokens(settings.lines);
}
