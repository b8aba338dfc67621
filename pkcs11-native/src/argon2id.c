// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * libferrohsm-argon2.so: the system's libargon2 for org.ferrohsm.crypto.primitive.Argon2id. A library of its own, so that where
 * libargon2 is missing only this one does not load.
 */
#include <argon2.h>
#include <jni.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

/* Huge pages spare the hash thousands of page faults and most of its TLB misses. An attacker would use them too. */
static int allocate(uint8_t **memory, size_t size)
{
    void *pages = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (pages == MAP_FAILED) {
        *memory = NULL;
        return ARGON2_MEMORY_ALLOCATION_ERROR;
    }
    madvise(pages, size, MADV_HUGEPAGE);
    madvise(pages, size, MADV_DONTDUMP);
    *memory = pages;
    return ARGON2_OK;
}

/* libargon2 has wiped the memory by now. */
static void release(uint8_t *memory, size_t size)
{
    munmap(memory, size);
}

JNIEXPORT jint JNICALL Java_org_ferrohsm_crypto_primitive_Argon2id_compute(
    JNIEnv *env, jclass type, jint memory, jint passes, jint lanes, jbyteArray pin, jbyteArray salt, jbyteArray hash);

/* 0, or one of libargon2's error codes. In this thread alone: a host may have few to give, or signals that they would get. */
JNIEXPORT jint JNICALL Java_org_ferrohsm_crypto_primitive_Argon2id_compute(
    JNIEnv *env, jclass type, jint memory, jint passes, jint lanes, jbyteArray pin, jbyteArray salt, jbyteArray hash)
{
    (void) type;
    uint8_t out[64];
    uint8_t salt_bytes[64];
    jsize out_length = (*env)->GetArrayLength(env, hash);
    jsize salt_length = (*env)->GetArrayLength(env, salt);
    jsize pin_length = (*env)->GetArrayLength(env, pin);
    uint8_t *pin_bytes = malloc((size_t) pin_length + 1);
    if (pin_bytes == NULL || out_length > (jsize) sizeof out || salt_length > (jsize) sizeof salt_bytes) {
        free(pin_bytes);
        return ARGON2_MEMORY_ALLOCATION_ERROR;
    }
    (*env)->GetByteArrayRegion(env, salt, 0, salt_length, (jbyte *) salt_bytes);
    (*env)->GetByteArrayRegion(env, pin, 0, pin_length, (jbyte *) pin_bytes);
    argon2_context context = {
        .out = out,
        .outlen = (uint32_t) out_length,
        .pwd = pin_bytes,
        .pwdlen = (uint32_t) pin_length,
        .salt = salt_bytes,
        .saltlen = (uint32_t) salt_length,
        .t_cost = (uint32_t) passes,
        .m_cost = (uint32_t) memory,
        .lanes = (uint32_t) lanes,
        .threads = 1,
        .version = ARGON2_VERSION_13,
        .allocate_cbk = allocate,
        .free_cbk = release,
        .flags = ARGON2_FLAG_CLEAR_PASSWORD,
    };
    int result = argon2id_ctx(&context);
    if (result == ARGON2_OK) {
        (*env)->SetByteArrayRegion(env, hash, 0, out_length, (jbyte *) out);
    }
    explicit_bzero(out, sizeof out);
    explicit_bzero(pin_bytes, (size_t) pin_length);
    free(pin_bytes);
    return result;
}
