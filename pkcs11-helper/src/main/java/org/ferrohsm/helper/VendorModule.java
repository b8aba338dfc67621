// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import com.kenai.jffi.Function;
import com.kenai.jffi.HeapInvocationBuffer;
import com.kenai.jffi.Invoker;
import com.kenai.jffi.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import jnr.ffi.Pointer;
import org.ferrohsm.core.ck.Ck;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckr;

/** An initialised PKCS#11 module. Every argument of its functions is a number or an address. */
final class VendorModule implements AutoCloseable {
    static final long NULL = 0;

    private final LibC libc;
    private final Pointer functions;

    private VendorModule(LibC libc, Pointer functions) {
        this.libc = libc;
        this.functions = functions;
    }

    static VendorModule initialize(ModuleLibrary library) {
        long entryPoint = library.entryPoint();
        if (entryPoint == 0) {
            throw new HelperException("the module is not a PKCS#11 library");
        }
        try (Arena arena = new Arena(library.libc())) {
            Pointer list = arena.words(NULL);
            check("C_GetFunctionList", invoke(entryPoint, list.address()));
            if (list.getLongLong(0) == NULL) {
                throw new HelperException("the module is not a PKCS#11 library");
            }
            VendorModule module = new VendorModule(library.libc(), list.getPointer(0));
            module.call(CkFunction.C_Initialize, NULL);
            return module;
        }
    }

    /** Calls a function that must succeed. */
    void call(CkFunction function, long... arguments) {
        check(function.name(), attempt(function, arguments));
    }

    /** Calls a function and returns its CK_RV. */
    long attempt(CkFunction function, long... arguments) {
        return invoke(functions.getLongLong(function.offset()), arguments);
    }

    /** The tokens that are present and can describe themselves. */
    List<TokenInfo> tokens() {
        try (Arena arena = new Arena(libc)) {
            Pointer count = arena.words(0);
            call(CkFunction.C_GetSlotList, Ck.CK_TRUE, NULL, count.address());
            // A token may be inserted between the two calls.
            long room = count.getLongLong(0) + 16;
            Pointer slots = arena.allocate(room * Long.BYTES);
            count.putLongLong(0, room);
            call(CkFunction.C_GetSlotList, Ck.CK_TRUE, slots.address(), count.address());
            Pointer info = arena.allocate(TokenInfo.SIZE);
            List<TokenInfo> tokens = new ArrayList<>();
            for (long i = 0; i < count.getLongLong(0); i++) {
                long slot = slots.getLongLong(i * Long.BYTES);
                if (attempt(CkFunction.C_GetTokenInfo, slot, info.address()) == Ckr.CKR_OK) {
                    tokens.add(TokenInfo.read(slot, info));
                }
            }
            return tokens;
        }
    }

    /** Opens a read-only session. */
    long openSession(long slot) {
        try (Arena arena = new Arena(libc)) {
            Pointer session = arena.words(0);
            call(CkFunction.C_OpenSession, slot, Ckf.CKF_SERIAL_SESSION, NULL, NULL, session.address());
            return session.getLongLong(0);
        }
    }

    @Override
    public void close() {
        attempt(CkFunction.C_Finalize, NULL);
    }

    private static void check(String function, long code) {
        if (code != Ckr.CKR_OK) {
            throw new CallFailedException(function, code);
        }
    }

    /** JNR-FFI's interfaces bind functions by name. Its lower layer, jffi, calls one at an address. */
    private static long invoke(long address, long... arguments) {
        Type[] types = new Type[arguments.length];
        Arrays.fill(types, Type.UINT64);
        Function function = new Function(address, Type.UINT64, types);
        HeapInvocationBuffer buffer = new HeapInvocationBuffer(function);
        for (long argument : arguments) {
            buffer.putLong(argument);
        }
        return Invoker.getInstance().invokeLong(function, buffer);
    }
}
