// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "places.h"

#include <stdio.h>
#include <string.h>

#include "configfile.h"
#include "homefolder.h"

/* What a name in braces stands for; false if there is nothing, `*known` if it is a name at all. */
static bool named(char path[PATH_MAX], const char *name, size_t length, bool *known)
{
    *known = true;
    if (length == 6 && strncmp(name, "config", length) == 0) {
        return default_folder(path, FOLDER_CONFIG);
    }
    if (length == 4 && strncmp(name, "data", length) == 0) {
        return default_folder(path, FOLDER_DATA);
    }
    if (length == 7 && strncmp(name, "runtime", length) == 0) {
        return default_folder(path, FOLDER_RUNTIME);
    }
    if (length == 4 && strncmp(name, "host", length) == 0) {
        return os_host_name(path);
    }
    *known = false;
    return false;
}

static bool append(char path[PATH_MAX], size_t *used, const char *text, size_t length)
{
    if (length >= PATH_MAX - *used) {
        return false;
    }
    memcpy(path + *used, text, length);
    *used += length;
    path[*used] = '\0';
    return true;
}

bool places_expand(char path[PATH_MAX], const char *value)
{
    char filled[PATH_MAX];
    size_t used = 0;
    path[0] = '\0';
    while (*value != '\0') {
        const char *end = strncmp(value, "${", 2) == 0 ? strchr(value, '}') : NULL;
        bool known = false;
        bool there = end != NULL && named(filled, value + 2, (size_t) (end - value) - 2, &known);
        if (known && !there) {
            return false;
        }
        if (!append(path, &used, known ? filled : value, known ? strlen(filled) : 1)) {
            return false;
        }
        value = known ? end + 1 : value + 1;
    }
    return true;
}

static bool exists(const char *path)
{
    char whole[PATH_MAX];
    return *path != '\0' && places_expand(whole, path) && os_exists(whole);
}

/* Whether something stands there that looks like a variable of the shell, which nobody fills in. */
static bool has_variable(const char *path)
{
    for (const char *at = strchr(path, '$'); at != NULL; at = strchr(at + 1, '$')) {
        if (at[1] == '{' || at[1] == '_' || ((at[1] | 0x20) >= 'a' && (at[1] | 0x20) <= 'z')) {
            return true;
        }
    }
    return false;
}

bool places_path(char path[PATH_MAX], const char *written, const char *value, bool in_file)
{
    char home[PATH_MAX];
    char meant[PATH_MAX];
    char whole[PATH_MAX];
    bool at_home = config_is_at_home(value);
    if (at_home && !home_folder(home)) {
        return false;
    }
    if (snprintf(meant, sizeof meant, "%s%s", at_home ? home : "", at_home ? value + 1 : value) >= (int) sizeof meant) {
        return false;
    }
    bool there = exists(meant);
    if (strcmp(written, meant) != 0 && exists(written)) {
        if (there) {
            return false;
        }
        return places_expand(whole, written) && os_absolute(path, whole);
    }
    if (meant[0] == '\0' || !places_expand(whole, meant)) {
        return false;
    }
    bool is_whole = os_is_absolute(whole);
    if (!there && (has_variable(whole) || (!is_whole && (in_file || meant[0] == '~')))) {
        return false;
    }
    return os_absolute(path, whole);
}
