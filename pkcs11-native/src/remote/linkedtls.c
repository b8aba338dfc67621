// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* tlslibrary.h for macOS and Windows, where TLS is part of the library. Their loaders never mix its OpenSSL up with the host's. */
#include "tlslibrary.h"

struct tls_library tls_library = {ferrohsm_tls_open, ferrohsm_tls_write, ferrohsm_tls_read, ferrohsm_tls_close, ferrohsm_tls_version};

bool tls_library_load(void)
{
    return true;
}
