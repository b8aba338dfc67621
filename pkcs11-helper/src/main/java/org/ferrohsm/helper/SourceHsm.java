// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.helper;

import static org.ferrohsm.helper.VendorModule.NULL;

import jnr.ffi.Pointer;
import org.ferrohsm.core.ck.Ck;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckf;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.ck.Ckr;
import org.ferrohsm.core.ck.Cku;
import org.ferrohsm.core.ck.Ckz;

/** The HSM that is being imported, in one read-only session. */
final class SourceHsm implements AutoCloseable {
    private static final int HANDLES_PER_CALL = 256;
    private static final int MAX_NESTED = 128;
    private static final int MAX_WRAPPED = 1 << 15;
    private static final int TRANSPORT_KEY_LENGTH = 32;

    private final VendorModule module;
    private long session;
    private long transportKey;

    SourceHsm(VendorModule module) {
        this.module = module;
    }

    /** The slot and label of each initialised token. */
    void listTokens(Arena arena, Answer answer) {
        for (TokenInfo token : module.tokens()) {
            if ((token.flags() & Ckf.CKF_TOKEN_INITIALIZED) != 0) {
                answer.add(arena.words(token.slot()));
                answer.add(token.label());
            }
        }
    }

    void logIn(long slot, Pointer pin) {
        session = module.openSession(slot);
        module.call(CkFunction.C_Login, session, Cku.CKU_USER, pin.address(), pin.size());
    }

    /** The handles of all stored objects. */
    void listObjects(Arena arena, Answer answer) {
        Template stored = new Template(arena).flag(Cka.CKA_TOKEN, true);
        module.call(CkFunction.C_FindObjectsInit, session, stored.build(), stored.count());
        Pointer page = arena.allocate(HANDLES_PER_CALL * Long.BYTES);
        Pointer count = arena.words(0);
        do {
            module.call(CkFunction.C_FindObjects, session, page.address(), HANDLES_PER_CALL, count.address());
            byte[] handles = new byte[Math.toIntExact(count.getLongLong(0) * Long.BYTES)];
            page.get(0, handles, 0, handles.length);
            answer.add(handles);
        } while (count.getLongLong(0) > 0);
        module.call(CkFunction.C_FindObjectsFinal, session);
    }

    void readAttribute(Arena arena, Answer answer, long object, long type) {
        Pointer attribute = arena.words(type, NULL, 0);
        long length = fetch(object, attribute);
        if (length == Ck.CK_UNAVAILABLE_INFORMATION) {
            throw new CallFailedException(CkFunction.C_GetAttributeValue.name(), Ckr.CKR_ATTRIBUTE_TYPE_INVALID);
        }
        answer.requireRoom(length);
        Pointer value = arena.allocate(length);
        attribute.putLongLong(Template.VALUE, value.address());
        long written = fetch(object, attribute);
        answer.add(Long.compareUnsigned(written, length) < 0 ? value.slice(0, written) : value);
    }

    /** The type, length and value of each attribute in a template, with values padded to whole numbers. */
    void readTemplate(Arena arena, Answer answer, long object, long type) {
        Pointer attribute = arena.words(type, NULL, 0);
        long length = fetch(object, attribute);
        long count = Long.divideUnsigned(length, Template.SIZE);
        if (count == 0) {
            return;
        }
        if (count > MAX_NESTED) {
            throw new CallFailedException(CkFunction.C_GetAttributeValue.name(), Ckr.CKR_BUFFER_TOO_SMALL);
        }
        Pointer nested = arena.allocate(length);
        attribute.putLongLong(Template.VALUE, nested.address());
        fetch(object, attribute);
        for (long i = 0; i < count; i++) {
            Pointer one = nested.slice(i * Template.SIZE, Template.SIZE);
            long size = one.getLongLong(Template.LENGTH);
            answer.add(arena.words(one.getLongLong(0), size));
            one.putLongLong(Template.VALUE, answer.reserve(size).address());
            answer.reserve(Math.floorMod(-size, Long.BYTES));
        }
        fetch(object, attribute);
    }

    /** Generates an AES session key, and wraps it for an RSA modulus. */
    void makeTransportKey(Arena arena, Answer answer, long hash, long maskFunction, Pointer modulus) {
        Template rsa = new Template(arena)
                .number(Cka.CKA_CLASS, Cko.CKO_PUBLIC_KEY)
                .number(Cka.CKA_KEY_TYPE, Ckk.CKK_RSA)
                .flag(Cka.CKA_TOKEN, false)
                .flag(Cka.CKA_WRAP, true)
                .bytes(Cka.CKA_MODULUS, modulus, modulus.size())
                .bytes(Cka.CKA_PUBLIC_EXPONENT, new byte[] {1, 0, 1});
        Template aes = new Template(arena)
                .number(Cka.CKA_VALUE_LEN, TRANSPORT_KEY_LENGTH)
                .flag(Cka.CKA_TOKEN, false)
                .flag(Cka.CKA_WRAP, true)
                .flag(Cka.CKA_SENSITIVE, true)
                .flag(Cka.CKA_EXTRACTABLE, true);
        Pointer publicKey = arena.words(0);
        Pointer secretKey = arena.words(0);
        long generation = arena.words(Ckm.CKM_AES_KEY_GEN, NULL, 0).address();
        module.call(CkFunction.C_CreateObject, session, rsa.build(), rsa.count(), publicKey.address());
        module.call(CkFunction.C_GenerateKey, session, generation, aes.build(), aes.count(), secretKey.address());
        transportKey = secretKey.getLongLong(0);
        Pointer oaep = arena.words(hash, maskFunction, Ckz.CKZ_DATA_SPECIFIED, NULL, 0);
        Pointer mechanism = arena.words(Ckm.CKM_RSA_PKCS_OAEP, oaep.address(), oaep.size());
        answer.add(wrapWith(arena, mechanism, publicKey.getLongLong(0), transportKey));
    }

    /** Wraps a key with the transport key. */
    void wrap(Arena arena, Answer answer, long key, long mechanism) {
        answer.add(wrapWith(arena, arena.words(mechanism, NULL, 0), transportKey, key));
    }

    @Override
    public void close() {
        module.close();
    }

    private Pointer wrapWith(Arena arena, Pointer mechanism, long wrappingKey, long key) {
        Pointer wrapped = arena.allocate(MAX_WRAPPED);
        Pointer length = arena.words(MAX_WRAPPED);
        module.call(
                CkFunction.C_WrapKey,
                session,
                mechanism.address(),
                wrappingKey,
                key,
                wrapped.address(),
                length.address());
        return wrapped.slice(0, length.getLongLong(0));
    }

    /** Lets the module fill in one CK_ATTRIBUTE, and returns the length that it reports. */
    private long fetch(long object, Pointer attribute) {
        module.call(CkFunction.C_GetAttributeValue, session, object, attribute.address(), 1);
        return attribute.getLongLong(Template.LENGTH);
    }
}
