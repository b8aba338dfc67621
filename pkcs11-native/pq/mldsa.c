// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* ML-DSA for NativeEngine, by mldsa-native as AWS-LC ships it. Its functions give 1 for success. */
#include "arguments.h"
#include "crypto/fipsmodule/ml_dsa/ml_dsa.h"

#define SEED_LENGTH 32
#define MU_LENGTH 64
#define RANDOM_LENGTH 32

#define SET(size)                                                                                                       \
    {                                                                                                                   \
        size, MLDSA##size##_PUBLIC_KEY_BYTES, MLDSA##size##_PRIVATE_KEY_BYTES, MLDSA##size##_SIGNATURE_BYTES,           \
            ml_dsa_##size##_keypair_internal, ml_dsa_extmu_##size##_sign_internal, ml_dsa_extmu_##size##_verify_internal \
    }

static const struct set {
    jint number;
    size_t public_length;
    size_t private_length;
    size_t signature_length;
    __typeof__(ml_dsa_44_keypair_internal) *generate;
    __typeof__(ml_dsa_extmu_44_sign_internal) *sign;
    __typeof__(ml_dsa_extmu_44_verify_internal) *verify;
} SETS[] = {SET(44), SET(65), SET(87)};

static bool find(struct arguments *arguments, jint number, struct set *set)
{
    for (size_t i = 0; i < sizeof SETS / sizeof SETS[0]; i++) {
        if (SETS[i].number == number) {
            *set = SETS[i];
            return true;
        }
    }
    return arguments_refuse(arguments, "unknown parameter set of ML-DSA");
}

NATIVE(jboolean, mlDsaGenerate, jint number, jbyteArray seed_array, jbyteArray private_array, jbyteArray public_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    const uint8_t *seed = arguments_input(&arguments, seed_array, SEED_LENGTH);
    uint8_t *private_key = arguments_output(&arguments, private_array, set.private_length);
    uint8_t *public_key = arguments_output(&arguments, public_array, set.public_length);
    return arguments_finish(&arguments, !arguments.failed && set.generate(public_key, private_key, seed) == 1);
}

NATIVE(jboolean, mlDsaSign, jint number, jbyteArray key_array, jbyteArray mu_array, jbyteArray random_array, jbyteArray signature_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    const uint8_t *key = arguments_input(&arguments, key_array, set.private_length);
    const uint8_t *mu = arguments_input(&arguments, mu_array, MU_LENGTH);
    const uint8_t *random = arguments_input(&arguments, random_array, RANDOM_LENGTH);
    uint8_t *signature = arguments_output(&arguments, signature_array, set.signature_length);
    return arguments_finish(&arguments, !arguments.failed && set.sign(key, signature, &set.signature_length, mu, MU_LENGTH, NULL, 0, random) == 1);
}

NATIVE(jboolean, mlDsaVerify, jint number, jbyteArray key_array, jbyteArray mu_array, jbyteArray signature_array)
{
    struct arguments arguments = {.env = env};
    struct set set;
    if (!find(&arguments, number, &set)) {
        return JNI_FALSE;
    }
    const uint8_t *key = arguments_input(&arguments, key_array, set.public_length);
    const uint8_t *mu = arguments_input(&arguments, mu_array, MU_LENGTH);
    const uint8_t *signature = arguments_input(&arguments, signature_array, set.signature_length);
    return arguments_finish(&arguments, !arguments.failed && set.verify(key, signature, set.signature_length, mu, MU_LENGTH, NULL, 0) == 1);
}
