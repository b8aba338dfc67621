// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "settings.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "configfile.h"
#include "debug.h"
#include "environment.h"
#include "homefolder.h"
#include "places.h"

#define FILE_NAME "/ferrohsm.conf"
#define MACHINE_SOCKET "/run/ferrohsm/daemon.sock"
#define USUAL_TIMEOUT 15
#define LONGEST_TIMEOUT 3600
#define LONGEST_CALL 86400
#define FILE_MAX ((size_t) 1 << 20)

static bool has_file(char path[PATH_MAX], enum default_folder folder)
{
    return default_folder(path, folder) && strlen(path) + sizeof FILE_NAME <= PATH_MAX && os_exists(strcat(path, FILE_NAME));
}

/* Finds the configuration file: FERROHSM_CONF, else the user's, else the machine's. Empty if there is none. */
static bool find_file(struct settings *settings, char path[PATH_MAX])
{
    const char *named = environment_value("FERROHSM_CONF");
    if (named != NULL) {
        return os_absolute(settings->named_file, named) && snprintf(path, PATH_MAX, "%s", settings->named_file) < PATH_MAX;
    }
    if (!has_file(path, FOLDER_CONFIG) && !has_file(path, FOLDER_MACHINE)) {
        path[0] = '\0';
    }
    return true;
}

static bool read_file(struct settings *settings, struct config_file *values)
{
    char path[PATH_MAX];
    fingerprint_begin(&settings->text);
    if (!find_file(settings, path)) {
        return false;
    }
    if (path[0] == '\0') {
        return true;
    }
    int fd = os_open(path, true);
    FILE *file = fd < 0 ? NULL : fdopen(fd, "rb");
    char *text = malloc(FILE_MAX + 1);
    if (file == NULL || text == NULL) {
        debug("cannot read the configuration file %s: %s", path, strerror(errno));
        if (file != NULL) {
            fclose(file);
        }
        free(text);
        return false;
    }
    size_t length = fread(text, 1, FILE_MAX, file);
    fclose(file);
    text[length] = '\0';
    fingerprint_add(&settings->text, text, length);
    /* Zero bytes suggest UTF-16, which is left to Java. */
    values->odd = strlen(text) != length;
    config_file_parse(values, text);
    free(text);
    return true;
}

static bool mode_of(const char *name, enum mode *mode)
{
    static const char *const names[] = {"auto", "embedded", "daemon"};
    for (int i = 0; i < 3; i++) {
        if (strcmp(name, names[i]) == 0) {
            *mode = (enum mode) i;
            return true;
        }
    }
    debug("unknown mode \"%s\": use auto, embedded or daemon", name);
    return false;
}

/* An environment variable overrides the file. */
static const char *above(const char *variable, const struct config_value *line, const char **written)
{
    const char *given = environment_value(variable);
    *written = given != NULL ? given : line->written;
    return given != NULL ? given : line->value;
}

static void take_sockets(struct settings *settings, const struct config_file *values)
{
    const char *written;
    const char *named = above("FERROHSM_SOCKET", &values->socket, &written);
    settings->socket_named = *named != '\0';
    if (settings->socket_named) {
        settings->socket_count = places_path(settings->sockets[0], written, named, environment_value("FERROHSM_SOCKET") == NULL);
        return;
    }
    if (places_expand(settings->sockets[0], "${runtime}/daemon.sock") && strcmp(settings->sockets[0], MACHINE_SOCKET) != 0) {
        settings->socket_count++;
    }
    snprintf(settings->sockets[settings->socket_count++], PATH_MAX, MACHINE_SOCKET);
}

/* Reads the path after the scheme, which may be quoted. */
static bool take_file(char path[PATH_MAX], const char *written, const char *url, bool in_file)
{
    const size_t scheme = strlen(STORE_IN_FILE);
    char value[PATH_MAX];
    const char *before = strncmp(written, STORE_IN_FILE, scheme) == 0 ? written + scheme : url + scheme;
    return in_file ? config_value_of(value, url + scheme) && places_path(path, before, value, in_file)
        : places_path(path, url + scheme, url + scheme, in_file);
}

