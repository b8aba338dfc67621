// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.engine;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import javax.crypto.SecretKey;
import org.ferrohsm.core.call.Encapsulated;
import org.ferrohsm.core.call.MechanismCall;
import org.ferrohsm.core.ck.Ckm;
import org.ferrohsm.jca.key.KeyKind;
import org.ferrohsm.jca.key.ObjectReference;
import org.ferrohsm.jca.key.ParameterSet;
import org.ferrohsm.jca.key.PqcOpaqueKey;
import org.ferrohsm.jca.key.PublicKeys;
import org.ferrohsm.jca.spec.EncapsulatedKey;
import org.ferrohsm.jca.spec.KeyUsage;
import org.ferrohsm.jca.token.Faults;
import org.ferrohsm.jca.token.Token;
import org.ferrohsm.jca.token.TokenSource;
import org.jspecify.annotations.Nullable;

/**
 * A key of ML-KEM in the token (FIPS 203), which encapsulates if it is public and decapsulates if it is private. Failures
 * are the core's.
 */
record KemKey(ObjectReference reference, int encapsulationSize) {
    /** Bytes of a shared secret. */
    static final int SECRET_SIZE = 32;

    private static final MechanismCall CALL = MechanismCall.of(Ckm.CKM_ML_KEM);

    /** Anybody's public key, of set {@code fixed} unless that is null. */
    static KemKey of(@Nullable PublicKey key, @Nullable ParameterSet fixed, TokenSource source)
            throws InvalidKeyException {
        if (key == null) {
            throw new InvalidKeyException("a public key is required");
        }
        ParameterSet set = checked(key, fixed);
        return new KemKey(PublicKeys.open(Faults.keyed(source::token), key, KeyUsage.ENCAPSULATE), size(set));
    }

    /** The token's private key, of set {@code fixed} unless that is null. */
    static KemKey of(@Nullable PrivateKey key, @Nullable ParameterSet fixed) throws InvalidKeyException {
        if (!(key instanceof PqcOpaqueKey opaque)) {
            throw new InvalidKeyException("not a FerroHSM key; import it, or use another provider");
        }
        ParameterSet set = checked(opaque, fixed);
        opaque.require(KeyUsage.DECAPSULATE);
        return new KemKey(opaque.reference(), size(set));
    }

    private static ParameterSet checked(Key key, @Nullable ParameterSet fixed) throws InvalidKeyException {
        ParameterSet set = ParameterSet.of(key).orElse(null);
        if (set == null || set.kind() != KeyKind.ML_KEM || (fixed != null && set != fixed)) {
            throw new InvalidKeyException(
                    "the algorithm needs a key of type " + (fixed == null ? "ML-KEM" : fixed.jcaName()));
        }
        return set;
    }

    /** Bytes of a ciphertext (FIPS 203 table 3). */
    private static int size(ParameterSet set) {
        return switch (set) {
            case ML_KEM_512 -> 768;
            case ML_KEM_768 -> 1088;
            default -> 1568;
        };
    }

    EncapsulatedKey encapsulate(SecretForm form) {
        Token token = reference.token();
        return token.call(session -> {
            Encapsulated made =
                    reference.with(session, handle -> session.encapsulate(CALL, handle, form.template(token, session)));
            return form.sent(token, session, made.key(), made.ciphertext().require());
        });
    }

    SecretKey decapsulate(byte[] encapsulation, SecretForm form) {
        Token token = reference.token();
        return token.call(session -> {
            long key = reference.with(
                    session, handle -> session.decapsulate(CALL, handle, form.template(token, session), encapsulation));
            return form.received(token, session, key);
        });
    }
}
