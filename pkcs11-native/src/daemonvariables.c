// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "daemonvariables.h"

#include <stdio.h>

#include "environment.h"
#include "homefolder.h"

void daemon_variables_add(struct daemon_variables *variables, const char *name, const char *value)
{
    size_t left = sizeof variables->text - variables->used;
    int length = value == NULL ? 0 : snprintf(variables->text + variables->used, left, "%s=%s", name, value);
    if (length > 0 && (size_t) length < left && variables->count < MOST_VARIABLES) {
        variables->entries[variables->count++] = variables->text + variables->used;
        variables->used += (size_t) length + 1;
    }
}

static void inherit(struct daemon_variables *variables, const char *const *names)
{
    for (; *names != NULL; names++) {
        daemon_variables_add(variables, *names, environment_value(*names));
    }
}

void daemon_variables_fill(struct daemon_variables *variables, const struct settings *settings, const char *java_home, const char *path,
    const char *const *inherited)
{
    char home[PATH_MAX];
    char starter[100];
    daemon_variables_add(variables, "PATH", path);
    daemon_variables_add(variables, "HOME", home_folder(home) ? home : NULL);
    inherit(variables, inherited);
    daemon_variables_add(variables, "FERROHSM_CONF", settings->named_file[0] == '\0' ? NULL : settings->named_file);
    daemon_variables_add(variables, "FERROHSM_STORE", settings->store_variable[0] == '\0' ? NULL : settings->store_variable);
    daemon_variables_add(variables, "FERROHSM_JAVA_HOME", java_home);
    daemon_variables_add(variables, "FERROHSM_JAVA_OPTIONS", environment_value("FERROHSM_JAVA_OPTIONS"));
    snprintf(starter, sizeof starter, "%.60s[%ld]", os_program_name(), (long) getpid());
    daemon_variables_add(variables, "FERROHSM_STARTED_BY", starter);
    inherit(variables, environment_network_variables);
}
