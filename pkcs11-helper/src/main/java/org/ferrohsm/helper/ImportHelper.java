// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.nio.charset.StandardCharsets;
import jnr.ffi.Pointer;
import org.ferrohsm.core.ck.Ckr;
import org.jspecify.annotations.Nullable;

/**
 * {@code ferrohsm-import-pkcs11 MODULE}: reads another HSM for {@code ferrohsm import pkcs11}. A request on standard input
 * is an operation, two arguments, a length and so many bytes. Its answer is a CK_RV, a length and so many bytes. Numbers
 * are CK_ULONG.
 */
final class ImportHelper {
    private static final int SECONDS_PER_REQUEST = 120;
    private static final int MAX_INPUT = 4096;

    /** In the order of org.ferrohsm.cli.pkcs11.ForeignModule.Request. */
    private enum Operation {
        LOAD,
        TOKENS,
        LOGIN,
        OBJECTS,
        ATTRIBUTE,
        TEMPLATE,
        TRANSPORT_KEY,
        WRAP
    }

    private record Request(Operation operation, long first, long second, Pointer data) {}

    private final Posix posix;
    private final byte[] path;
    private @Nullable SourceHsm source;

    ImportHelper(Posix posix, byte[] path) {
        this.posix = posix;
        this.path = path;
    }

    /** Serves until the input ends. SIGALRM ends the process if the module hangs. */
    void run() {
        while (serveNext()) {
            // The caller may take any time before its next request.
            posix.libc().alarm(0);
        }
        if (source != null) {
            posix.libc().alarm(SECONDS_PER_REQUEST);
            source.close();
        }
    }

    private boolean serveNext() {
        try (Arena arena = new Arena(posix.libc())) {
            Request request = read(arena);
            if (request == null) {
                return false;
            }
            posix.libc().alarm(SECONDS_PER_REQUEST);
            try {
                serve(request, arena).send(posix, Ckr.CKR_OK);
            } catch (CallFailedException e) {
                new Answer(arena).send(posix, e.code());
            }
            return true;
        }
    }

    @SuppressWarnings("EnumOrdinal")
    private @Nullable Request read(Arena arena) {
        Pointer header = arena.allocate(4 * Long.BYTES);
        if (posix.read(Posix.STDIN, header, header.size()) < header.size()) {
            return null;
        }
        long[] words = new long[4];
        header.get(0, words, 0, words.length);
        if (words[0] < 0 || words[0] >= Operation.values().length || words[3] < 0 || words[3] > MAX_INPUT) {
            throw new HelperException("the request is malformed, or longer than " + MAX_INPUT + " bytes");
        }
        Pointer data = arena.allocate(words[3]);
        return posix.read(Posix.STDIN, data, data.size()) < data.size()
                ? null
                : new Request(Operation.values()[(int) words[0]], words[1], words[2], data);
    }

    private Answer serve(Request request, Arena arena) {
        Answer answer = new Answer(arena);
        switch (request.operation()) {
            case LOAD -> load(answer);
            case TOKENS -> source().listTokens(arena, answer);
            case LOGIN -> source().logIn(request.first(), request.data());
            case OBJECTS -> source().listObjects(arena, answer);
            case ATTRIBUTE -> source().readAttribute(arena, answer, request.first(), request.second());
            case TEMPLATE -> source().readTemplate(arena, answer, request.first(), request.second());
            case TRANSPORT_KEY ->
                source().makeTransportKey(arena, answer, request.first(), request.second(), request.data());
            case WRAP -> source().wrap(arena, answer, request.first(), request.second());
        }
        return answer;
    }

    /** Answers with the reason if the library is unusable. */
    private void load(Answer answer) {
        try {
            source = new SourceHsm(VendorModule.initialize(ModuleLibrary.open(posix.libc(), path)));
        } catch (CallFailedException e) {
            throw e;
        } catch (HelperException e) {
            answer.add(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
        }
    }

    private SourceHsm source() {
        if (source == null) {
            throw new HelperException("the module has not been loaded");
        }
        return source;
    }
}
