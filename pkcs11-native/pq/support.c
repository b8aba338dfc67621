// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The few functions that the parts of AWS-LC and OpenSSL in this library expect from the rest of their own. */
#include <openssl/buffer.h>
#include <openssl/mem.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/fipsmodule/cpucap/internal.h"

__attribute__((constructor)) static void detect_processor(void)
{
    OPENSSL_cpuid_setup();
}

void OPENSSL_cleanse(void *bytes, size_t length)
{
    explicit_bzero(bytes, length);
}

void *OPENSSL_zalloc(size_t length)
{
    return calloc(1, length);
}

void OPENSSL_free(void *bytes)
{
    free(bytes);
}

void OPENSSL_clear_free(void *bytes, size_t length)
{
    explicit_bzero(bytes, length);
    free(bytes);
}

/* SLH-DSA writes only into buffers of a fixed size. */
size_t BUF_MEM_grow(BUF_MEM *buffer, size_t length)
{
    (void) buffer;
    (void) length;
    return 0;
}
