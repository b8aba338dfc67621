// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* softhsm2.conf as the drop-in reads it. */
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"
#include "softhsm2/config.h"

int LLVMFuzzerInitialize(int *count, char ***arguments)
{
    (void) count;
    (void) arguments;
    return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct softhsm2_config config;
    char *text = calloc(size + 1, 1);
    softhsm2_config_parse(&config, memcpy(text, data, size));
    if (strpbrk(config.token_folder, "#\n") != NULL || config.mechanism_count > MOST_MECHANISMS) {
        abort();
    }
    softhsm2_config_allows(&config, CKM_RSA_PKCS);
    free(text);
    return 0;
}
