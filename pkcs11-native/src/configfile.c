// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "configfile.h"

#include <stdio.h>
#include <string.h>

#define MARK "\xEF\xBB\xBF"
#define HARD_BLANK "\xC2\xA0"

enum paths { NO_PATH, ONE_PATH, SEVERAL_PATHS };

static const struct key {
    const char *name;
    enum paths paths;
} keys[] = {
#include "configkeys.inc"
};

/* The keys that a program reads itself, and whether it sends them to the token. */
static const struct program_key {
    const char *name;
    bool sent;
} program_keys[] = {
#include "programkeys.inc"
};

/* Independent of the host's locale: isspace() could match one byte of a multibyte character. */
static bool is_blank(char character)
{
    return character == ' ' || (character >= '\t' && character <= '\r');
}

static bool ends_with(const char *text, size_t length, const char *end)
{
    return length >= strlen(end) && memcmp(text + length - strlen(end), end, strlen(end)) == 0;
}

char *config_strip(char *text)
{
    while (is_blank(*text)) {
        text++;
    }
    size_t length = strlen(text);
    while (length > 0) {
        size_t blank = is_blank(text[length - 1]) ? 1
            : ends_with(text, length, HARD_BLANK) ? strlen(HARD_BLANK)
            : ends_with(text, length, MARK) ? strlen(MARK) : 0;
        if (blank == 0) {
            break;
        }
        length -= blank;
        text[length] = '\0';
    }
    return text;
}

/* Returns the start of the comment, or the end of the text. */
static const char *comment(const char *text)
{
    const char *at = text;
    while (*at != '\0' && !(*at == '#' && (at == text || is_blank(at[-1])))) {
        at++;
    }
    return at;
}

/* Returns the closing quote; NULL if the value is not quoted, or if anything but a comment follows. */
static const char *closing_quote(const char *written)
{
    const char *end = *written == '"' || *written == '\'' ? strchr(written + 1, *written) : NULL;
    const char *rest = end == NULL ? "" : end + 1;
    rest += strspn(rest, " \t");
    return *rest == '\0' || *rest == '#' ? end : NULL;
}

bool config_value_of(char value[PATH_MAX], const char *written)
{
    const char *quote = closing_quote(written);
    const char *begin = quote == NULL ? written : written + 1;
    const char *end = quote == NULL ? comment(written) : quote;
    if (end - begin >= PATH_MAX) {
        value[0] = '\0';
        return false;
    }
    memcpy(value, begin, (size_t) (end - begin));
    value[end - begin] = '\0';
    if (quote == NULL) {
        config_strip(value);
    }
    return true;
}

const char *config_prose_of(const struct config_value *line)
{
    return closing_quote(line->written) != NULL ? line->value : line->written;
}

static const struct key *find_key(const char *name)
{
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (strcmp(keys[i].name, name) == 0) {
            return &keys[i];
        }
    }
    return NULL;
}

bool config_is_at_home(const char *path)
{
    return path[0] == '~' && (path[1] == '\0' || strchr(OS_SEPARATORS, path[1]) != NULL);
}

/* Whether a value is a relative path, or a URL with one. */
static bool is_relative(const char *value)
{
    static const char *const kinds[] = {"sqlite:", "file:", "git:"};
    bool in_file = strchr(value, ':') == NULL;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0] && !in_file; i++) {
        if (strncmp(value, kinds[i], strlen(kinds[i])) == 0) {
            value += strlen(kinds[i]);
            in_file = true;
        }
    }
    value += *value == '"' || *value == '\'';
    return in_file && *value != '\0' && !os_is_absolute(value) && strncmp(value, "${", 2) != 0 && !config_is_at_home(value);
}

static bool has_relative(char *words)
{
    char *rest;
    for (char *word = strtok_r(words, " \t", &rest); word != NULL; word = strtok_r(NULL, " \t", &rest)) {
        if (is_relative(word)) {
            return true;
        }
    }
    return false;
}

static void take(struct config_file *file, struct config_value *into, const char *written)
{
    bool again = into->written[0] != '\0';
    bool fits = config_value_of(into->value, written)
        && snprintf(into->written, sizeof into->written, "%s", written) < (int) sizeof into->written;
    file->odd |= again || !fits;
}

static const struct program_key *find_program_key(const char *name)
{
    for (size_t i = 0; i < sizeof program_keys / sizeof program_keys[0]; i++) {
        if (strcmp(program_keys[i].name, name) == 0) {
            return &program_keys[i];
        }
    }
    return NULL;
}

/* The token checks the value. One that is too long to be right is cut, and still refused. */
static void take_sent(struct config_file *file, const char *name, const char *written)
{
    char value[PATH_MAX];
    char start[64];
    size_t used = strlen(file->lines);
    snprintf(start, sizeof start, "%s=", name);
    bool right = strstr(file->lines, start) == NULL && config_value_of(value, written);
    file->odd |= !right;
    if (right && value[0] != '\0') {
        file->odd |= (size_t) snprintf(file->lines + used, sizeof file->lines - used, "%s%.40s\n", start, value) >= sizeof file->lines - used;
    }
}

static void note_reader(struct config_file *file, const char *name, const char *written)
{
    const struct program_key *key = find_program_key(name);
    size_t used = strlen(file->unused);
    if (key == NULL) {
        snprintf(file->unused + used, sizeof file->unused - used, "%s%s", used == 0 ? "" : ", ", name);
    } else if (key->sent) {
        take_sent(file, name, written);
    }
}

static void take_line(struct config_file *file, const char *name, const char *written)
{
    const struct key *key = find_key(name);
    if (key == NULL) {
        file->odd = true;
        return;
    }
    note_reader(file, name, written);
    const struct {
        const char *name;
        struct config_value *value;
    } needed[] = {{"mode", &file->mode}, {"daemon.socket", &file->socket}, {"store", &file->store},
        {"token.profile", &file->profile}, {"remote", &file->remote}, {"remote.timeout", &file->remote_timeout},
        {"remote.call-timeout", &file->call_timeout}, {"approval.wait", &file->wait}, {"approval.purpose", &file->purpose}};
    for (size_t i = 0; i < sizeof needed / sizeof needed[0]; i++) {
        if (strcmp(name, needed[i].name) == 0) {
            take(file, needed[i].value, written);
            file->relative |= key->paths == ONE_PATH && is_relative(needed[i].value->value);
            return;
        }
    }
    if (key->paths != NO_PATH) {
        char value[PATH_MAX];
        file->relative |= !config_value_of(value, written)
            || (key->paths == ONE_PATH ? is_relative(value) : has_relative(value));
    }
}

static char *skip_mark(char *text)
{
    return strncmp(text, MARK, strlen(MARK)) == 0 ? text + strlen(MARK) : text;
}

void config_file_parse(struct config_file *file, char *text)
{
    char *rest;
    for (char *line = strtok_r(skip_mark(text), "\r\n", &rest); line != NULL; line = strtok_r(NULL, "\r\n", &rest)) {
        line = config_strip(line);
        if (*line == '\0' || *line == '#') {
            continue;
        }
        char *equals = strchr(line, '=');
        if (equals == NULL) {
            file->odd = true;
            continue;
        }
        *equals = '\0';
        take_line(file, config_strip(line), config_strip(equals + 1));
    }
}
