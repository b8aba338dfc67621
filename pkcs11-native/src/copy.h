// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_COPY_H
#define FERROHSM_COPY_H

#include <string.h>

/*
 * As memcpy, for a program's data. From about 2 KiB on, glibc uses `rep movsb`, which is twenty times slower on AMD's processors if the target
 * lies a few bytes further into its page than the source. A message's header makes that likely.
 */
static inline void copy_data(void *to, const void *from, size_t length)
{
    const size_t piece = 2048;
    for (size_t at = 0; at < length; at += piece) {
        /* A compiler would replace a memcpy of this size by the same instruction. */
        memmove((unsigned char *) to + at, (const unsigned char *) from + at, length - at < piece ? length - at : piece);
    }
}

#endif
