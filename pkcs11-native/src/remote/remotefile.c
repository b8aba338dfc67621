// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "remotefile.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "certificates.h"
#include "configfile.h"
#include "filetext.h"
#include "text.h"

#define FILE_MAX ((size_t) 1 << 20)
#define BEGIN "-----BEGIN"
#define END "-----END"
#define CREDENTIAL_PREFIX "fhsr_"
#define DIGITS "0123456789"
#define CREDENTIAL_CHARACTERS "abcdefghijklmnopqrstuvwxyz" DIGITS ".-_"
#define HOST_CHARACTERS CREDENTIAL_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define ADDRESS_CHARACTERS DIGITS "abcdefABCDEF:."
#define LONGEST_HOST 253
#define LONGEST_CREDENTIAL (sizeof CREDENTIAL_PREFIX - 1 + 200)
#define AGAIN "write it again with `ferrohsm client remote`"

enum key { FORMAT, NODES, CREDENTIAL, STANDBY, NAME, CA_FILE, KEYS };
static const char *const NAMES[KEYS] = {"format", "nodes", "credential", "standby", "name", "ca-file"};

struct reader {
    struct remote_file *file;
    const char *path;
    char *problem;
    /* The line that is being read, or 0. */
    unsigned line;
    bool seen[KEYS];
    bool in_block;
    struct certificates certificates;
    char value[PATH_MAX];
    char ca_file[PATH_MAX];
};

/* No sentence repeats a value that could be the credential. */
__attribute__((format(printf, 2, 3))) static bool refuse(struct reader *reader, const char *format, ...)
{
    va_list arguments;
    int length = reader->line == 0 ? snprintf(reader->problem, PROBLEM_SIZE, "%.400s ", reader->path)
                                   : snprintf(reader->problem, PROBLEM_SIZE, "line %u of %.400s ", reader->line, reader->path);
    va_start(arguments, format);
    vsnprintf(reader->problem + length, PROBLEM_SIZE - (size_t) length, format, arguments);
    va_end(arguments);
    return false;
}

static bool consists_of(const char *text, const char *characters)
{
    return *text != '\0' && text[strspn(text, characters)] == '\0';
}

bool node_names_agree(const struct node_name *one, const struct node_name *other)
{
    return strcmp(one->host, other->host) == 0 && strcmp(one->port, other->port) == 0;
}

/* Not through stdio, whose buffer would keep the credential, and not from the descriptor's position, which forked processes share. */
static bool read_bytes(struct reader *reader, int fd, unsigned char bytes[FILE_MAX + 1], size_t *length)
{
    ssize_t got = 1;
    while ((got > 0 || (got < 0 && errno == EINTR)) && *length <= FILE_MAX) {
        got = os_read_at(fd, bytes + *length, FILE_MAX + 1 - *length, *length);
        got = got < 0 && errno == ESPIPE ? read(fd, bytes + *length, (unsigned) (FILE_MAX + 1 - *length)) : got;
        *length += got > 0 ? (size_t) got : 0;
    }
    if (got < 0) {
        return refuse(reader, "cannot be read: %s", strerror(errno));
    }
    return *length <= FILE_MAX || refuse(reader, "is larger than 1 MiB: check that it is the right file");
}

/* An IPv6 address can end with the name of an interface. */
static bool is_address(const char *text)
{
    size_t length = strspn(text, ADDRESS_CHARACTERS);
    return length >= 2 && (text[length] == '\0' || (text[length] == '%' && consists_of(text + length + 1, HOST_CHARACTERS)));
}

/* One that is named twice counts once, and as preferred if it is in both lists. */
static bool add_node(struct reader *reader, const struct node_name *node)
{
    struct remote_file *file = reader->file;
    for (size_t i = 0; i < file->node_count; i++) {
        if (node_names_agree(&file->nodes[i], node)) {
            file->nodes[i].standby &= node->standby;
            return true;
        }
    }
    if (file->node_count == MOST_NODES) {
        return refuse(reader, "has more than %d nodes", MOST_NODES);
    }
    file->nodes[file->node_count++] = *node;
    return true;
}

