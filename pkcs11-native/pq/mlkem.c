// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* ML-KEM for NativeEngine, by mlkem-native as AWS-LC ships it. Its functions give 0 for success. */
#include "arguments.h"
#include "crypto/fipsmodule/ml_kem/ml_kem.h"

#define SEED_LENGTH 64
#define RANDOM_LENGTH 32
#define SECRET_LENGTH 32

#define SET(bits)                                                                                                          \
    {                                                                                                                      \
        bits, MLKEM##bits##_PUBLIC_KEY_BYTES, MLKEM##bits##_SECRET_KEY_BYTES, MLKEM##bits##_CIPHERTEXT_BYTES,              \
            ml_kem_##bits##_keypair_deterministic, ml_kem_##bits##_encapsulate_deterministic, ml_kem_##bits##_decapsulate \
    }

static const struct set {
    jint number;
    size_t public_length;
    size_t private_length;
    size_t ciphertext_length;
    __typeof__(ml_kem_512_keypair_deterministic) *generate;
    __typeof__(ml_kem_512_encapsulate_deterministic) *encapsulate;
    __typeof__(ml_kem_512_decapsulate) *decapsulate;
} SETS[] = {SET(512), SET(768), SET(1024)};

static bool find(struct arguments *arguments, jint number, struct set *set)
{
    for (size_t i = 0; i < sizeof SETS / sizeof SETS[0]; i++) {
        if (SETS[i].number == number) {
            *set = SETS[i];
            return true;
        }
    }
    return arguments_refuse(arguments, "unknown parameter set of ML-KEM");
}

NATIVE(jboolean, mlKemGenerate, jint number, jbyteArray seed_array, jbyteArray private_array, jbyteArray public_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    const uint8_t *seed = arguments_input(&arguments, seed_array, SEED_LENGTH);
    uint8_t *private_key = arguments_output(&arguments, private_array, set.private_length);
    uint8_t *public_key = arguments_output(&arguments, public_array, set.public_length);
    return arguments_finish(
        &arguments, !arguments.failed && set.generate(public_key, &set.public_length, private_key, &set.private_length, seed) == 0);
}

NATIVE(jboolean, mlKemEncapsulate, jint number, jbyteArray key_array, jbyteArray random_array, jbyteArray secret_array, jbyteArray ciphertext_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    size_t secret_length = SECRET_LENGTH;
    const uint8_t *key = arguments_input(&arguments, key_array, set.public_length);
    const uint8_t *random = arguments_input(&arguments, random_array, RANDOM_LENGTH);
    uint8_t *secret = arguments_output(&arguments, secret_array, secret_length);
    uint8_t *ciphertext = arguments_output(&arguments, ciphertext_array, set.ciphertext_length);
    return arguments_finish(
        &arguments, !arguments.failed && set.encapsulate(ciphertext, &set.ciphertext_length, secret, &secret_length, key, random) == 0);
}

NATIVE(jboolean, mlKemDecapsulate, jint number, jbyteArray key_array, jbyteArray ciphertext_array, jbyteArray secret_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    size_t secret_length = SECRET_LENGTH;
    const uint8_t *key = arguments_input(&arguments, key_array, set.private_length);
    const uint8_t *ciphertext = arguments_input(&arguments, ciphertext_array, set.ciphertext_length);
    uint8_t *secret = arguments_output(&arguments, secret_array, secret_length);
    return arguments_finish(&arguments, !arguments.failed && set.decapsulate(secret, &secret_length, ciphertext, key) == 0);
}
