// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_JVM_ENVIRONMENT_H
#define FERROHSM_JVM_ENVIRONMENT_H

/*
 * Reads a variable that selects code to run. Like LD_PRELOAD, it is ignored if the program has more privileges than its
 * caller, including file capabilities.
 */
const char *environment_code(const char *name);

#define MOST_HIDDEN 10

struct hidden_variables {
    char *entries[MOST_HIDDEN];
    int count;
};

/*
 * Hides JAVA_TOOL_OPTIONS and similar variables. They are meant for other programs, and must not affect one that holds keys.
 */
void environment_hide_java_options(struct hidden_variables *hidden);
void environment_show(const struct hidden_variables *hidden);

#endif
