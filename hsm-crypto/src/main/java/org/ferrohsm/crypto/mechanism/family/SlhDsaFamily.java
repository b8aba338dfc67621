// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.mechanism.parameter.MechanismParameters;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.crypto.engine.Engines;
import org.ferrohsm.crypto.engine.SlhDsaEngine.Parameters;
import org.ferrohsm.crypto.mechanism.Gives;
import org.ferrohsm.crypto.mechanism.KeyCodec;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.MechanismFamily;
import org.ferrohsm.crypto.mechanism.NewKeyPair;
import org.ferrohsm.crypto.mechanism.Signer;
import org.ferrohsm.crypto.mechanism.Verifier;
import org.ferrohsm.crypto.mechanism.WholeSigner;
import org.ferrohsm.crypto.mechanism.WholeVerifier;
import org.ferrohsm.crypto.object.HsmObject;

/** SLH-DSA, pure and over digests (PKCS#11 3.2 section 6.69, FIPS 205). */
final class SlhDsaFamily implements MechanismFamily {
    private static final int MAX_MESSAGE = 1 << 26;
    private static final long MIN_KEY = 32;
    private static final long MAX_KEY = 64;

    private final Engines engines;
    private final SlhDsaKeys keys;

    SlhDsaFamily(Engines engines) {
        this.engines = engines;
        this.keys = new SlhDsaKeys(engines);
    }

    @Override
    public List<Mechanism> mechanisms() {
        List<Mechanism> rows = new ArrayList<>();
        rows.add(row(Ckm.CKM_SLH_DSA_KEY_PAIR_GEN).makesKeyPairs(this::generate).build());
        rows.addAll(new ContextSignatures(engines, SlhDsaFamily::row, this::signer, this::verifier)
                .rows(Ckm.CKM_SLH_DSA, Ckm.CKM_HASH_SLH_DSA, PreHash::slhDsaRow));
        return rows;
    }

    @Override
    public List<KeyCodec> codecs() {
        return List.of(keys.codec());
    }

    private static Mechanism.Builder row(long type) {
        return Mechanism.row(type, Ckk.CKK_SLH_DSA).keySizes(MIN_KEY, MAX_KEY).gives(Gives.ITSELF);
    }

    private NewKeyPair generate(Template publicTemplate, Template privateTemplate, MechanismParameters given) {
        Checks.noParameters(given);
        PqcParameterSet set = keys.codec().required(publicTemplate);
        return PqcKeyCodec.pairOf(set, SecretBytes.random(3 * SlhDsaKeys.parameters(set).n, engines.random()));
    }

    private Signer signer(HsmObject key, SignContext context) {
        Parameters set = keys.parameters(key, Cko.CKO_PRIVATE_KEY);
        SecretBytes secret = key.secret(Cka.CKA_VALUE);
        return new WholeSigner(MAX_MESSAGE, set.signatureLength, message -> {
            context.checkDigest(message.length);
            return secret.use(value -> sign(set, value, context, message));
        });
    }

    /** Deterministic signatures take the public seed for random numbers (FIPS 205 section 9.2). */
    private byte[] sign(Parameters set, byte[] key, SignContext context, byte[] message) {
        byte[] random =
                context.deterministic() ? Arrays.copyOfRange(key, 2 * set.n, 3 * set.n) : engines.randomBytes(set.n);
        try {
            return engines.slhDsa().sign(set, key, context.prefix(), message, random);
        } finally {
            Arrays.fill(random, (byte) 0);
        }
    }

    private Verifier verifier(HsmObject key, SignContext context) {
        Parameters set = keys.parameters(key, Cko.CKO_PUBLIC_KEY);
        byte[] value = key.attributes().bytes(Cka.CKA_VALUE);
        return new WholeVerifier(MAX_MESSAGE, (message, signature) -> {
            context.checkDigest(message.length);
            if (signature.length != set.signatureLength) {
                throw Fault.SIGNATURE_LEN_RANGE.because(
                        "invalid signature length for this key: " + signature.length + " bytes");
            }
            if (!engines.slhDsa().verify(set, value, context.prefix(), message, signature)) {
                throw Fault.SIGNATURE_INVALID.because("the signature does not match");
            }
        });
    }
}
