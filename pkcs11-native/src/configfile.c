// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "configfile.h"

#include <stdio.h>
#include <string.h>

#define MARK "\xEF\xBB\xBF"
#define HARD_BLANK "\xC2\xA0"

/* All that org.ferrohsm.core.config.ConfigKey has besides those that are read here. */
static const char *const others[] = {
    "audit.mode", "audit.lease.uses", "audit.lease.seconds", "audit.anchor.spool", "audit.anchor.when-away",
    "audit.anchor.git.remote", "audit.anchor.s3.region", "audit.anchor.s3.days", "approval.wait", "approval.purpose",
    "gcm.iv", "slots.free", "pin.tries", "pin.argon2.memory-kib", "pin.argon2.passes", "pin.argon2.lanes", "node", "daemon.allow",
    "daemon.officers", "daemon.require-login", "daemon.user.connections", "daemon.user.memory-mib", "daemon.user.storage-mib",
    "daemon.user.records-per-day", "seal.allow",
    "daemon.connections", "daemon.idle-seconds", "daemon.linger-seconds",
    "serve.listen", "serve.listen-mtls", "serve.url", "serve.rate", "serve.connections", "serve.concurrency",
    "serve.timeout", "serve.otlp", "serve.kms.key", "serve.acme", "serve.acme.listen"};

static const char *const paths[] = {
    "seal.key.file", "seal.folder", "seal.credentials.folder", "audit.key.folder", "audit.anchor.folder", "audit.anchor.s3.key.file",
    "node.folder", "serve.folder", "serve.kms.socket", "serve.listen-socket", "serve.acme.ca"};

/* Independent of the host's locale: isspace() could match one byte of a multibyte character. */
static bool is_blank(char character)
{
    return character == ' ' || (character >= '\t' && character <= '\r');
}

static bool ends_with(const char *text, size_t length, const char *end)
{
    return length >= strlen(end) && memcmp(text + length - strlen(end), end, strlen(end)) == 0;
}

/* Trims white space, including the kinds that editors and mail programs insert. */
static char *strip(char *text)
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
        strip(value);
    }
    return true;
}

static bool is_among(const char *const names[], size_t count, const char *name)
{
    for (size_t i = 0; i < count; i++) {
        if (strcmp(names[i], name) == 0) {
            return true;
        }
    }
    return false;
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
    return in_file && *value != '\0' && *value != '/' && strncmp(value, "${", 2) != 0 && strcmp(value, "~") != 0
        && strncmp(value, "~/", 2) != 0;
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

static void take_line(struct config_file *file, const char *key, const char *written)
{
    char value[PATH_MAX];
    const struct {
        const char *key;
        struct config_value *value;
        bool is_path;
    } known[] = {{"mode", &file->mode, false}, {"daemon.socket", &file->socket, true}, {"store", &file->store, true},
        {"token.profile", &file->profile, false}};
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (strcmp(key, known[i].key) == 0) {
            take(file, known[i].value, written);
            file->relative |= known[i].is_path && is_relative(known[i].value->value);
            return;
        }
    }
    if (strcmp(key, "audit.anchors") == 0) {
        file->relative |= !config_value_of(value, written) || has_relative(value);
    } else if (is_among(paths, sizeof paths / sizeof paths[0], key)) {
        file->relative |= !config_value_of(value, written) || is_relative(value);
    } else if (!is_among(others, sizeof others / sizeof others[0], key)) {
        file->odd = true;
    }
}

void config_file_parse(struct config_file *file, char *text)
{
    char *rest;
    if (strncmp(text, MARK, strlen(MARK)) == 0) {
        text += strlen(MARK);
    }
    for (char *line = strtok_r(text, "\r\n", &rest); line != NULL; line = strtok_r(NULL, "\r\n", &rest)) {
        line = strip(line);
        if (*line == '\0' || *line == '#') {
            continue;
        }
        char *equals = strchr(line, '=');
        if (equals == NULL) {
            file->odd = true;
            continue;
        }
        *equals = '\0';
        take_line(file, strip(line), strip(equals + 1));
    }
}
