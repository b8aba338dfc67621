// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "tool.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "names.h"

bool fail(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    fflush(stdout);
    fputs("ERROR: ", stderr);
    vfprintf(stderr, format, arguments);
    fputc('\n', stderr);
    va_end(arguments);
    return false;
}

bool succeeded(CK_RV rv, const char *what)
{
    return rv == CKR_OK || fail("Could not %s: %s. FERROHSM_DEBUG=1 shows why.", what, name_of_result(rv));
}

static bool has_valid_length(const char *pin)
{
    return strlen(pin) >= SHORTEST_PIN && strlen(pin) <= LONGEST_PIN;
}

/* False at the end of the input. A line that is too long leaves the PIN empty. */
static bool ask(char pin[LONGEST_PIN + 1], const char *verb, const char *whose)
{
    char line[4 * LONGEST_PIN];
    struct termios before;
    bool is_terminal = tcgetattr(STDIN_FILENO, &before) == 0;
    if (is_terminal) {
        struct termios silent = before;
        silent.c_lflag &= ~(tcflag_t) ECHO;
        tcsetattr(STDIN_FILENO, TCSANOW, &silent);
    }
    printf("Please %s %s PIN: ", verb, whose);
    fflush(stdout);
    bool answered = fgets(line, sizeof line, stdin) != NULL;
    if (is_terminal) {
        tcsetattr(STDIN_FILENO, TCSANOW, &before);
    }
    putchar('\n');
    line[answered ? strcspn(line, "\r\n") : 0] = '\0';
    strcpy(pin, strlen(line) <= LONGEST_PIN ? line : "");
    explicit_bzero(line, sizeof line);
    return answered;
}

bool read_pin(char pin[LONGEST_PIN + 1], const char *given, const char *whose, bool is_new)
{
    char again[LONGEST_PIN + 1];
    if (given != NULL && has_valid_length(given)) {
        strcpy(pin, given);
        return true;
    }
    printf("=== %s PIN (%d-%d characters) ===\n", strcmp(whose, "user") == 0 ? "User" : whose, SHORTEST_PIN, LONGEST_PIN);
    while (ask(pin, "enter", whose)) {
        if (!has_valid_length(pin)) {
            fail("A PIN must have %d to %d characters.", SHORTEST_PIN, LONGEST_PIN);
        } else if (!is_new || (ask(again, "reenter", whose) && strcmp(pin, again) == 0)) {
            return true;
        } else {
            fail("The two PINs differ.");
        }
    }
    return fail("Could not get a %s PIN of %d to %d characters.", whose, SHORTEST_PIN, LONGEST_PIN);
}

bool log_in(CK_FUNCTION_LIST_PTR p11, CK_SLOT_ID slot, CK_USER_TYPE user, char *pin, CK_SESSION_HANDLE *session)
{
    if (!succeeded(p11->C_OpenSession(slot, CKF_SERIAL_SESSION | CKF_RW_SESSION, NULL, NULL, session), "open a session with the token")) {
        return false;
    }
    CK_RV rv = p11->C_Login(*session, user, (CK_UTF8CHAR_PTR) pin, strlen(pin));
    return rv == CKR_PIN_INCORRECT ? fail("CKR_PIN_INCORRECT: the PIN is wrong.") : succeeded(rv, "log in");
}
