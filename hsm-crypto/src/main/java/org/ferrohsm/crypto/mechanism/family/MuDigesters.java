// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckh;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.mechanism.parameter.MuParameters;
import org.ferrohsm.core.mechanism.parameter.SignContextParameters;
import org.ferrohsm.crypto.mechanism.Digester;
import org.ferrohsm.crypto.object.HsmObject;

/** The ways from an operation's data to mu, the message representative that ML-DSA signs (FIPS 204 section 6.2). */
final class MuDigesters {
    private MuDigesters() {}

    /** The data is a message of any length, or its digest. */
    static Digester ofMessage(byte[] keyHash, SignContext context) {
        return new Computed(keyHash, context);
    }

    /** The data is mu itself. */
    static Digester external(SignContext context) {
        if (context.context().length > 0) {
            throw Fault.MECHANISM_PARAM_INVALID.because("the context is a part of mu: give it when mu is computed");
        }
        return new Given();
    }

    /** The digest CKM_ML_DSA_EXTERNAL_MU_GEN. */
    static Digester forCaller(MechanismParameters given) {
        MuParameters parameters = Checks.parameters(MuParameters.class, given);
        byte[] keyHash = parameters.keyHash();
        if (parameters.key() instanceof HsmObject key) {
            if (key.keyType() != Ckk.CKK_ML_DSA) {
                throw Fault.MECHANISM_PARAM_INVALID.because("hKey must be an ML-DSA key");
            }
            keyHash = ExternalMu.keyHash(key.attributes().bytes(Cka.CKA_PUBLIC_KEY_INFO));
            if (parameters.keyHash().length > 0 && !Arrays.equals(keyHash, parameters.keyHash())) {
                throw Fault.MECHANISM_PARAM_INVALID.because("pTR is not the hash of hKey: give only one of them");
            }
        }
        if (keyHash.length != ExternalMu.LENGTH) {
            throw Fault.MECHANISM_PARAM_INVALID.because(
                    "mu needs hKey, or the 64 bytes of the public key's hash in pTR");
        }
        return new Computed(
                keyHash,
                SignContext.of(new SignContextParameters(Ckh.CKH_HEDGE_PREFERRED, parameters.context()), null));
    }

    private static final class Computed implements Digester {
        private final ShakeDigester mu = new ShakeDigester(256, ExternalMu.LENGTH);
        private final SignContext context;
        private long length;

        Computed(byte[] keyHash, SignContext context) {
            this.context = context;
            mu.update(keyHash, 0, keyHash.length);
            byte[] prefix = context.prefix();
            mu.update(prefix, 0, prefix.length);
        }

        @Override
        public void update(byte[] data, int offset, int count) {
            length += count;
            mu.update(data, offset, count);
        }

        @Override
        public byte[] digest() {
            context.checkDigest(length);
            return mu.digest();
        }

        @Override
        public int length() {
            return ExternalMu.LENGTH;
        }
    }

    private static final class Given implements Digester {
        private final ByteBuffer mu = ByteBuffer.allocate(ExternalMu.LENGTH);

        @Override
        public void update(byte[] data, int offset, int count) {
            if (count > mu.remaining()) {
                throw wrongLength();
            }
            mu.put(data, offset, count);
        }

        @Override
        public byte[] digest() {
            if (mu.hasRemaining()) {
                throw wrongLength();
            }
            return mu.array();
        }

        @Override
        public int length() {
            return ExternalMu.LENGTH;
        }

        private static HsmException wrongLength() {
            return Fault.DATA_LEN_RANGE.because("an external mu must have 64 bytes");
        }
    }
}
