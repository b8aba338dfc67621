// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_CONFIGFILE_H
#define FERROHSM_CONFIGFILE_H

#include <stdbool.h>

#include "introduction.h"
#include "os.h"

/* A value as written, and without its quotes and comment. Both are empty if the file does not set the key. */
struct config_value {
    char written[PATH_MAX];
    char value[PATH_MAX];
};

#define UNUSED_SIZE 512

/* The settings that the C library needs. org.ferrohsm.core.config.ConfigFile reads all of them. */
struct config_file {
    struct config_value mode;
    struct config_value socket;
    struct config_value store;
    struct config_value profile;
    struct config_value remote;
    struct config_value remote_timeout;
    struct config_value call_timeout;
    struct config_value wait;
    struct config_value purpose;
    /* The caller's settings but the purpose, as C_Initialize sends them. */
    char lines[SETTINGS_SIZE - PURPOSE_LINE_SIZE];
    /* The keys that only the process with the tokens reads, separated by commas. */
    char unused[UNUSED_SIZE];
    /* Whether Java will reject the file: it has a malformed line, or an unknown or duplicate key. */
    bool odd;
    /* Whether it has relative paths. */
    bool relative;
};

/* Parses the text in place. */
void config_file_parse(struct config_file *file, char *text);

/* Trims white space in place, including the kinds that editors and mail programs insert. */
char *config_strip(char *text);

/* The value of a setting in which # begins no comment. */
const char *config_prose_of(const struct config_value *line);

/* Whether it is ~ or begins with ~ and a separator. */
bool config_is_at_home(const char *path);

/* Reads a value as org.ferrohsm.core.text.Setting does. False if it is too long. */
bool config_value_of(char value[PATH_MAX], const char *written);

#endif
