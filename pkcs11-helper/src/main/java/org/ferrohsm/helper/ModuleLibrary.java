// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import com.kenai.jffi.Library;
import java.nio.charset.StandardCharsets;

/** A shared library that is open, but has not been called yet. Its symbols stay out of the JVM's namespace. */
record ModuleLibrary(LibC libc, long handle) {
    private static final int RTLD_NOW = 2;
    private static final int RTLD_NOLOAD = 4;

    static ModuleLibrary open(LibC libc, byte[] path) {
        long handle = dlopen(libc, path, RTLD_NOW);
        if (handle == 0) {
            // By now the JVM's own calls of dlsym may have replaced the text of dlerror. This call fetches it at once.
            Library.openLibrary(new String(path, StandardCharsets.UTF_8), Library.NOW | Library.LOCAL);
            throw new HelperException(Library.getLastError());
        }
        return new ModuleLibrary(libc, handle);
    }

    /** By its soname, which a renamed copy has too. */
    boolean isOurOwn() {
        byte[] soname = "libferrohsm-pkcs11.so".getBytes(StandardCharsets.US_ASCII);
        return dlopen(libc, soname, RTLD_NOW | RTLD_NOLOAD) == handle;
    }

    /** The address of C_GetFunctionList, the only function that a module must export; 0 if there is none. */
    long entryPoint() {
        return libc.dlsym(handle, "C_GetFunctionList");
    }

    private static long dlopen(LibC libc, byte[] path, int flags) {
        try (Arena arena = new Arena(libc)) {
            return libc.dlopen(arena.string(path), flags);
        }
    }
}
