// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_OS_WIN32_H
#define FERROHSM_OS_WIN32_H

/* What the files for Windows share. A socket's or a pipe's handle fits an int, as Windows promises. */

#include "sockets.h"

#define HANDLE_OF(fd) ((HANDLE) (intptr_t) (fd))

/* Both are false if the text is invalid or too long. */
static inline bool to_wide(wchar_t wide[PATH_MAX], const char *text)
{
    return MultiByteToWideChar(CP_UTF8, MB_ERR_INVALID_CHARS, text, -1, wide, PATH_MAX) > 0;
}

static inline bool from_wide(char *text, int size, const wchar_t *wide)
{
    return WideCharToMultiByte(CP_UTF8, WC_ERR_INVALID_CHARS, wide, -1, text, size, NULL, NULL) > 0;
}

#endif
