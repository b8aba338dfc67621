// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
/*
 * The byte arrays of one call from Java, copied to the heap. Nothing stays pinned, so the garbage collector runs during a slow
 * signature. After the first failure an exception is pending and every function gives NULL.
 */
#ifndef FERROHSM_PQ_ARGUMENTS_H
#define FERROHSM_PQ_ARGUMENTS_H

#include <jni.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Declares and begins a native method of NativeEngine. */
#define NATIVE(type, name, ...)                                                                                    \
    JNIEXPORT type JNICALL Java_org_ferrohsm_crypto_engine_NativeEngine_##name(JNIEnv *env, jclass, ##__VA_ARGS__); \
    JNIEXPORT type JNICALL Java_org_ferrohsm_crypto_engine_NativeEngine_##name(JNIEnv *env, jclass engine __attribute__((unused)), ##__VA_ARGS__)

struct arguments {
    JNIEnv *env;
    bool failed;
    size_t count;
    struct copy {
        uint8_t *bytes;
        size_t length;
        /* Where the bytes go in the end, if they are a result. */
        jbyteArray output;
    } copies[4];
};

/* Throws IllegalArgumentException. Gives false. */
jboolean arguments_refuse(struct arguments *arguments, const char *why);

/* A copy of an array that must have this length. */
const uint8_t *arguments_input(struct arguments *arguments, jbyteArray array, size_t length);

/* A copy of two arrays of any length, one after the other. */
const uint8_t *arguments_joined(struct arguments *arguments, jbyteArray first, jbyteArray second, size_t *length);

/* Room for a result, whose array must have this length. */
uint8_t *arguments_output(struct arguments *arguments, jbyteArray array, size_t length);

/*
 * Delivers the results if the work `succeeded`, and wipes the copies and the stack that the work used. Gives `succeeded`. Work that
 * failed for lack of memory throws OutOfMemoryError, so that a good signature is never called a bad one.
 */
jboolean arguments_finish(struct arguments *arguments, bool succeeded);

#endif
