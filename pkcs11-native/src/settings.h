// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_SETTINGS_H
#define FERROHSM_SETTINGS_H

#include <stdbool.h>

#include "configfile.h"
#include "fingerprint.h"
#include "os.h"

#define STORE_IN_FILE "sqlite:"

enum mode { MODE_AUTO, MODE_EMBEDDED, MODE_DAEMON };

/* The part of the configuration (docs/reference/configuration.md) that the C library needs; Java reads the rest. */
struct settings {
    enum mode mode;
    /* The remote file or folder as an absolute path, or empty; the seconds for which a call looks for a node, and that it may take or 0. */
    char remote[PATH_MAX];
    unsigned remote_timeout;
    unsigned call_timeout;
    /* The caller's settings, as C_Initialize sends them. */
    char lines[SETTINGS_SIZE];
    /* The keys of the file that only the process with the tokens reads; whether it has a line that cannot be understood. */
    char unused[UNUSED_SIZE];
    bool odd;
    /* The daemon's possible sockets, in search order. */
    char sockets[2][PATH_MAX];
    int socket_count;
    bool socket_named;
    /* The store's URL, with an absolute path; whether FERROHSM_STORE names it. */
    char store[PATH_MAX];
    bool store_named;
    /* Whether that variable or the file names it. */
    bool store_set;
    /* FERROHSM_STORE for a private daemon, or empty. */
    char store_variable[PATH_MAX];
    /* Whether SOFTHSM2_CONF is set, and the environment does not say where the tokens are: see keeptokens.h. */
    bool keeps_tokens;
    /* Whether the daemon is that of the drop-in for SoftHSM2, which serves all token folders and reads no configuration. */
    bool for_folders;
    /* Whether the file is valid and leaves new tokens with the default profile. */
    bool plain;
    /* The base for relative paths in the file: the working folder, or / if it has none. */
    char folder[PATH_MAX];
    /* The configuration file that FERROHSM_CONF names, as an absolute path, or empty. */
    char named_file[PATH_MAX];
    /* A hash of the configuration file's text. */
    struct fingerprint text;
};

/*
 * Reads FERROHSM_MODE, FERROHSM_SOCKET, FERROHSM_STORE, FERROHSM_REMOTE and the configuration file. Logs and returns false if
 * they are invalid.
 */
bool settings_read(struct settings *settings);

/* Logs the settings that have no effect, for a program that uses a cluster or the machine's daemon. */
void settings_report_unused(const struct settings *settings);

/* The path of a store in a file, NULL for any other. */
const char *settings_store_file(const struct settings *settings);

/* Whether the store is missing but could be created. Otherwise C_Initialize must open it, or report the problem. */
bool settings_lack_store(const struct settings *settings);

#endif
