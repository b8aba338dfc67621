// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/* SLH-DSA for NativeEngine, by OpenSSL's implementation. The work has frames of its own, which arguments_finish wipes. */
#include <string.h>

#include "arguments.h"
#include "slhhash.h"

#define OWN_FRAME __attribute__((noinline))

static const SLH_DSA_PARAMS *find(struct arguments *arguments, jstring name)
{
    JNIEnv *env = arguments->env;
    const char *text = name == NULL ? NULL : (*env)->GetStringUTFChars(env, name, NULL);
    const SLH_DSA_PARAMS *set = ossl_slh_dsa_params_get(text);
    if (text != NULL) {
        (*env)->ReleaseStringUTFChars(env, name, text);
    }
    if (set == NULL && !(*env)->ExceptionCheck(env)) {
        arguments_refuse(arguments, "unknown parameter set of SLH-DSA");
    }
    return set;
}

/* FIPS 205 algorithm 18. */
OWN_FRAME static bool generate(const SLH_DSA_PARAMS *set, const uint8_t *seed, uint8_t *key)
{
    size_t n = set->n;
    struct slh_hashing hashing;
    slh_hashing_begin(&hashing, set, seed, 0, 3 * n);
    SLH_ADRS_DECLARE(address);
    hashing.key.adrs_func->zero(address);
    hashing.key.adrs_func->set_layer_address(address, set->d - 1);
    memcpy(key, seed, 3 * n);
    return ossl_slh_xmss_node(&hashing.context, seed, 0, set->hm, seed + 2 * n, address, key + 3 * n, n);
}

OWN_FRAME static bool sign(const SLH_DSA_PARAMS *set, const uint8_t *key, const uint8_t *message, size_t length, const uint8_t *random, uint8_t *signature)
{
    struct slh_hashing hashing;
    slh_hashing_begin(&hashing, set, key, 0, 4 * set->n);
    size_t written;
    return ossl_slh_dsa_sign(&hashing.context, message, length, NULL, 0, random, 0, signature, &written, set->sig_len);
}

OWN_FRAME static bool verify(const SLH_DSA_PARAMS *set, const uint8_t *key, const uint8_t *message, size_t length, const uint8_t *signature)
{
    struct slh_hashing hashing;
    slh_hashing_begin(&hashing, set, key, 2 * set->n, 2 * set->n);
    return ossl_slh_dsa_verify(&hashing.context, message, length, NULL, 0, 0, signature, set->sig_len);
}

NATIVE(jboolean, slhDsaGenerate, jstring name, jbyteArray seed_array, jbyteArray key_array)
{
    struct arguments arguments = {.env = env};
    const SLH_DSA_PARAMS *set = find(&arguments, name);
    if (set == NULL) {
        return JNI_FALSE;
    }
    const uint8_t *seed = arguments_input(&arguments, seed_array, 3 * set->n);
    uint8_t *key = arguments_output(&arguments, key_array, 4 * set->n);
    return arguments_finish(&arguments, !arguments.failed && generate(set, seed, key));
}

NATIVE(jboolean, slhDsaSign, jstring name, jbyteArray key_array, jbyteArray prefix, jbyteArray message_array, jbyteArray random_array, jbyteArray signature_array)
{
    struct arguments arguments = {.env = env};
    const SLH_DSA_PARAMS *set = find(&arguments, name);
    if (set == NULL) {
        return JNI_FALSE;
    }
    size_t length;
    const uint8_t *key = arguments_input(&arguments, key_array, 4 * set->n);
    const uint8_t *random = arguments_input(&arguments, random_array, set->n);
    const uint8_t *message = arguments_joined(&arguments, prefix, message_array, &length);
    uint8_t *signature = arguments_output(&arguments, signature_array, set->sig_len);
    return arguments_finish(&arguments, !arguments.failed && sign(set, key, message, length, random, signature));
}

NATIVE(jboolean, slhDsaVerify, jstring name, jbyteArray key_array, jbyteArray prefix, jbyteArray message_array, jbyteArray signature_array)
{
    struct arguments arguments = {.env = env};
    const SLH_DSA_PARAMS *set = find(&arguments, name);
    if (set == NULL) {
        return JNI_FALSE;
    }
    size_t length;
    const uint8_t *key = arguments_input(&arguments, key_array, 2 * set->n);
    const uint8_t *signature = arguments_input(&arguments, signature_array, set->sig_len);
    const uint8_t *message = arguments_joined(&arguments, prefix, message_array, &length);
    return arguments_finish(&arguments, !arguments.failed && verify(set, key, message, length, signature));
}
