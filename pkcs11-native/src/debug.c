// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "debug.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "environment.h"

bool debug_wanted(void)
{
    return environment_value("FERROHSM_DEBUG") != NULL;
}

/* The length of the control character, line separator or direction mark at the start of this UTF-8 text, or 0. */
static size_t unsafe_length(const unsigned char *text)
{
    if (text[0] < 0x20 || text[0] == 0x7f) {
        return 1;
    }
    /* U+0080 to U+009F, U+061C */
    if ((text[0] == 0xc2 && text[1] >= 0x80 && text[1] <= 0x9f) || (text[0] == 0xd8 && text[1] == 0x9c)) {
        return 2;
    }
    if (text[0] != 0xe2 || (text[1] != 0x80 && text[1] != 0x81) || text[2] < 0x80) {
        return 0;
    }
    unsigned code = 0x2000u | (text[1] & 0x3fu) << 6 | (text[2] & 0x3fu);
    return (code >= 0x200b && code <= 0x200f) || (code >= 0x2028 && code <= 0x202e) || (code >= 0x2060 && code <= 0x206f) ? 3 : 0;
}

void debug(const char *format, ...)
{
    if (!debug_wanted()) {
        return;
    }
    char line[1024] = "ferrohsm: ";
    const size_t start = 10;
    va_list arguments;
    va_start(arguments, format);
    int written = vsnprintf(line + start, sizeof line - start - 1, format, arguments);
    va_end(arguments);
    if (written < 0) {
        return;
    }
    size_t length = start + (size_t) written;
    if (length > sizeof line - 2) {
        length = sizeof line - 2;
    }
    /* Paths and the daemon's answers are other people's text. */
    for (size_t at = start; at < length; at++) {
        memset(line + at, ' ', unsafe_length((const unsigned char *) line + at));
    }
    line[length++] = '\n';
    /* One write, so that lines of several threads do not mix. */
    if (write(STDERR_FILENO, line, length) < 0) {
        return;
    }
}
