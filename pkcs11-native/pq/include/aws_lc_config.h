// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* Read before each of AWS-LC's files of C. They expect these headers from the one file that otherwise includes them all. */
#include <stdbool.h>
#include <stdlib.h>

#include "crypto/fipsmodule/service_indicator/internal.h"

/*
 * mldsa-native and mlkem-native take their workspace from the heap. On the stack, an ML-DSA signature needs more than a JVM
 * leaves for native code, and an overflow there ends the process. Both wipe what they free.
 */
#define MLD_CONFIG_CUSTOM_ALLOC_FREE
#define MLD_CUSTOM_ALLOC(name, type, count) type *name = aligned_alloc(MLD_DEFAULT_ALIGN, MLD_ALIGN_UP(sizeof(type) * (count)))
#define MLD_CUSTOM_FREE(name, type, count) free(name)
#define MLK_CONFIG_CUSTOM_ALLOC_FREE
#define MLK_CUSTOM_ALLOC(name, type, count) type *name = aligned_alloc(MLK_DEFAULT_ALIGN, MLK_ALIGN_UP(sizeof(type) * (count)))
#define MLK_CUSTOM_FREE(name, type, count) free(name)

/* As many as Bouncy Castle makes, so that both give up on the same keys. */
#define MLD_CONFIG_MAX_SIGNING_ATTEMPTS 1000
