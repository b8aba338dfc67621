// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "identity.h"

#include <stdio.h>
#include <string.h>

#include "environment.h"
#include "folder.h"
#include "homefolder.h"
#include "surroundings.h"

/* Identifies a process and its children, which inherit it. */
static unsigned char family[16];
static bool has_family;

void identity_prepare(void)
{
    if (!has_family) {
        has_family = getrandom(family, sizeof family, 0) == sizeof family;
    }
}

/* Identifies the folder by inode, since it may have several paths. */
static void add_store(struct fingerprint *identity, const struct settings *settings)
{
    char folder[PATH_MAX];
    struct os_file place;
    const char *file = settings_store_file(settings);
    if (file == NULL) {
        fingerprint_add(identity, family, sizeof family);
        return;
    }
    const char *name = strrchr(file, '/');
    snprintf(folder, sizeof folder, "%.*s/", (int) (name - file), file);
    if (os_stat(folder, &place)) {
        fingerprint_add_number(identity, place.device);
        fingerprint_add_number(identity, place.inode);
        fingerprint_add_text(identity, name);
    } else {
        fingerprint_add_text(identity, file);
    }
}

/* An upgraded library starts a new daemon. */
static void add_build(struct fingerprint *identity)
{
    char library[PATH_MAX];
    struct os_file build;
    if (library_path(library) && os_stat(library, &build)) {
        fingerprint_add_number(identity, build.device);
        fingerprint_add_number(identity, build.inode);
        fingerprint_add_number(identity, build.seconds);
    }
}

/*
 * Every user can read a socket's name in /proc/net/unix, and could try passwords against it. So a proxy's user and password
 * count with one byte: enough to notice nearly every change, and too little to confirm a guess.
 */
static void add_network_variable(struct fingerprint *identity, const char *value)
{
    const char *server = strrchr(value, '@');
    if (server != NULL) {
        struct fingerprint login;
        fingerprint_begin(&login);
        fingerprint_add(&login, value, (size_t) (server - value));
        fingerprint_add_number(identity, login.value & 0xff);
    }
    fingerprint_add_text(identity, server == NULL ? value : server);
}

static void add_variables(struct fingerprint *identity, const char *first, const char *second)
{
    const char *values[] = {environment_value(first), environment_value(second)};
    fingerprint_add_text(identity, values[0] == NULL ? "" : values[0]);
    fingerprint_add_text(identity, values[1] == NULL ? "" : values[1]);
}

static void add_configuration(struct fingerprint *identity, const struct settings *settings)
{
    char home[PATH_MAX];
    fingerprint_add_number(identity, settings->text.value);
    add_variables(identity, "FERROHSM_JAVA_HOME", "FERROHSM_JAVA_OPTIONS");
    if (settings->for_folders) {
        return;
    }
    fingerprint_add_text(identity, settings->named_file);
    fingerprint_add_text(identity, settings->folder);
    fingerprint_add_text(identity, home_folder(home) ? home : "");
    add_variables(identity, "XDG_CONFIG_HOME", "XDG_DATA_HOME");
    for (const char *const *name = environment_network_variables; *name != NULL; name++) {
        const char *value = environment_value(*name);
        add_network_variable(identity, value == NULL ? "" : value);
    }
}

void identity_of(char name[IDENTITY_SIZE], const struct settings *settings)
{
    struct fingerprint store, rest;
    fingerprint_begin(&store);
    add_store(&store, settings);
    fingerprint_begin(&rest);
    fingerprint_add_number(&rest, geteuid());
    add_build(&rest);
    add_configuration(&rest, settings);
    surroundings_add(&rest);
    snprintf(name, IDENTITY_SIZE, "%016llx-%016llx", (unsigned long long) store.value, (unsigned long long) rest.value);
}

void identity_of_offered(char name[IDENTITY_SIZE])
{
    struct fingerprint build;
    fingerprint_begin(&build);
    add_build(&build);
    snprintf(name, IDENTITY_SIZE, "softhsm2-offered-%016llx", (unsigned long long) build.value);
}
