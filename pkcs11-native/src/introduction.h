// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_INTRODUCTION_H
#define FERROHSM_INTRODUCTION_H

#include <stdbool.h>
#include <stddef.h>

/* The lines with which a program introduces itself, in the reserved string of C_Initialize (docs/spec/wire.md). */

#define LONGEST_PURPOSE 255
#define PURPOSE_LINE_SIZE (sizeof "purpose=\n" + LONGEST_PURPOSE)
/* Room for the caller's settings, and for all lines. */
#define SETTINGS_SIZE 1280
#define INTRODUCTION_SIZE 1664

/* Adds FERROHSM_PURPOSE, or else `configured`, to the lines of settings, unless they have a purpose. */
void introduction_add_purpose(char settings[SETTINGS_SIZE], const char *configured);

/* Writes the lines of a new instance. False if the kernel gives no random bytes. */
bool introduction_write(char lines[INTRODUCTION_SIZE], const char *settings);

/* Copies them with an instance of that token's own. */
void introduction_for_token(char copy[INTRODUCTION_SIZE], const char *lines, size_t token);

#endif
