// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#include "arguments.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* Twice what the algorithms use, and less than the 80 KiB that a JVM leaves for native code. */
#define STACK_IN_USE (16 << 10)

static void fail(struct arguments *arguments, const char *exception, const char *why)
{
    JNIEnv *env = arguments->env;
    jclass type = arguments->failed ? NULL : (*env)->FindClass(env, exception);
    if (type != NULL) {
        (*env)->ThrowNew(env, type, why);
    }
    arguments->failed = true;
}

static void lack_memory(struct arguments *arguments)
{
    fail(arguments, "java/lang/OutOfMemoryError", "not enough native memory for a post-quantum operation");
}

jboolean arguments_refuse(struct arguments *arguments, const char *why)
{
    fail(arguments, "java/lang/IllegalArgumentException", why);
    return JNI_FALSE;
}

static size_t length_of(struct arguments *arguments, jbyteArray array)
{
    if (array == NULL) {
        arguments_refuse(arguments, "an array is null");
    }
    return arguments->failed ? 0 : (size_t) (*arguments->env)->GetArrayLength(arguments->env, array);
}

static void require_length(struct arguments *arguments, jbyteArray array, size_t length)
{
    if (length_of(arguments, array) != length) {
        arguments_refuse(arguments, "an array has the wrong length for this parameter set");
    }
}

static uint8_t *allocate(struct arguments *arguments, size_t length, jbyteArray output)
{
    bool has_room = arguments->count < sizeof arguments->copies / sizeof arguments->copies[0];
    uint8_t *bytes = !arguments->failed && has_room ? malloc(length == 0 ? 1 : length) : NULL;
    if (bytes == NULL) {
        lack_memory(arguments);
        return NULL;
    }
    arguments->copies[arguments->count++] = (struct copy){bytes, length, output};
    /* From here on, only the work can set it. */
    errno = 0;
    return bytes;
}

static void read_array(struct arguments *arguments, jbyteArray array, uint8_t *bytes, size_t length)
{
    (*arguments->env)->GetByteArrayRegion(arguments->env, array, 0, (jsize) length, (jbyte *) bytes);
    arguments->failed = (*arguments->env)->ExceptionCheck(arguments->env);
}

const uint8_t *arguments_input(struct arguments *arguments, jbyteArray array, size_t length)
{
    require_length(arguments, array, length);
    uint8_t *bytes = allocate(arguments, length, NULL);
    if (bytes != NULL) {
        read_array(arguments, array, bytes, length);
    }
    return bytes;
}

const uint8_t *arguments_joined(struct arguments *arguments, jbyteArray first, jbyteArray second, size_t *length)
{
    size_t first_length = length_of(arguments, first);
    size_t second_length = length_of(arguments, second);
    *length = first_length + second_length;
    uint8_t *bytes = allocate(arguments, *length, NULL);
    if (bytes != NULL) {
        read_array(arguments, first, bytes, first_length);
        read_array(arguments, second, bytes + first_length, second_length);
    }
    return bytes;
}

uint8_t *arguments_output(struct arguments *arguments, jbyteArray array, size_t length)
{
    require_length(arguments, array, length);
    return allocate(arguments, length, array);
}

/* The hash functions and the assembly leave pieces of secrets in their frames. */
__attribute__((noinline)) static void wipe_stack(void)
{
    uint8_t used[STACK_IN_USE];
    explicit_bzero(used, sizeof used);
}

jboolean arguments_finish(struct arguments *arguments, bool succeeded)
{
    JNIEnv *env = arguments->env;
    if (!succeeded && errno == ENOMEM) {
        lack_memory(arguments);
    }
    for (size_t i = 0; i < arguments->count; i++) {
        const struct copy *copy = &arguments->copies[i];
        if (succeeded && copy->output != NULL && !(*env)->ExceptionCheck(env)) {
            (*env)->SetByteArrayRegion(env, copy->output, 0, (jsize) copy->length, (const jbyte *) copy->bytes);
        }
        explicit_bzero(copy->bytes, copy->length);
        free(copy->bytes);
    }
    wipe_stack();
    return succeeded;
}
