// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "introduction.h"

#include <stdio.h>
#include <string.h>

#include "debug.h"
#include "environment.h"
#include "os.h"

#define INSTANCE "\ninstance="
#define PURPOSE "purpose="

/* Adds a line whose value cannot begin another, and is not cut inside a character. */
static void add_line(char *lines, const char *start, const char *value, size_t longest)
{
    size_t length = strnlen(value, longest);
    while (length > 0 && (value[length] & 0xc0) == 0x80) {
        length--;
    }
    char *out = stpcpy(lines + strlen(lines), start);
    for (size_t i = 0; i < length; i++) {
        *out++ = value[i] == '\n' || value[i] == '\r' ? ' ' : value[i];
    }
    strcpy(out, "\n");
}

void introduction_add_purpose(char settings[SETTINGS_SIZE], const char *configured)
{
    const char *given = environment_value("FERROHSM_PURPOSE");
    const char *purpose = given != NULL ? given : configured;
    if (*purpose == '\0' || strstr(settings, PURPOSE) != NULL) {
        return;
    }
    if (strlen(purpose) > LONGEST_PURPOSE) {
        debug("the purpose is too long: approvers see only its first %d bytes", LONGEST_PURPOSE);
    }
    add_line(settings, PURPOSE, purpose, LONGEST_PURPOSE);
}

bool introduction_write(char lines[INTRODUCTION_SIZE], const char *settings)
{
    unsigned long long instance[2];
    if (getrandom(instance, sizeof instance, 0) != sizeof instance) {
        return false;
    }
    sprintf(lines, "ferrohsm=1\nnotices=1\npid=%ld\n", (long) getpid());
    add_line(lines, "application=", os_program_name(), 255);
    char *end = lines + strlen(lines);
    end += sprintf(end, "instance=%016llx%016llx\n", instance[0], instance[1]);
    strcpy(end, settings);
    introduction_add_purpose(end, "");
    return true;
}

void introduction_for_token(char copy[INTRODUCTION_SIZE], const char *lines, size_t token)
{
    const char *instance = strstr(lines, INSTANCE);
    int before = instance == NULL ? 0 : (int) (instance + strlen(INSTANCE) - lines);
    snprintf(copy, INTRODUCTION_SIZE, "%.*s%.0zu%s", before, lines, token, lines + before);
}
