// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.benchmarks;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.util.Arrays;
import java.util.Locale;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.call.Output;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.crypto.engine.Engines;

/**
 * What signatures through a session, with its checks and its audit lease, have of the rate at which the engine signs when it
 * is called directly. Both in turn, in short slices of the thread's processor time: the share holds where a machine's speed
 * drifts, and where others use it too.
 */
public final class SignShares {
    private static final int WARM_UP = 20;
    private static final int SLICES = 41;
    private static final long SLICE_NANOS = 100_000_000;
    private static final byte[] P256 = {0x06, 0x08, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x03, 0x01, 0x07};
    private static final byte[] DATA = new byte[32];
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private SignShares() {}

    @FunctionalInterface
    private interface Signer {
        byte[] sign() throws GeneralSecurityException;
    }

    /** Needs no arguments. */
    public static void main(String[] arguments) throws GeneralSecurityException {
        try (OpenToken token = new OpenToken()) {
            compare(
                    "RSA-2048",
                    session(
                            token,
                            Ckm.CKM_RSA_PKCS_KEY_PAIR_GEN,
                            Template.builder().put(Cka.CKA_MODULUS_BITS, 2048L).build(),
                            Ckm.CKM_SHA256_RSA_PKCS),
                    engine("RSA", 2048, "SHA256withRSA"));
            compare(
                    "P-256",
                    session(
                            token,
                            Ckm.CKM_EC_KEY_PAIR_GEN,
                            Template.builder().put(Cka.CKA_EC_PARAMS, P256).build(),
                            Ckm.CKM_ECDSA_SHA256),
                    engine("EC", 256, "SHA256withECDSA"));
        }
    }

    /** C_SignInit and C_Sign without the bridge. */
    private static Signer session(OpenToken token, long generate, Template template, long sign) {
        MechanismCall call = MechanismCall.of(sign);
        long key = token.hsm
                .keys()
                .generatePair(token.session, MechanismCall.of(generate), template, Template.EMPTY)
                .privateKey();
        return () -> {
            token.hsm.crypto().signInit(token.session, call, key);
            return token.hsm
                    .crypto()
                    .sign(token.session, DATA, Output.UNLIMITED)
                    .require();
        };
    }

    /** The engine that the core chose. */
    private static Signer engine(String keyType, int size, String algorithm) {
        Engines engines = new Engines();
        KeyPairGenerator generator = engines.keyPairGenerator(keyType);
        generator.initialize(size);
        PrivateKey key = generator.generateKeyPair().getPrivate();
        return () -> {
            Signature signature = engines.signature(algorithm);
            signature.initSign(key);
            signature.update(DATA);
            return signature.sign();
        };
    }

    private static void compare(String name, Signer session, Signer engine) throws GeneralSecurityException {
        for (int i = 0; i < WARM_UP; i++) {
            rate(session);
            rate(engine);
        }
        double[] sessions = new double[SLICES];
        double[] engines = new double[SLICES];
        double[] shares = new double[SLICES];
        for (int i = 0; i < SLICES; i++) {
            sessions[i] = rate(session);
            engines[i] = rate(engine);
            shares[i] = 100 * sessions[i] / engines[i];
        }
        System.out.printf(
                Locale.ROOT,
                "%-10s %,8.0f /s through a session, %,8.0f /s by the engine alone: %.0f %%%n",
                name,
                median(sessions),
                median(engines),
                median(shares));
    }

    /** Signatures for a second of processor time. */
    private static double rate(Signer signer) throws GeneralSecurityException {
        long begun = THREADS.getCurrentThreadCpuTime();
        long now = begun;
        long done = 0;
        while (now - begun < SLICE_NANOS) {
            for (int i = 0; i < 16; i++) {
                done += signer.sign().length > 0 ? 1 : 0;
            }
            now = THREADS.getCurrentThreadCpuTime();
        }
        return 1e9 * done / (now - begun);
    }

    private static double median(double[] values) {
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
