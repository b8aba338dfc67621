// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.crypto.mechanism.family;

import java.math.BigInteger;
import java.security.SecureRandom;
import org.bouncycastle.crypto.agreement.DHStandardGroups;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.DHParametersGenerator;
import org.bouncycastle.crypto.generators.DSAParametersGenerator;
import org.bouncycastle.crypto.params.DHParameters;
import org.bouncycastle.crypto.params.DSAParameterGenerationParameters;
import org.bouncycastle.crypto.params.DSAParameters;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.SecretAttributes;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.NewKey;

/** Generates the domain parameters of DSA and of Diffie-Hellman (PKCS#11 3.2 sections 6.2.7 and 6.4.8). */
final class DomainParameters {

    private static final int CERTAINTY = 100;

    private DomainParameters() {}

    static NewKey dsa(Template template, SecureRandom random) {
        long bits = Checks.number(template, Cka.CKA_PRIME_BITS);
        AttributeValue asked = template.get(Cka.CKA_SUBPRIME_BITS);
        long usual = bits < 2048 ? 160 : 256;
        long subBits = asked == null ? usual : asked.asLong();
        if (bits != (int) bits || subBits != (int) subBits || !DsaGroup.fit((int) bits, (int) subBits)) {
            throw Fault.KEY_SIZE_RANGE.because(
                    "unsupported prime and subprime sizes: " + bits + " and " + subBits + " bits");
        }
        DSAParametersGenerator generator = new DSAParametersGenerator(SHA256Digest.newInstance());
        try {
            generator.init(new DSAParameterGenerationParameters((int) bits, (int) subBits, CERTAINTY, random));
        } catch (IllegalArgumentException notOfFips186) {
            throw Fault.KEY_SIZE_RANGE.because(
                    "new DSA parameters have 1024 and 160, 2048 and 224 or 256, or 3072 and 256 bits", notOfFips186);
        }
        DSAParameters made = generator.generateParameters();
        return object(
                made.getP(),
                made.getG(),
                AttributeSet.builder()
                        .put(Cka.CKA_SUBPRIME, BigIntegers.bytes(made.getQ()))
                        .put(Cka.CKA_SUBPRIME_BITS, subBits));
    }

    /** A new safe prime takes minutes, during which a daemon serves others worse. The published ones are as good. */
    static NewKey dh(Template template, SecureRandom random) {
        long bits = Checks.number(template, Cka.CKA_PRIME_BITS);
        DHParameters made = switch (bits == (int) bits ? (int) bits : 0) {
            case DhGroup.MIN_BITS -> shortest(random);
            case 768 -> DHStandardGroups.rfc2409_768;
            case 1024 -> DHStandardGroups.rfc2409_1024;
            case 1536 -> DHStandardGroups.rfc3526_1536;
            case 2048 -> DHStandardGroups.rfc7919_ffdhe2048;
            case 3072 -> DHStandardGroups.rfc7919_ffdhe3072;
            case 4096 -> DHStandardGroups.rfc7919_ffdhe4096;
            case 6144 -> DHStandardGroups.rfc7919_ffdhe6144;
            case 8192 -> DHStandardGroups.rfc7919_ffdhe8192;
            default ->
                throw Fault.KEY_SIZE_RANGE.because(
                        "unsupported prime size: use 512, 768, 1024, 1536, 2048, 3072, 4096, 6144 or 8192 bits, not "
                                + bits);
        };
        return object(made.getP(), made.getG(), AttributeSet.builder());
    }

    private static DHParameters shortest(SecureRandom random) {
        DHParametersGenerator generator = new DHParametersGenerator();
        generator.init(DhGroup.MIN_BITS, CERTAINTY, random);
        return generator.generateParameters();
    }

    private static NewKey object(BigInteger prime, BigInteger base, AttributeSet.Builder others) {
        return new NewKey(
                others.put(Cka.CKA_PRIME, BigIntegers.bytes(prime))
                        .put(Cka.CKA_BASE, BigIntegers.bytes(base))
                        .build(),
                SecretAttributes.none());
    }
}
