// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* What these functions leave of a secret is on the stack, which arguments_finish wipes. */
#include "slhhash.h"

#include <string.h>

#include "crypto/fipsmodule/sha/internal.h"

#define CHAIN_STEPS 15
#define PARTS(...) ((const struct part[]){__VA_ARGS__, {NULL, 0}})

/* A piece of a hash's input. A list of them ends with NULL. */
struct part {
    const uint8_t *bytes;
    size_t length;
};

static size_t n_of(const SLH_DSA_HASH_CTX *context)
{
    return context->key->params->n;
}

static const struct slh_hashing *hashing_of(const SLH_DSA_HASH_CTX *context)
{
    return (const struct slh_hashing *) context;
}

static int shake(const struct part *parts, uint8_t *out, size_t length)
{
    KECCAK1600_CTX state;
    int ok = SHAKE_Init(&state, SHAKE256_BLOCKSIZE);
    for (; parts->bytes != NULL; parts++) {
        ok &= SHAKE_Absorb(&state, parts->bytes, parts->length);
    }
    return ok & SHAKE_Final(out, &state, length);
}

/* The first `length` bytes of SHA-256 for n = 16, and else of SHA-512, continued from the seeded state if there is one. */
static int sha2(size_t n, const struct slh_hashing *seeded, const struct part *parts, uint8_t *out, size_t length)
{
    uint8_t digest[SHA512_DIGEST_LENGTH];
    int ok = 1;
    if (n == 16) {
        SHA256_CTX state;
        if (seeded == NULL) {
            ok = SHA256_Init(&state);
        } else {
            state = seeded->seeded256;
        }
        for (; parts->bytes != NULL; parts++) {
            ok &= SHA256_Update(&state, parts->bytes, parts->length);
        }
        ok &= SHA256_Final(digest, &state);
    } else {
        SHA512_CTX state;
        if (seeded == NULL) {
            ok = SHA512_Init(&state);
        } else {
            state = seeded->seeded512;
        }
        for (; parts->bytes != NULL; parts++) {
            ok &= SHA512_Update(&state, parts->bytes, parts->length);
        }
        ok &= SHA512_Final(digest, &state);
    }
    memcpy(out, digest, length);
    return ok;
}

static size_t sha2_length(size_t n)
{
    return n == 16 ? SHA256_DIGEST_LENGTH : SHA512_DIGEST_LENGTH;
}

/* H and T, and for SHAKE also F and PRF. */
static int tweaked(const SLH_DSA_HASH_CTX *context, const uint8_t *pk_seed, const uint8_t *address, struct part first, struct part second, uint8_t *out)
{
    size_t n = n_of(context);
    return context->key->params->is_shake ? shake(PARTS({pk_seed, n}, {address, SLH_ADRS_SIZE}, first, second), out, n)
                                          : sha2(n, hashing_of(context), PARTS({address, SLH_ADRSC_SIZE}, first, second), out, n);
}

static int hash_h(SLH_DSA_HASH_CTX *context, const uint8_t *pk_seed, const uint8_t *address, const uint8_t *left, const uint8_t *right, uint8_t *out, size_t room)
{
    size_t n = n_of(context);
    return room >= n && tweaked(context, pk_seed, address, (struct part){left, n}, (struct part){right, n}, out);
}

static int hash_t(SLH_DSA_HASH_CTX *context, const uint8_t *pk_seed, const uint8_t *address, const uint8_t *in, size_t length, uint8_t *out, size_t room)
{
    return room >= n_of(context) && tweaked(context, pk_seed, address, (struct part){in, length}, (struct part){NULL, 0}, out);
}

/* F for SHA-2, where nearly all the time goes: its input and padding fit the one block of SHA-256 that follows PK.seed's. */
static inline void sha256_block(const struct slh_hashing *hashing, const uint8_t *address, const uint8_t *in, size_t n, uint8_t *out)
{
    uint8_t block[SHA256_CBLOCK] = {0};
    memcpy(block, address, SLH_ADRSC_SIZE);
    memcpy(block + SLH_ADRSC_SIZE, in, n);
    block[SLH_ADRSC_SIZE + n] = 0x80;
    CRYPTO_store_u64_be(block + SHA256_CBLOCK - 8, 8 * (SHA256_CBLOCK + SLH_ADRSC_SIZE + n));
    uint32_t state[8];
    memcpy(state, hashing->seeded256.h, sizeof state);
    SHA256_TransformBlocks(state, block, 1);
    for (size_t i = 0; i < n / 4; i++) {
        CRYPTO_store_u32_be(out + 4 * i, state[i]);
    }
}

static int hash_f(SLH_DSA_HASH_CTX *context, const uint8_t *pk_seed, const uint8_t *address, const uint8_t *in, size_t length, uint8_t *out, size_t room)
{
    if (length != n_of(context) || room < length) {
        return 0;
    }
    if (context->key->params->is_shake) {
        return hash_t(context, pk_seed, address, in, length, out, room);
    }
    /* Constant lengths let the compiler copy without calls. */
    if (length == 16) {
        sha256_block(hashing_of(context), address, in, 16, out);
    } else if (length == 24) {
        sha256_block(hashing_of(context), address, in, 24, out);
    } else {
        sha256_block(hashing_of(context), address, in, 32, out);
    }
    return 1;
}

