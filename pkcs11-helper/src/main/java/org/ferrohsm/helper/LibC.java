// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import jnr.ffi.Pointer;

/** The functions of the C library that JNR-FFI binds. It is public because the binding has a class loader of its own. */
public interface LibC {
    long calloc(long count, long size);

    void free(long address);

    int open(Pointer path, int flags);

    long read(int descriptor, Pointer buffer, long length);

    long write(int descriptor, Pointer buffer, long length);

    int close(int descriptor);

    int dup(int descriptor);

    int dup2(int descriptor, int target);

    int prctl(int option, long value);

    int alarm(int seconds);

    long dlopen(Pointer path, int flags);

    long dlsym(long library, String name);
}
