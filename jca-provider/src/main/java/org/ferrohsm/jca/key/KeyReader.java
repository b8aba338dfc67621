// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.jca.key;

import java.math.BigInteger;
import java.security.PublicKey;
import java.util.Optional;
import java.util.stream.LongStream;
import org.ferrohsm.client.Session;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.jca.token.Token;

/** Makes opaque keys of a token's objects, whoever made those. */
public final class KeyReader {
    private static final long[] ATTRIBUTES = LongStream.concat(
                    LongStream.of(Usages.attributes()),
                    LongStream.of(
                            Cka.CKA_CLASS,
                            Cka.CKA_KEY_TYPE,
                            Cka.CKA_TOKEN,
                            Cka.CKA_UNIQUE_ID,
                            Cka.CKA_MODULUS,
                            Cka.CKA_ALLOWED_MECHANISMS,
                            Cka.CKA_EC_PARAMS,
                            Cka.CKA_PARAMETER_SET,
                            Cka.CKA_PRIME,
                            Cka.CKA_SUBPRIME,
                            Cka.CKA_BASE))
            .toArray();

    private KeyReader() {}

    /**
     * The private or secret key behind a handle; empty if it is of a kind that the provider does not know.
     *
     * @throws org.ferrohsm.core.fault.HsmException OBJECT_HANDLE_INVALID
     */
    public static Optional<OpaqueKey> find(Token token, Session session, long handle) {
        ObjectAttributes attributes = ObjectAttributes.read(session, handle, ATTRIBUTES);
        return kind(attributes).flatMap(kind -> key(kind, facts(token, handle, attributes), attributes));
    }

    /** The key behind the handle of an object that the provider has made. */
    public static OpaqueKey read(Token token, Session session, long handle) {
        return find(token, session, handle)
                .orElseThrow(
                        () -> Fault.KEY_TYPE_INCONSISTENT.because("the provider does not support this type of key"));
    }

    /** The secret key behind such a handle, and the ciphertext that carries it. */
    public static EncapsulatedOpaqueKey readEncapsulated(
            Token token, Session session, long handle, byte[] encapsulation) {
        ObjectAttributes attributes = ObjectAttributes.read(session, handle, ATTRIBUTES);
        KeyKind kind = kind(attributes)
                .orElseThrow(
                        () -> Fault.KEY_TYPE_INCONSISTENT.because("the provider does not support this type of key"));
        return new EncapsulatedOpaqueKey(facts(token, handle, attributes), kind.algorithm(), encapsulation);
    }

    /** The public key that belongs to a private key's object, as the platform's engines take it. */
    public static PublicKey publicKey(Session session, long handle) {
        ObjectAttributes attributes = ObjectAttributes.read(
                session, handle, Cka.CKA_KEY_TYPE, Cka.CKA_ALLOWED_MECHANISMS, Cka.CKA_PUBLIC_KEY_INFO);
        KeyKind kind = kind(attributes)
                .orElseThrow(() ->
                        Fault.KEY_TYPE_INCONSISTENT.because("the provider does not support this type of public key"));
        return PublicKeys.ofInfo(kind, attributes.bytes(Cka.CKA_PUBLIC_KEY_INFO));
    }

    /** The kind that CKA_KEY_TYPE, CKA_ALLOWED_MECHANISMS and the curve say. */
    static Optional<KeyKind> kind(ObjectAttributes attributes) {
        return KeyKind.ofType(attributes.number(Cka.CKA_KEY_TYPE)).map(kind -> switch (kind) {
            case RSA -> PssKeys.areAll(attributes.get(Cka.CKA_ALLOWED_MECHANISMS)) ? KeyKind.RSA_PSS : kind;
            case EDWARDS -> isForAgreement(attributes) ? KeyKind.MONTGOMERY : kind;
            default -> kind;
        });
    }

    /** SoftHSM2's programs give X25519 and X448 keys the type of Edwards keys. */
    private static boolean isForAgreement(ObjectAttributes attributes) {
        return OctetCurve.ofEcParams(attributes.bytes(Cka.CKA_EC_PARAMS))
                .filter(curve -> curve == OctetCurve.X25519 || curve == OctetCurve.X448)
                .isPresent();
    }

    private static KeyFacts facts(Token token, long handle, ObjectAttributes attributes) {
        ObjectReference reference = attributes.flag(Cka.CKA_TOKEN)
                ? ObjectReference.lasting(token, handle, attributes.text(Cka.CKA_UNIQUE_ID))
                : ObjectReference.ofSession(token, handle);
        return new KeyFacts(reference, attributes.number(Cka.CKA_KEY_TYPE), Usages.from(attributes::flag));
    }

    private static Optional<OpaqueKey> key(KeyKind kind, KeyFacts facts, ObjectAttributes attributes) {
        if (attributes.number(Cka.CKA_CLASS) == Cko.CKO_SECRET_KEY) {
            return Optional.of(new OpaqueSecretKey(facts, kind.algorithm()));
        }
        return switch (kind) {
            case RSA, RSA_PSS ->
                Optional.of(new RsaOpaqueKey(facts, kind, new BigInteger(1, attributes.bytes(Cka.CKA_MODULUS))));
            case EC ->
                NamedCurve.ofEcParams(attributes.bytes(Cka.CKA_EC_PARAMS)).map(curve -> new EcOpaqueKey(facts, curve));
            case EDWARDS ->
                OctetCurve.ofEcParams(attributes.bytes(Cka.CKA_EC_PARAMS))
                        .map(curve -> new EdwardsOpaqueKey(facts, curve));
            case MONTGOMERY ->
                OctetCurve.ofEcParams(attributes.bytes(Cka.CKA_EC_PARAMS))
                        .map(curve -> new MontgomeryOpaqueKey(facts, curve));
            case DSA -> Optional.of(new DsaOpaqueKey(facts, FiniteFields.dsaGroup(attributes)));
            case DH -> Optional.of(new DhOpaqueKey(facts, FiniteFields.dhGroup(attributes)));
            case ML_DSA, SLH_DSA, ML_KEM ->
                ParameterSet.of(kind, attributes.number(Cka.CKA_PARAMETER_SET))
                        .map(set -> new PqcOpaqueKey(facts, set));
            default -> Optional.empty();
        };
    }
}
