// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
#ifndef FERROHSM_JVM_OPTIONS_H
#define FERROHSM_JVM_OPTIONS_H

#include <jni.h>
#include <limits.h>
#include <stdbool.h>

#include "jvm_find.h"

#define OPTIONS_MAX 64

/* The options for a new JVM, and the storage for their strings. */
struct jvm_options {
    JavaVMOption list[OPTIONS_MAX];
    jint count;
    size_t used;
    bool overflow;
    char text[4 * PATH_MAX];
};

/* `folder` contains the library, and `jar` is its Java part. False if there are too many options. */
bool jvm_options(struct jvm_options *options, const struct java *java, const char *folder, const char *jar);

#endif
