// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Text from outside stays text under FERROHSM_DEBUG. The C library's own UTF-8 decoder and character classes are the judge. */
#include <locale.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <wchar.h>
#include <wctype.h>

#include "check.h"
#include "debug.h"
#include "fake.h"

#define LAST_CODE_POINT 0x10ffff
#define CODE_POINTS_PER_LINE 128
#define ROUNDS 5000
/* More than a line holds, so that characters are cut in two. */
#define LONGEST 1500

/* Unicode's property Bidi_Control. */
static const wchar_t direction_marks[] = {0x61c, 0x200e, 0x200f, 0x202a, 0x202b, 0x202c, 0x202d, 0x202e, 0x2066, 0x2067, 0x2068, 0x2069, 0};

static int capture[2];

static const char *printed(const char *text)
{
    static char line[LONGEST];
    int original = dup(STDERR_FILENO);
    dup2(capture[1], STDERR_FILENO);
    debug("%s", text);
    dup2(original, STDERR_FILENO);
    close(original);
    ssize_t length = read(capture[0], line, sizeof line - 1);
    line[length < 0 ? 0 : length] = '\0';
    return line;
}

static const char *said_about(CK_MECHANISM *mechanism, CK_ATTRIBUTE *attribute, CK_OBJECT_HANDLE *key)
{
    static char line[LONGEST];
    int original = dup(STDERR_FILENO);
    dup2(capture[1], STDERR_FILENO);
    CHECK(C_GenerateKey(1, mechanism, attribute, 1, key) != CKR_OK);
    dup2(original, STDERR_FILENO);
    close(original);
    ssize_t length = read(capture[0], line, sizeof line - 1);
    line[length < 0 ? 0 : length] = '\0';
    return line;
}

static void arguments_that_the_library_itself_refuses_are_explained(void)
{
    uint64_t wide = 1;
    CK_OBJECT_HANDLE key;
    CK_MECHANISM plain = {CKM_AES_KEY_GEN, NULL, 0};
    CK_ATTRIBUTE right = {CKA_SIGN, &wide, 1};
    fake_initialise();
    CHECK(strstr(said_about(&plain, &(CK_ATTRIBUTE){CKA_SIGN, &wide, sizeof wide}, &key), "(CKA_SIGN) cannot have a value of 8 bytes") != NULL);
    CHECK(strstr(said_about(&plain, &(CK_ATTRIBUTE){CKA_LABEL, NULL, 3}, &key), "(CKA_LABEL) cannot have a NULL value") != NULL);
    CHECK(strstr(said_about(&(CK_MECHANISM){CKM_AES_GCM, &wide, sizeof wide}, &right, &key), "0x1087 does not take this parameter of 8 bytes") != NULL);
    CHECK(strstr(said_about(&plain, &right, NULL), "a pointer is NULL") != NULL);
    fake_finalise();
}

static bool is_one_plain_line(const char *line)
{
    wchar_t characters[LONGEST];
    size_t count = mbstowcs(characters, line, LONGEST);
    if (count == (size_t) -1 || count == 0) {
        return false;
    }
    for (size_t i = 0; i < count - 1; i++) {
        if (iswcntrl((wint_t) characters[i]) || wcschr(direction_marks, characters[i]) != NULL) {
            return false;
        }
    }
    return characters[count - 1] == '\n';
}

static void no_code_point_moves_the_cursor_or_changes_the_direction(void)
{
    for (wchar_t first = 0; first <= LAST_CODE_POINT; first += CODE_POINTS_PER_LINE) {
        char text[LONGEST] = "";
        char *end = text;
        for (wchar_t code = first; code < first + CODE_POINTS_PER_LINE; code++) {
            int size = code == 0 ? 0 : wctomb(end, code);
            end += size > 0 ? size : 0;
        }
        CHECK(is_one_plain_line(printed(text)));
    }
}

static void any_bytes_become_one_plain_line(void)
{
    unsigned seed = 1;
    for (int round = 0; round < ROUNDS; round++) {
        char text[LONGEST] = "";
        for (int at = rand_r(&seed) % (LONGEST - 1); at >= 0; at--) {
            text[at] = (char) (1 + rand_r(&seed) % 255);
        }
        CHECK(is_one_plain_line(printed(text)));
    }
}

static void letters_of_any_script_are_printed_unchanged(void)
{
    CHECK(strcmp(printed("/home/Ünit/鍵/🔑 %n"), "ferrohsm: /home/Ünit/鍵/🔑 %n\n") == 0);
}

int main(void)
{
    if (setlocale(LC_CTYPE, "C.UTF-8") == NULL || setenv("FERROHSM_DEBUG", "1", 1) != 0 || pipe(capture) != 0) {
        return 2;
    }
    RUN(no_code_point_moves_the_cursor_or_changes_the_direction);
    RUN(arguments_that_the_library_itself_refuses_are_explained);
    RUN(any_bytes_become_one_plain_line);
    RUN(letters_of_any_script_are_printed_unchanged);
    return check_result();
}