/* Leaves an invalid store empty, so that Java reports the error. */
static void take_store(struct settings *settings, const struct config_file *values)
{
    char path[PATH_MAX];
    const char *written;
    const char *url = above("FERROHSM_STORE", &values->store, &written);
    settings->store_named = environment_value("FERROHSM_STORE") != NULL;
    settings->store_set = *url != '\0';
    bool in_named_file = settings->named_file[0] != '\0' && *url != '\0';
    settings->keeps_tokens = environment_value("SOFTHSM2_CONF") != NULL && !settings->store_named && !in_named_file;
    if (*url == '\0') {
        url = written = STORE_IN_FILE "${data}/store.db";
    }
    if (strncmp(url, STORE_IN_FILE, strlen(STORE_IN_FILE)) != 0) {
        snprintf(settings->store, sizeof settings->store, "%s", url);
    } else if (!take_file(path, written, url, !settings->store_named)
        || snprintf(settings->store, sizeof settings->store, STORE_IN_FILE "%s", path) >= (int) sizeof settings->store) {
        settings->store[0] = '\0';
    }
    strcpy(settings->store_variable, settings->store_named ? settings->store : "");
}

static bool take_seconds(const char *name, const char *value, unsigned long least, unsigned long most, unsigned *seconds)
{
    char *end;
    if (*value == '\0') {
        return true;
    }
    unsigned long number = strtoul(value, &end, 10);
    if (number < least || number > most || *end != '\0') {
        debug("%s must be a number of seconds from %lu to %lu, not \"%s\"", name, least, most, value);
        return false;
    }
    *seconds = (unsigned) number;
    return true;
}

static bool take_times(struct settings *settings, const struct config_file *values)
{
    unsigned wait = 0;
    settings->remote_timeout = USUAL_TIMEOUT;
    if (!take_seconds("remote.timeout", values->remote_timeout.value, 1, LONGEST_TIMEOUT, &settings->remote_timeout)
        || !take_seconds("remote.call-timeout", values->call_timeout.value, 0, LONGEST_CALL, &settings->call_timeout)
        || !take_seconds("approval.wait", values->wait.value, 0, LONGEST_CALL, &wait)) {
        return false;
    }
    if (settings->call_timeout != 0 && wait >= settings->call_timeout) {
        debug("approval.wait must be shorter than remote.call-timeout, or a call would fail while it waits");
        return false;
    }
    return true;
}

/* No Java will read the file after us, so its mistakes are reported here. */
static bool take_remote(struct settings *settings, const struct config_file *values)
{
    const char *written;
    const char *path = above("FERROHSM_REMOTE", &values->remote, &written);
    if (*path == '\0') {
        if (values->remote_timeout.value[0] != '\0' || values->call_timeout.value[0] != '\0') {
            debug("remote.timeout and remote.call-timeout have no effect here: `remote` is not set");
        }
        return true;
    }
    if (values->odd) {
        debug("the configuration file has a malformed line, or an unknown or repeated setting: correct it");
        return false;
    }
    if (!places_path(settings->remote, written, path, environment_value("FERROHSM_REMOTE") == NULL)) {
        debug("cannot tell which file `remote` names: write its absolute path");
        return false;
    }
    if (values->mode.value[0] != '\0' || values->socket.value[0] != '\0') {
        debug("mode and daemon.socket have no effect here: `remote` is set");
    }
    return take_times(settings, values);
}

static bool take(struct settings *settings, const struct config_file *values)
{
    const char *written;
    const char *mode = above("FERROHSM_MODE", &values->mode, &written);
    settings->plain = !values->odd && (values->profile.value[0] == '\0' || strcmp(values->profile.value, "default") == 0);
    if (!values->relative || !os_working_folder(settings->folder)) {
        snprintf(settings->folder, sizeof settings->folder, "/");
    }
    settings->odd = values->odd;
    strcpy(settings->unused, values->unused);
    strcpy(settings->lines, values->lines);
    introduction_add_purpose(settings->lines, config_prose_of(&values->purpose));
    take_sockets(settings, values);
    take_store(settings, values);
    return take_remote(settings, values) && (*mode == '\0' || mode_of(mode, &settings->mode));
}

bool settings_read(struct settings *settings)
{
    struct config_file *values = calloc(1, sizeof *values);
    memset(settings, 0, sizeof *settings);
    bool right = values != NULL && read_file(settings, values) && take(settings, values);
    free(values);
    return right;
}

bool settings_lack_store(const struct settings *settings)
{
    char place[PATH_MAX];
    struct os_file found;
    const char *file = settings_store_file(settings);
    /* Without a store, the library would list all mechanisms itself. */
    bool hides_some = strstr(settings->lines, "slots.new-mechanisms=false") != NULL;
    if (file == NULL || !settings->plain || hides_some || os_stat(file, &found) || errno != ENOENT) {
        return false;
    }
    snprintf(place, sizeof place, "%s", file);
    for (char *name; (name = strrchr(place, '/')) != NULL;) {
        *name = '\0';
        if (os_stat(place, &found)) {
            return os_is_writable_folder(place);
        }
    }
    return false;
}
