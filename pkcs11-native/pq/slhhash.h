// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* The hash functions of SLH-DSA (FIPS 205 section 11), as OpenSSL's trees call them, computed by AWS-LC's SHA-2 and SHAKE. */
#ifndef FERROHSM_PQ_SLHHASH_H
#define FERROHSM_PQ_SLHHASH_H

#include <openssl/sha.h>
#include <openssl/types.h>

#include "crypto/slh_dsa/slh_dsa_key.h"
#include "crypto/slh_dsa/slh_dsa_local.h"

/* One key at work. It points into itself, so it must not be moved. */
struct slh_hashing {
    /* First, because the hash functions are given its address. */
    SLH_DSA_HASH_CTX context;
    SLH_DSA_KEY key;
    /* The states after the block that holds PK.seed. */
    SHA256_CTX seeded256;
    SHA512_CTX seeded512;
};

/* For a key of which `length` bytes are known, from byte `at` of a private key's encoding on. They include PK.seed. */
void slh_hashing_begin(struct slh_hashing *hashing, const SLH_DSA_PARAMS *set, const uint8_t *key, size_t at, size_t length);

#endif
