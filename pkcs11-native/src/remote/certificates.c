// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "certificates.h"

#include <stdlib.h>
#include <string.h>

#include "os.h"

#define DASHES "-----"
#define BEGIN DASHES "BEGIN "
#define END DASHES "END "
#define FIRST_LINE BEGIN "CERTIFICATE" DASHES
#define LAST_LINE END "CERTIFICATE" DASHES
#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define BASE64 CAPITALS "abcdefghijklmnopqrstuvwxyz0123456789+/"
#define BYTES_IN_A_LINE 48

enum tag { INTEGER = 0x02, OBJECT_IDENTIFIER = 0x06, SEQUENCE = 0x30, SET = 0x31, FIRST_CONTEXT = 0xa0 };

struct bytes {
    const unsigned char *at;
    size_t length;
};

/* Takes the next element from `in` if it has this tag. */
static bool take(struct bytes *in, enum tag tag, struct bytes *content)
{
    if (in->length < 2 || in->at[0] != tag || in->at[1] == 0x80 || in->at[1] > 0x83) {
        return false;
    }
    size_t head = in->at[1] < 0x80 ? 2 : 2 + (in->at[1] & 3u);
    size_t length = in->at[1] < 0x80 ? in->at[1] : 0;
    for (size_t i = 2; i < head && i < in->length; i++) {
        length = length << 8 | in->at[i];
    }
    if (head + length > in->length) {
        return false;
    }
    struct bytes rest = {in->at + head + length, in->length - head - length};
    *content = (struct bytes){in->at + head, length};
    *in = rest;
    return true;
}

/* RFC 2315, section 9.1: the certificates follow the version, the digests and the content of SignedData. */
static bool take_pkcs7(struct bytes in, struct bytes *certificates)
{
    struct bytes info, wrapper, data, skipped;
    return take(&in, SEQUENCE, &info) && take(&info, OBJECT_IDENTIFIER, &skipped) && take(&info, FIRST_CONTEXT, &wrapper) && take(&wrapper, SEQUENCE, &data)
        && take(&data, INTEGER, &skipped) && take(&data, SET, &skipped) && take(&data, SEQUENCE, &skipped) && take(&data, FIRST_CONTEXT, certificates);
}

static bool append(struct certificates *certificates, const unsigned char *der, size_t length)
{
    char *pem = realloc(certificates->pem, certificates->length + 2 * length + sizeof FIRST_LINE + sizeof LAST_LINE + 8);
    if (pem == NULL) {
        return false;
    }
    char *out = stpcpy(pem + certificates->length, FIRST_LINE);
    for (size_t at = 0; at < length; at += 3) {
        unsigned bits = (unsigned) der[at] << 16 | (at + 1 < length ? (unsigned) der[at + 1] << 8 : 0) | (at + 2 < length ? der[at + 2] : 0);
        out = stpcpy(out, at % BYTES_IN_A_LINE == 0 ? "\n" : "");
        for (size_t i = 0; i < 4; i++) {
            *out++ = at + i <= length ? BASE64[bits >> (18 - 6 * i) & 63] : '=';
        }
    }
    *certificates = (struct certificates){pem, (size_t) (stpcpy(out, "\n" LAST_LINE "\n") - pem)};
    return true;
}

bool certificates_are_der(const unsigned char *bytes, size_t length)
{
    return length > 2 && bytes[0] == SEQUENCE && (bytes[1] >= 0x80 || bytes[1] == length - 2);
}

enum finding certificates_add_der(struct certificates *certificates, const unsigned char *bytes, size_t length)
{
    struct bytes in = {bytes, length};
    struct bytes content;
    take_pkcs7(in, &in);
    const unsigned char *first = in.at;
    /* What follows the last one, such as a line end, does no harm. */
    for (const unsigned char *start = first; take(&in, SEQUENCE, &content); start = in.at) {
        if (!append(certificates, start, (size_t) (in.at - start))) {
            return FOUND_NO_MEMORY;
        }
    }
    return in.at != first && (in.length == 0 || in.at[0] != SEQUENCE) ? FOUND_ALL : FOUND_DAMAGE;
}

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* Decodes in place. Mail adds quotation marks and quoted-printable, and JSON writes line ends with a backslash. */
static bool decode_body(char *body, size_t *length)
{
    unsigned bits = 0;
    size_t digits = 0;
    bool padded = false;
    *length = 0;
    for (const char *at = body; *at != '\0'; at++) {
        const char *digit = strchr(BASE64, *at);
        if (begins_with(at, "\\n") || begins_with(at, "\\r")) {
            at++;
        } else if (*at == '=') {
            padded |= !begins_with(at, "=20");
            at += begins_with(at, "=20") || begins_with(at, "=3D") ? 2 : 0;
        } else if (digit != NULL && !padded) {
            bits = bits << 6 | (unsigned) (digit - BASE64);
            if (digits++ % 4 != 0) {
                body[(*length)++] = (char) (bits >> 2 * (-digits % 4));
            }
        } else if (strchr(" \n\f\v>", *at) == NULL) {
            return false;
        }
    }
    return digits % 4 != 1;
}

/* The length of the type after BEGIN or END, with the dashes after it; 0 if it is malformed. */
static size_t type_length(const char *type)
{
    size_t length = strspn(type, CAPITALS "0123456789 ");
    return length > 0 && begins_with(type + length, DASHES) ? length + strlen(DASHES) : 0;
}

static bool type_ends_with(const char *type, const char *end)
{
    return type_length(type) >= strlen(end) && begins_with(type + type_length(type) - strlen(end), end);
}

bool certificates_begin(const char *text)
{
    return begins_with(text, BEGIN) && (type_ends_with(text + strlen(BEGIN), "CERTIFICATE" DASHES) || type_ends_with(text + strlen(BEGIN), "PKCS7" DASHES));
}

enum finding certificates_add_text(struct certificates *certificates, char *text)
{
    for (char *begin; (begin = strstr(text, BEGIN)) != NULL;) {
        char *type = begin + strlen(BEGIN);
        size_t length = type_length(type);
        char *body = type + length;
        char *end = strstr(body, DASHES);
        if (strstr(text, END) < begin || length == 0 || end == NULL || !begins_with(end, END) || strncmp(end + strlen(END), type, length) != 0) {
            return FOUND_HALF_A_BLOCK;
        }
        text = end + strlen(END) + length;
        *end = '\0';
        enum finding finding = !certificates_begin(begin) ? FOUND_ALL
            : decode_body(body, &length)                  ? certificates_add_der(certificates, (const unsigned char *) body, length)
                                                          : FOUND_DAMAGE;
        if (finding != FOUND_ALL) {
            return finding;
        }
    }
    return strstr(text, END) == NULL ? FOUND_ALL : FOUND_HALF_A_BLOCK;
}
