// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "debug.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "environment.h"
#include "os.h"
#include "utf8.h"

bool debug_wanted(void)
{
    return environment_value("FERROHSM_DEBUG") != NULL;
}

/* Control characters, line separators and direction marks. */
static bool is_unsafe(unsigned code)
{
    return code < 0x20 || (code >= 0x7f && code <= 0x9f) || code == 0x61c || (code >= 0x200b && code <= 0x200f)
        || (code >= 0x2028 && code <= 0x202e) || (code >= 0x2060 && code <= 0x206f);
}

/* Paths and the daemon's answers are other people's text. Some terminals take a stray byte such as 0x9b for a command. */
void debug_make_printable(char *text, size_t length)
{
    for (size_t at = 0; at < length;) {
        unsigned code;
        size_t size = utf8_decode((const unsigned char *) text + at, length - at, &code);
        if (size == 0) {
            text[at++] = '?';
        } else if (is_unsafe(code)) {
            memset(text + at, ' ', size);
        }
        at += size;
    }
}

static void say(const char *format, va_list arguments) __attribute__((format(printf, 1, 0)));

static void say(const char *format, va_list arguments)
{
    char line[1024] = "ferrohsm: ";
    const size_t start = 10;
    int written = vsnprintf(line + start, sizeof line - start - 1, format, arguments);
    if (written < 0) {
        return;
    }
    size_t length = start + (size_t) written;
    if (length > sizeof line - 2) {
        length = sizeof line - 2;
    }
    debug_make_printable(line, length);
    line[length++] = '\n';
    /* One write, so that lines of several threads do not mix. */
    os_write_error(line, length);
}

void debug(const char *format, ...)
{
    if (debug_wanted()) {
        va_list arguments;
        va_start(arguments, format);
        say(format, arguments);
        va_end(arguments);
    }
}

void warn_user(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    say(format, arguments);
    va_end(arguments);
}