static int prf(SLH_DSA_HASH_CTX *context, const uint8_t *pk_seed, const uint8_t *sk_seed, const uint8_t *address, uint8_t *out, size_t room)
{
    return hash_f(context, pk_seed, address, sk_seed, n_of(context), out, room);
}

/* The ends of all chains of a WOTS+ key (algorithm 6, lines 1 to 9). The chains advance together, so that the processor overlaps them. */
static int chain_ends(SLH_DSA_HASH_CTX *context, const uint8_t *sk_seed, const uint8_t *pk_seed, uint8_t *address, uint8_t *out, size_t room)
{
    const SLH_ADRS_FUNC *set = context->key->adrs_func;
    size_t n = n_of(context);
    uint32_t chains = (uint32_t) SLH_WOTS_LEN(n);
    SLH_ADRS_DECLARE(secret_address);
    set->copy(secret_address, address);
    set->set_type_and_clear(secret_address, SLH_ADRS_TYPE_WOTS_PRF);
    set->copy_keypair_address(secret_address, address);
    int ok = room >= chains * n;
    for (uint32_t chain = 0; ok && chain < chains; chain++) {
        set->set_chain_address(secret_address, chain);
        ok = prf(context, pk_seed, sk_seed, secret_address, out + chain * n, n);
    }
    for (uint32_t step = 0; step < CHAIN_STEPS; step++) {
        set->set_hash_address(address, step);
        for (uint32_t chain = 0; ok && chain < chains; chain++) {
            set->set_chain_address(address, chain);
            ok = hash_f(context, pk_seed, address, out + chain * n, n, out + chain * n, n);
        }
    }
    return ok;
}

/* H_msg: for SHA-2, MGF1 over R, PK.seed and the digest. */
static int hash_message(
    SLH_DSA_HASH_CTX *context, const uint8_t *r, const uint8_t *pk_seed, const uint8_t *pk_root, const uint8_t *message, size_t length, uint8_t *out, size_t room)
{
    size_t n = n_of(context);
    size_t m = context->key->params->m;
    const struct part *parts = PARTS({r, n}, {pk_seed, n}, {pk_root, n}, {message, length});
    if (context->key->params->is_shake) {
        return room >= m && shake(parts, out, m);
    }
    uint8_t digest[SHA512_DIGEST_LENGTH];
    size_t size = sha2_length(n);
    int ok = room >= m && sha2(n, NULL, parts, digest, size);
    for (size_t done = 0; ok && done < m; done += size) {
        const uint8_t counter[4] = {0, 0, 0, (uint8_t) (done / size)};
        ok = sha2(n, NULL, PARTS({r, n}, {pk_seed, n}, {digest, size}, {counter, sizeof counter}), out + done, m - done < size ? m - done : size);
    }
    return ok;
}

/* PRF_msg: for SHA-2, HMAC under SK.prf. */
static int prf_message(SLH_DSA_HASH_CTX *context, const uint8_t *sk_prf, const uint8_t *random, const uint8_t *message, size_t length, WPACKET *signature)
{
    size_t n = n_of(context);
    uint8_t *r;
    if (!WPACKET_allocate_bytes(signature, n, &r)) {
        return 0;
    }
    if (context->key->params->is_shake) {
        return shake(PARTS({sk_prf, n}, {random, n}, {message, length}), r, n);
    }
    uint8_t inner_key[SHA512_CBLOCK];
    uint8_t outer_key[SHA512_CBLOCK];
    for (size_t i = 0; i < SHA512_CBLOCK; i++) {
        inner_key[i] = (i < n ? sk_prf[i] : 0) ^ 0x36;
        outer_key[i] = (i < n ? sk_prf[i] : 0) ^ 0x5c;
    }
    uint8_t inner[SHA512_DIGEST_LENGTH];
    size_t size = sha2_length(n);
    size_t block = 2 * size;
    return sha2(n, NULL, PARTS({inner_key, block}, {random, n}, {message, length}), inner, size)
        && sha2(n, NULL, PARTS({outer_key, block}, {inner, size}), r, n);
}

void slh_hashing_begin(struct slh_hashing *hashing, const SLH_DSA_PARAMS *set, const uint8_t *key, size_t at, size_t length)
{
    static const SLH_HASH_FUNC FUNCTIONS = {
        .H_MSG = hash_message, .PRF = prf, .PRF_MSG = prf_message, .F = hash_f, .H = hash_h, .T = hash_t, .wots_pk_gen = chain_ends};
    *hashing = (struct slh_hashing){
        .context = {.key = &hashing->key},
        .key = {.has_priv = at == 0, .params = set, .adrs_func = ossl_slh_get_adrs_fn(!set->is_shake), .hash_func = &FUNCTIONS},
    };
    memcpy(hashing->key.priv + at, key, length);
    hashing->key.pub = SLH_DSA_PUB(&hashing->key);

    uint8_t block[SHA512_CBLOCK] = {0};
    memcpy(block, SLH_DSA_PK_SEED(&hashing->key), set->n);
    SHA256_Init(&hashing->seeded256);
    SHA256_Update(&hashing->seeded256, block, SHA256_CBLOCK);
    SHA512_Init(&hashing->seeded512);
    SHA512_Update(&hashing->seeded512, block, SHA512_CBLOCK);
}