static bool take_node(struct reader *reader, char *word, size_t number, bool standby)
{
    struct node_name node = {.standby = standby};
    char *colon = strrchr(word, ':');
    if (colon == NULL || !consists_of(colon + 1, DIGITS) || strlen(colon + 1) > 5 || atoi(colon + 1) < 1 || atoi(colon + 1) > 65535) {
        return refuse(reader, "has no port from 1 to 65535 for node %zu: write HOST:PORT", number);
    }
    *colon = '\0';
    bool bracketed = *word == '[' && colon[-1] == ']';
    if (bracketed) {
        colon[-1] = '\0';
        word++;
    }
    if (!(bracketed ? is_address(word) : consists_of(word, HOST_CHARACTERS)) || strlen(word) > LONGEST_HOST) {
        return refuse(reader, "has no valid host for node %zu: write HOST:PORT, with an IPv6 address in brackets", number);
    }
    strcpy(node.host, word);
    strcpy(node.port, colon + 1 + strspn(colon + 1, "0"));
    return add_node(reader, &node);
}

static bool take_nodes(struct reader *reader, bool standby)
{
    char *rest;
    size_t count = 0;
    for (char *word = strtok_r(reader->value, ", ", &rest); word != NULL; word = strtok_r(NULL, ", ", &rest)) {
        if (!take_node(reader, word, ++count, standby)) {
            return false;
        }
    }
    return count > 0 || standby || refuse(reader, "names no node");
}

static bool take_credential(struct reader *reader)
{
    const char *value = reader->value;
    if (strncmp(value, CREDENTIAL_PREFIX, strlen(CREDENTIAL_PREFIX)) != 0) {
        return refuse(reader, "has a credential that does not begin with " CREDENTIAL_PREFIX ", and others do not work here: " AGAIN);
    }
    if (!consists_of(value + strlen(CREDENTIAL_PREFIX), CREDENTIAL_CHARACTERS) || strlen(value) > LONGEST_CREDENTIAL) {
        return refuse(reader, "has a damaged credential: copy the file again");
    }
    strcpy(reader->file->credential, value);
    return true;
}

static bool take_value(struct reader *reader, enum key key)
{
    const char *value = reader->value;
    switch (key) {
    case FORMAT:
        return strcmp(value, "1") == 0 || strcmp(value, "2") == 0
            || refuse(reader, "has a format other than 1 or 2, which this release cannot read: upgrade the library");
    case NODES:
    case STANDBY:
        return take_nodes(reader, key == STANDBY);
    case CREDENTIAL:
        return take_credential(reader);
    case NAME:
        if (!consists_of(value, HOST_CHARACTERS ":") || strlen(value) > LONGEST_HOST) {
            return refuse(reader, "has a name that is neither a host name nor an address");
        }
        strcpy(reader->file->name, value);
        return true;
    default:
        strcpy(reader->ca_file, value);
        return true;
    }
}

static bool take_setting(struct reader *reader, char *line)
{
    char *equals = strchr(line, '=');
    if (equals == NULL) {
        return refuse(reader, "is neither `name = value` nor a certificate: check that it is the file from `ferrohsm client remote`");
    }
    *equals = '\0';
    const char *name = config_strip(line);
    enum key key = FORMAT;
    while (key < KEYS && strcmp(name, NAMES[key]) != 0) {
        key++;
    }
    if (key == KEYS) {
        return refuse(reader, "has the unknown name \"%.20s\": use format, nodes, standby, credential, name or ca-file", name);
    }
    if (reader->seen[key]) {
        return refuse(reader, "sets %s a second time", name);
    }
    reader->seen[key] = true;
    if (!config_value_of(reader->value, config_strip(equals + 1))) {
        return refuse(reader, "is too long");
    }
    return reader->value[0] != '\0' || key == STANDBY ? take_value(reader, key) : refuse(reader, "gives %s no value", name);
}

static bool take_certificates(struct reader *reader, enum finding finding)
{
    static const char *const PROBLEMS[] = {[FOUND_DAMAGE] = "is wrong, because a certificate of the CA is damaged: copy the file again",
        [FOUND_HALF_A_BLOCK] = "ends in the middle of a certificate: copy the file again",
        [FOUND_NO_MEMORY] = "cannot be read: there is not enough memory"};
    return finding == FOUND_ALL || refuse(reader, "%s", PROBLEMS[finding]);
}

/* Takes a setting, or tells that the line belongs to a block. */
static bool take_line(struct reader *reader, char *line, bool *of_block)
{
    const char *begin = *line == '#' ? NULL : strstr(line, BEGIN);
    *of_block = *line != '#' && (reader->in_block || begin != NULL);
    if (!*of_block) {
        return *line == '\0' || *line == '#' || take_setting(reader, line);
    }
    for (; begin != NULL; begin = strstr(begin + 1, BEGIN)) {
        if (!certificates_begin(begin)) {
            return refuse(reader, "begins a PEM block that is not a certificate: remove it");
        }
    }
    reader->in_block = strstr(line, END) == NULL;
    return true;
}

