// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "config.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "configfile.h"
#include "debug.h"
#include "environment.h"
#include "homefolder.h"

#define DEFAULT_FOLDER "/var/lib/softhsm/tokens"
#define USERS_FILE "/.config/softhsm2/softhsm2.conf"
#define FILE_MAX ((size_t) 1 << 20)

static const struct {
    const char *name;
    CK_MECHANISM_TYPE type;
} known[] = {
#include "mechanismnames.inc"
};

static void add_mechanism(struct softhsm2_config *config, const char *name)
{
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcmp(known[i].name, name) == 0 && config->mechanism_count < MOST_MECHANISMS) {
            config->mechanisms[config->mechanism_count++] = known[i].type;
            return;
        }
    }
    debug("the mechanism \"%s\" in slots.mechanisms is ignored", name);
}

static void take_mechanisms(struct softhsm2_config *config, char *list)
{
    bool all = strcmp(list, "ALL") == 0;
    config->mechanism_count = 0;
    config->lists_allowed = !all && *list != '-';
    list += *list == '-';
    for (char *name; !all && (name = strsep(&list, ",")) != NULL;) {
        add_mechanism(config, config_strip(name));
    }
}

static void take(struct softhsm2_config *config, const char *key, char *value)
{
    if (strcmp(key, "directories.tokendir") == 0) {
        /* A path that is cut short could name another folder. */
        snprintf(config->token_folder, PATH_MAX, "%s", strlen(value) < PATH_MAX ? value : "");
    } else if (strcmp(key, "slots.removable") == 0) {
        config->removable = strcasecmp(value, "true") == 0;
    } else if (strcmp(key, "slots.mechanisms") == 0) {
        take_mechanisms(config, value);
    } else {
        debug("%s in softhsm2.conf is ignored", key);
    }
}

void softhsm2_config_parse(struct softhsm2_config *config, char *text)
{
    memset(config, 0, sizeof *config);
    strcpy(config->token_folder, DEFAULT_FOLDER);
    for (char *line; (line = strsep(&text, "\n")) != NULL;) {
        line[strcspn(line, "#")] = '\0';
        char *key = strsep(&line, "=");
        char *value = line == NULL ? NULL : config_strip(line);
        if (value != NULL && *value != '\0') {
            take(config, config_strip(key), value);
        }
    }
}

/* Distributions differ in where the system's file is. */
static const char *find_file(char own[PATH_MAX])
{
    static const char *const system_files[] = {"/etc/softhsm/softhsm2.conf", "/etc/softhsm2.conf", "/usr/local/etc/softhsm2.conf"};
    const char *named = environment_value("SOFTHSM2_CONF");
    if (named != NULL) {
        return named;
    }
    if (home_folder(own) && strlen(own) + sizeof USERS_FILE <= PATH_MAX && access(strcat(own, USERS_FILE), R_OK) == 0) {
        return own;
    }
    for (size_t i = 0; i < sizeof system_files / sizeof system_files[0]; i++) {
        if (os_exists(system_files[i])) {
            return system_files[i];
        }
    }
    return system_files[0];
}

static bool parse_file(struct softhsm2_config *config, const char *path)
{
    char *text = malloc(FILE_MAX + 1);
    FILE *file = text == NULL ? NULL : fopen(path, "re");
    size_t length = file == NULL ? 0 : fread(text, 1, FILE_MAX, file);
    bool is_read = file != NULL && !ferror(file);
    if (is_read) {
        text[length] = '\0';
        softhsm2_config_parse(config, text);
    } else {
        debug("cannot read %s (%s): set SOFTHSM2_CONF to a file with the line directories.tokendir = FOLDER", path, strerror(errno));
    }
    if (file != NULL) {
        fclose(file);
    }
    free(text);
    return is_read;
}

bool softhsm2_config_read(struct softhsm2_config *config)
{
    char own[PATH_MAX];
    char folder[PATH_MAX + 2];
    const char *path = find_file(own);
    if (!parse_file(config, path)) {
        return false;
    }
    char written[PATH_MAX];
    strcpy(written, config->token_folder);
    snprintf(folder, sizeof folder, "%s/.", written);
    if (realpath(written, config->token_folder) == NULL || access(folder, R_OK) != 0) {
        debug("cannot read the token folder %s (%s): create it, or correct directories.tokendir in %s", written, strerror(errno), path);
        return false;
    }
    return true;
}

bool softhsm2_config_allows(const struct softhsm2_config *config, CK_MECHANISM_TYPE mechanism)
{
    bool listed = false;
    for (size_t i = 0; i < config->mechanism_count; i++) {
        listed |= config->mechanisms[i] == mechanism;
    }
    return listed == config->lists_allowed;
}

size_t softhsm2_config_select(const struct softhsm2_config *config, CK_MECHANISM_TYPE *mechanisms, size_t count)
{
    size_t selected = 0;
    for (size_t round = 0; round < (config->lists_allowed ? config->mechanism_count : 1); round++) {
        for (size_t i = selected; i < count; i++) {
            CK_MECHANISM_TYPE type = mechanisms[i];
            if (config->lists_allowed ? type == config->mechanisms[round] : softhsm2_config_allows(config, type)) {
                mechanisms[i] = mechanisms[selected];
                mechanisms[selected++] = type;
            }
        }
    }
    return selected;
}
