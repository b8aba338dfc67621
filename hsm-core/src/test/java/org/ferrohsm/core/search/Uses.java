// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.OperationKind;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.mechanism.parameter.CtrParameters;
import org.ferrohsm.core.mechanism.parameter.RawParameters;
import org.ferrohsm.core.mechanism.parameter.StreamCipherParameters;
import org.ferrohsm.core.mechanism.parameter.TlsMacParameters;
import org.ferrohsm.core.search.Fact.Known;

/** C_Sign, C_Encrypt and C_Digest of data for which a derivation gives the same bytes as a key ({@link Function}). */
final class Uses implements Calls {
    private static final Map<String, MechanismCall> CIPHERS = new LinkedHashMap<>();

    static {
        RawParameters iv = new RawParameters(Function.BLOCK);
        CIPHERS.put("CKM_AES_ECB", MechanismCall.of(Ckm.CKM_AES_ECB));
        CIPHERS.put("CKM_AES_CBC", new MechanismCall(Ckm.CKM_AES_CBC, iv));
        CIPHERS.put("CKM_AES_CTR", new MechanismCall(Ckm.CKM_AES_CTR, new CtrParameters(32, Function.BLOCK)));
        CIPHERS.put("CKM_AES_OFB", new MechanismCall(Ckm.CKM_AES_OFB, iv));
        CIPHERS.put("CKM_AES_CFB128", new MechanismCall(Ckm.CKM_AES_CFB128, iv));
    }

    @Override
    public void with(Fact fact, Program program) {
        if (!(fact instanceof Key key) || program.knows(key)) {
            return;
        }
        if (key.is(Cko.CKO_PRIVATE_KEY) && key.type() == Ckk.CKK_RSA) {
            rsa(key, program);
        }
        if (!key.isSecret()) {
            return;
        }
        boolean aes = key.type() == Ckk.CKK_AES;
        if (key.can(Cka.CKA_SIGN)) {
            if (aes) {
                sign(MechanismCall.of(Ckm.CKM_AES_CMAC), key, program);
            } else {
                sign(MechanismCall.of(Ckm.CKM_SHA256_HMAC), key, program);
                sign(new MechanismCall(Ckm.CKM_TLS12_MAC, new TlsMacParameters(Ckm.CKM_SHA256, 32, 2)), key, program);
            }
        }
        if (aes && key.can(Cka.CKA_ENCRYPT)) {
            CIPHERS.forEach((name, call) -> program.tries(Calls.step(
                    "C_Encrypt " + name,
                    (world, from) -> new Known(world.encrypt(call, Calls.key(from, 0).handle, data(call))),
                    key)));
        }
        if (key.type() == Ckk.CKK_CHACHA20 && key.can(Cka.CKA_ENCRYPT)) {
            MechanismCall call = new MechanismCall(
                    Ckm.CKM_CHACHA20, new StreamCipherParameters(new byte[] {1, 0, 0, 0}, new byte[12]));
            program.tries(Calls.step(
                    "C_Encrypt CKM_CHACHA20",
                    (world, from) -> new Known(world.encrypt(call, Calls.key(from, 0).handle, new byte[32])),
                    key));
        }
        if (aes && key.can(Cka.CKA_DECRYPT)) {
            for (String name : List.of("CKM_AES_CTR", "CKM_AES_OFB")) {
                MechanismCall call = CIPHERS.getOrDefault(name, MechanismCall.of(Ckm.CKM_AES_ECB));
                program.tries(Calls.step(
                        "C_Decrypt " + name,
                        (world, from) -> new Known(world.decrypt(call, Calls.key(from, 0).handle, new byte[16])),
                        key));
            }
        }
        program.tries(Calls.step("C_DigestKey", Uses::digest, key));
    }

    private static void rsa(Key key, Program program) {
        if (key.can(Cka.CKA_SIGN)) {
            sign(MechanismCall.of(Ckm.CKM_SHA256_RSA_PKCS), key, program);
            sign(MechanismCall.of(Ckm.CKM_RSA_PKCS), key, program);
        }
        if (key.can(Cka.CKA_DECRYPT)) {
            program.tries(Calls.step(
                    "C_Decrypt CKM_RSA_X_509 of a padded digest",
                    (world, from) -> new Known(world.decrypt(
                            MechanismCall.of(Ckm.CKM_RSA_X_509),
                            Calls.key(from, 0).handle,
                            RsaPairs.padded(Function.TEXT))),
                    key));
        }
    }

    /** What goes in so that the cipher of {@link Function#BLOCK} comes out. */
    private static byte[] data(MechanismCall call) {
        return call.type() == Ckm.CKM_AES_ECB ? Function.BLOCK : new byte[16];
    }

    private static void sign(MechanismCall call, Key key, Program program) {
        byte[] data = call.type() == Ckm.CKM_TLS12_MAC ? new byte[32] : Function.TEXT;
        program.tries(Calls.step(
                "C_Sign " + Ckm.name(call.type()),
                (world, from) -> new Known(world.sign(call, Calls.key(from, 0).handle, data)),
                key));
    }

    private static Fact digest(World world, List<Fact> from) {
        try {
            world.hsm.crypto().digestInit(world.session, MechanismCall.of(Ckm.CKM_SHA256));
            world.hsm.crypto().digestKey(world.session, Calls.key(from, 0).handle);
            return new Known(world.hsm
                    .crypto()
                    .digestFinal(world.session, Output.UNLIMITED)
                    .require());
        } finally {
            world.hsm.crypto().cancel(world.session, OperationKind.DIGEST);
        }
    }
}