/* Gathers the lines of blocks at the beginning of the text, and reads those last. */
static bool take_lines(struct reader *reader, char *text)
{
    size_t gathered = 0;
    for (char *rest = text, *line; (line = strsep(&rest, "\n")) != NULL;) {
        bool of_block;
        reader->line++;
        line = config_strip(line);
        if (!take_line(reader, line, &of_block)) {
            return false;
        }
        size_t length = of_block ? strlen(line) : 0;
        memmove(text + gathered, line, length);
        gathered += length;
    }
    text[gathered] = '\0';
    reader->line = 0;
    return take_certificates(reader, certificates_add_text(&reader->certificates, text));
}

/* A CA's own file may have text and other blocks between its certificates, as OpenSSL writes them. */
static bool take_content(struct reader *reader, const unsigned char *bytes, size_t length, bool is_ca)
{
    if (is_ca && certificates_are_der(bytes, length)) {
        return take_certificates(reader, certificates_add_der(&reader->certificates, bytes, length));
    }
    char *text = malloc(FILE_TEXT_ROOM(length));
    if (text == NULL) {
        return take_certificates(reader, FOUND_NO_MEMORY);
    }
    size_t decoded = file_text(text, bytes, length);
    bool right = strlen(text) != decoded ? refuse(reader, "is not text: check that it is the right file")
        : is_ca                          ? take_certificates(reader, certificates_add_text(&reader->certificates, text))
                                         : take_lines(reader, text);
    explicit_bzero(text, decoded);
    free(text);
    return right;
}

static bool take_file(struct reader *reader, int fd, bool is_ca)
{
    unsigned char *bytes = malloc(FILE_MAX + 1);
    if (bytes == NULL) {
        return take_certificates(reader, FOUND_NO_MEMORY);
    }
    size_t length = 0;
    bool right = read_bytes(reader, fd, bytes, &length) && take_content(reader, bytes, length, is_ca);
    explicit_bzero(bytes, length);
    free(bytes);
    return right;
}

static bool take_ca_file(struct reader *reader, const struct remote_file *previous)
{
    char *path = reader->file->ca_path;
    const char *slash = os_is_absolute(reader->ca_file) ? NULL : strrchr(reader->path, '/');
    int folder = slash == NULL ? 0 : (int) (slash + 1 - reader->path);
    if (snprintf(path, PATH_MAX, "%.*s%s", folder, reader->path, reader->ca_file) >= PATH_MAX) {
        return refuse(reader, "has a ca-file whose path is too long");
    }
    reader->path = path;
    int fd = os_open(path, true);
    if (fd < 0 && previous != NULL && strcmp(previous->ca_path, path) == 0) {
        reader->certificates.pem = text_copy(previous->ca);
        return reader->certificates.pem != NULL || take_certificates(reader, FOUND_NO_MEMORY);
    }
    if (fd < 0) {
        return refuse(reader, "cannot be read: %s", strerror(errno));
    }
    bool right = take_file(reader, fd, true);
    close(fd);
    return right && (reader->certificates.pem != NULL || refuse(reader, "has no certificate: check ca-file"));
}

static bool take_all(struct reader *reader, int fd, const struct remote_file *previous)
{
    if (!take_file(reader, fd, false)) {
        return false;
    }
    for (enum key key = FORMAT; key <= CREDENTIAL; key++) {
        if (!reader->seen[key]) {
            return refuse(reader, "does not set %s: " AGAIN, NAMES[key]);
        }
    }
    bool contained = reader->certificates.pem != NULL;
    if (reader->seen[CA_FILE]) {
        return !contained ? take_ca_file(reader, previous) : refuse(reader, "has both certificates and a ca-file: remove one of them");
    }
    return contained || refuse(reader, "has neither the CA's certificate nor a ca-file: " AGAIN);
}

struct remote_file *remote_file_read(int fd, const char *path, const struct remote_file *previous, char problem[PROBLEM_SIZE])
{
    struct reader reader = {.file = calloc(1, sizeof *reader.file), .path = path, .problem = problem};
    if (reader.file == NULL) {
        take_certificates(&reader, FOUND_NO_MEMORY);
        return NULL;
    }
    bool right = take_all(&reader, fd, previous);
    explicit_bzero(reader.value, sizeof reader.value);
    reader.file->ca = reader.certificates.pem;
    if (!right) {
        remote_file_free(reader.file);
        return NULL;
    }
    return reader.file;
}

void remote_file_free(struct remote_file *file)
{
    if (file != NULL) {
        free(file->ca);
        explicit_bzero(file->credential, sizeof file->credential);
        free(file);
    }
}
