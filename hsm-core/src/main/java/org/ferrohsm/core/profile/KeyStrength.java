// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.profile;

import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.crypto.mechanism.Mechanism;
import org.ferrohsm.crypto.mechanism.family.Curves;
import org.ferrohsm.crypto.object.Origin;

/** The checks of {@link Rule#STRONG_KEYS}. A refusal advises the profile compat only for a key that it takes. */
final class KeyStrength {

    /** The types of keys that are as strong as their modulus is long, with their names. */
    private static final Map<Long, String> MODULAR =
            Map.of(Ckk.CKK_RSA, "RSA", Ckk.CKK_DSA, "DSA", Ckk.CKK_DH, "DH", Ckk.CKK_X9_42_DH, "DH");

    /** No profile takes a shorter modulus. */
    private static final int SHORTEST = 512;

    private static final int SHORTEST_OF_X9_31 = 1024;

    private static final BigInteger LEAST_EXPONENT = BigInteger.valueOf(65537);

    private KeyStrength() {}

    static void require(ProfileRules rules, Origin origin, long generatedBy, AttributeSet key) {
        if (!rules.has(Rule.STRONG_KEYS) || key.number(Cka.CKA_CLASS, -1) == Cko.CKO_DOMAIN_PARAMETERS) {
            return;
        }
        long type = key.number(Cka.CKA_KEY_TYPE, -1);
        if (type == Ckk.CKK_EC) {
            curve(rules, key, origin == Origin.UNWRAP ? Fault.WRAPPED_KEY_INVALID : Fault.CURVE_NOT_SUPPORTED);
        }
        if (MODULAR.containsKey(type)) {
            modulus(type, generatedBy, key);
        }
        if (type == Ckk.CKK_RSA) {
            exponent(
                    key,
                    generatedBy,
                    origin == Origin.UNWRAP ? Fault.WRAPPED_KEY_INVALID : Fault.ATTRIBUTE_VALUE_INVALID);
        }
    }

    static long minKeySize(ProfileRules rules, Mechanism mechanism) {
        long type = mechanism.keyType();
        if (!rules.has(Rule.STRONG_KEYS) || (type != Ckk.CKK_EC && !MODULAR.containsKey(type))) {
            return mechanism.minKeySize();
        }
        return Math.max(type == Ckk.CKK_EC ? Curves.STRONG_BITS : Strength.RSA_LEAST, mechanism.minKeySize());
    }

    static long maxKeySize(ProfileRules rules, Mechanism mechanism) {
        return rules.has(Rule.STRONG_KEYS) && mechanism.keyType() == Ckk.CKK_EC
                ? Curves.MAX_STRONG_BITS
                : mechanism.maxKeySize();
    }

    /** A generated key has its size in CKA_MODULUS_BITS, one that is brought in has its modulus. */
    private static void modulus(long type, long generatedBy, AttributeSet key) {
        byte[] modulus = key.bytes(type == Ckk.CKK_RSA ? Cka.CKA_MODULUS : Cka.CKA_PRIME);
        long bits = modulus.length == 0
                ? key.number(Cka.CKA_MODULUS_BITS, Strength.RSA_LEAST)
                : new BigInteger(1, modulus).bitLength();
        if (bits < Strength.RSA_LEAST) {
            boolean compatTakes = bits >= (isX931(generatedBy) ? SHORTEST_OF_X9_31 : SHORTEST)
                    && compatTakesExponent(key, generatedBy)
                    && (modulus.length > 0 || bits % 2 == 0);
            throw Fault.KEY_SIZE_RANGE.because("the token's security profile requires " + MODULAR.get(type)
                    + " keys of at least " + Strength.RSA_LEAST + " bits, not " + bits + ": use a longer key"
                    + (compatTakes ? ProfileRules.OR_COMPAT : ""));
        }
    }

    /** An even exponent, or 1, is left to the mechanisms, which refuse it in every profile. */
    private static void exponent(AttributeSet key, long generatedBy, Fault fault) {
        BigInteger exponent = new BigInteger(1, key.bytes(Cka.CKA_PUBLIC_EXPONENT));
        if (exponent.testBit(0) && exponent.bitLength() > 1 && exponent.compareTo(LEAST_EXPONENT) < 0) {
            throw fault.because("the token's security profile does not allow the public exponent " + exponent + ": use "
                    + LEAST_EXPONENT + (compatTakesExponent(key, generatedBy) ? ProfileRules.OR_COMPAT : ""));
        }
    }

    /** True for a key that names no exponent. */
    private static boolean compatTakesExponent(AttributeSet key, long generatedBy) {
        BigInteger exponent = new BigInteger(1, key.bytes(Cka.CKA_PUBLIC_EXPONENT));
        BigInteger least = isX931(generatedBy) ? LEAST_EXPONENT : BigInteger.valueOf(3);
        return exponent.signum() == 0 || (exponent.testBit(0) && exponent.compareTo(least) >= 0);
    }

    private static boolean isX931(long generatedBy) {
        return generatedBy == Ckm.CKM_RSA_X9_31_KEY_PAIR_GEN;
    }

    private static void curve(ProfileRules rules, AttributeSet key, Fault fault) {
        byte[] parameters = key.bytes(Cka.CKA_EC_PARAMS);
        if (parameters.length == 0) {
            return;
        }
        Optional<String> weak = Curves.weak(parameters);
        if (weak.isPresent()) {
            throw fault.because("the token's security profile does not allow the curve " + weak.get()
                    + ": use a prime curve of at least " + Curves.STRONG_BITS + " bits" + ProfileRules.OR_COMPAT);
        }
        Optional<String> unusual = rules.has(Rule.APPROVED) ? Curves.unusual(parameters) : Optional.empty();
        if (unusual.isPresent()) {
            throw fault.because("the token's security profile does not allow the curve " + unusual.get()
                    + ": use one of SP 800-186, or a token with the profile default");
        }
    }
}
