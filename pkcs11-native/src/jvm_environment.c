// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "jvm_environment.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const java_variables[] = {
    "JAVA_TOOL_OPTIONS=", "_JAVA_OPTIONS=", "JDK_JAVA_OPTIONS=", "OPENJ9_JAVA_OPTIONS=", "IBM_JAVA_OPTIONS="};

/* Placeholders for the hidden variables. Entries are swapped rather than edited, because they may be read-only. */
static char places[MOST_HIDDEN][sizeof "FERROHSM_0="] = {"FERROHSM_0=", "FERROHSM_1=", "FERROHSM_2=", "FERROHSM_3=",
    "FERROHSM_4=", "FERROHSM_5=", "FERROHSM_6=", "FERROHSM_7=", "FERROHSM_8=", "FERROHSM_9="};

const char *environment_code(const char *name)
{
    const char *value = secure_getenv(name);
    return value != NULL && *value != '\0' ? value : NULL;
}

static bool is_java_variable(const char *entry)
{
    for (size_t i = 0; i < sizeof java_variables / sizeof java_variables[0]; i++) {
        if (strncmp(entry, java_variables[i], strlen(java_variables[i])) == 0) {
            return true;
        }
    }
    return false;
}

void environment_hide_java_options(struct hidden_variables *hidden)
{
    hidden->count = 0;
    for (char **entry = environ; entry != NULL && *entry != NULL && hidden->count < MOST_HIDDEN; entry++) {
        if (is_java_variable(*entry)) {
            hidden->entries[hidden->count] = *entry;
            *entry = places[hidden->count++];
        }
    }
}

void environment_show(const struct hidden_variables *hidden)
{
    /* The host may have moved its environment meanwhile. */
    for (char **entry = environ; entry != NULL && *entry != NULL; entry++) {
        for (int i = 0; i < hidden->count; i++) {
            if (*entry == places[i]) {
                *entry = hidden->entries[i];
            }
        }
    }
}
