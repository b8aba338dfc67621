// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import java.nio.charset.StandardCharsets;
import java.util.List;
import jnr.ffi.Pointer;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.ck.Cku;

/**
 * {@code ferrohsm-seal-pkcs11 encrypt|decrypt MODULE TOKEN KEY PIN-FILE CONTEXT}: one AES-GCM operation in another HSM, for
 * the {@code pkcs11} seal. Reads an IV and the data from standard input. Writes the IV and the ciphertext, or the
 * plaintext.
 */
final class SealHelper {
    private static final int PIN_REFUSED = 3;
    private static final int IV_LENGTH = 12;
    private static final int TAG_BITS = 128;
    private static final int MAX_DATA = 512;

    /** The arguments, as the bytes that were given. */
    record Seal(byte[] module, byte[] token, byte[] key, byte[] pinFile, byte[] context) {}

    private final Posix posix;
    private final Seal seal;
    private final Arena arena;

    SealHelper(Posix posix, Seal seal) {
        this.posix = posix;
        this.seal = seal;
        this.arena = new Arena(posix.libc());
    }

    /** Returns the exit status. */
    int run(boolean encrypts) {
        try (arena) {
            Pointer input = arena.allocate(MAX_DATA);
            long length = posix.read(Posix.STDIN, input, MAX_DATA);
            if (length <= IV_LENGTH || length == MAX_DATA) {
                throw new HelperException("the seal is damaged");
            }
            try (VendorModule module = load()) {
                long slot = findToken(module);
                Pointer pin = readPin();
                long session = module.openSession(slot);
                if (!logIn(module, session, pin)) {
                    return PIN_REFUSED;
                }
                compute(module, session, encrypts, input.slice(0, length));
                return 0;
            }
        }
    }

    private VendorModule load() {
        ModuleLibrary library = ModuleLibrary.open(posix.libc(), seal.module());
        if (library.isOurOwn()) {
            throw new HelperException("this is FerroHSM's own library; to use another FerroHSM, add a transit seal");
        }
        return VendorModule.initialize(library);
    }

    private long findToken(VendorModule module) {
        List<TokenInfo> tokens = module.tokens().stream()
                .filter(token -> token.hasLabel(seal.token()))
                .toList();
        if (tokens.size() != 1) {
            throw new HelperException(tokens.isEmpty() ? "no token has this label" : "several tokens have this label");
        }
        TokenInfo token = tokens.get(0);
        if (token.isMadeBy("FerroHSM".getBytes(StandardCharsets.US_ASCII))) {
            throw new HelperException("this is a FerroHSM token; to use another FerroHSM, add a transit seal");
        }
        if ((token.flags() & (Ckf.CKF_USER_PIN_FINAL_TRY | Ckf.CKF_USER_PIN_LOCKED)) != 0) {
            throw new HelperException("the PIN is locked or has one try left; log in with the HSM's own tools first");
        }
        return token.slot();
    }

    /** The first line of the file, without a byte-order mark. */
    private Pointer readPin() {
        Pointer text = arena.allocate(MAX_DATA);
        int file = posix.openToRead(arena.string(seal.pinFile()));
        if (file < 0 || posix.read(file, text, 1) == 0) {
            throw new HelperException("the pin-file is empty or cannot be read");
        }
        int end = 0;
        while (!endsLine(text.getByte(end)) && end < MAX_DATA - 1) {
            end++;
            // At the end of the file, the byte stays zero.
            posix.read(file, text.slice(end), 1);
        }
        posix.libc().close(file);
        boolean hasMark =
                text.getByte(0) == (byte) 0xEF && text.getByte(1) == (byte) 0xBB && text.getByte(2) == (byte) 0xBF;
        int start = hasMark ? 3 : 0;
        // The other token would count a wrong try. Of UTF-16, only a mark and one letter come before the first zero.
        if (end - start <= 1 || (text.getByte(0) & 0xFE) == 0xFE) {
            throw new HelperException("the pin-file has no PIN in its first line, or is in UTF-16: save it as UTF-8");
        }
        return text.slice(start, end - start);
    }

    private static boolean endsLine(byte character) {
        return character == 0 || character == '\r' || character == '\n';
    }

    /** False if the token refuses the PIN. */
    private static boolean logIn(VendorModule module, long session, Pointer pin) {
        long code = module.attempt(CkFunction.C_Login, session, Cku.CKU_USER, pin.address(), pin.size());
        if (code == Ckr.CKR_PIN_INCORRECT || code == Ckr.CKR_PIN_INVALID || code == Ckr.CKR_PIN_LEN_RANGE) {
            return false;
        }
        if (code != Ckr.CKR_OK && code != Ckr.CKR_USER_ALREADY_LOGGED_IN) {
            throw new CallFailedException(CkFunction.C_Login.name(), code);
        }
        return true;
    }

    private long findKey(VendorModule module, long session) {
        Template wanted = new Template(arena)
                .number(Cka.CKA_CLASS, Cko.CKO_SECRET_KEY)
                .number(Cka.CKA_KEY_TYPE, Ckk.CKK_AES)
                .flag(Cka.CKA_EXTRACTABLE, false)
                .bytes(Cka.CKA_LABEL, seal.key());
        Pointer keys = arena.words(0, 0);
        Pointer count = arena.words(0);
        module.call(CkFunction.C_FindObjectsInit, session, wanted.build(), wanted.count());
        module.call(CkFunction.C_FindObjects, session, keys.address(), 2, count.address());
        module.call(CkFunction.C_FindObjectsFinal, session);
        if (count.getLongLong(0) != 1) {
            throw new HelperException(
                    count.getLongLong(0) == 0
                            ? "no AES key has this label, or the key is extractable"
                            : "several keys have this label");
        }
        return keys.getLongLong(0);
    }

    private void compute(VendorModule module, long session, boolean encrypts, Pointer input) {
        long key = findKey(module, session);
        long context = arena.string(seal.context()).address();
        Pointer gcm = arena.words(
                input.address(), IV_LENGTH, Byte.SIZE * IV_LENGTH, context, seal.context().length, TAG_BITS);
        Pointer mechanism = arena.words(Ckm.CKM_AES_GCM, gcm.address(), gcm.size());
        Pointer data = input.slice(IV_LENGTH);
        Pointer output = arena.allocate(MAX_DATA - IV_LENGTH);
        Pointer written = arena.words(output.size());
        module.call(encrypts ? CkFunction.C_EncryptInit : CkFunction.C_DecryptInit, session, mechanism.address(), key);
        module.call(
                encrypts ? CkFunction.C_Encrypt : CkFunction.C_Decrypt,
                session,
                data.address(),
                data.size(),
                output.address(),
                written.address());
        Pointer result = output.slice(0, written.getLongLong(0));
        if (encrypts) {
            // Only now, because some HSMs replace the IV with their own.
            posix.answer(input, IV_LENGTH);
        }
        posix.answer(result, result.size());
    }
}
