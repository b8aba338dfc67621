// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.Term;
import org.ferrohsm.core.token.TermIndex;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;

/**
 * Finds stored keys and certificates by their value, and certificates by their issuer. It also finds those in the key
 * archive and the trash.
 */
public final class ValueIndex {
    private static final int LEVELS = 3;

    private static final int ALL = Integer.MAX_VALUE;

    /**
     * How many of an issuer's newest certificates {@link #anyIssuedBy} tests before it reads them all. One of them
     * usually passes.
     */
    private static final int NEWEST = 8;

    private final TermIndex index;

    public ValueIndex(SecureRandom random) {
        this.index = new TermIndex("", LEVELS, ValueIndex::terms, random);
    }

    /** Returns, for each of {@code objects}, the stored objects of the same class that have the same value. */
    List<List<HsmObject>> withValuesOf(TokenAccess access, List<HsmObject> objects) {
        List<List<UUID>> ids =
                index.find(access, objects.stream().map(ValueIndex::value).toList(), ALL);
        return IntStream.range(0, objects.size())
                .mapToObj(i -> open(access, ids.get(i))
                        .filter(other -> haveSameValue(objects.get(i), other))
                        .toList())
                .toList();
    }

    List<HsmObject> withPublicKey(TokenAccess access, PublicKeyBits bits) {
        List<Term> terms = Stream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_PUBLIC_KEY, Cko.CKO_CERTIFICATE)
                .map(objectClass -> publicKey(objectClass, bits))
                .toList();
        return index.find(access, terms, ALL).stream()
                .flatMap(ids -> open(access, ids))
                .filter(object -> bits.matches(PublicKeyBits.of(object)))
                .toList();
    }

    /**
     * Returns the ids of the objects of a class that may have a key's value or, if the class is not the key's, its
     * public key. The result includes private objects even for the SO, who cannot see them otherwise.
     */
    public List<UUID> candidates(TokenAccess access, HsmObject key, long objectClass) {
        return index.candidates(
                access, objectClass == key.objectClass() ? value(key) : publicKey(objectClass, PublicKeyBits.of(key)));
    }

    /**
     * Returns whether any certificate with this issuer that is not self-signed passes a test. The test may be called
     * twice for one certificate.
     */
    boolean anyIssuedBy(TokenAccess access, X500Principal issuer, Predicate<HsmObject> test) {
        List<Term> term = List.of(issuer(issuer));
        List<UUID> newest = index.find(access, term, NEWEST).get(0);
        return !newest.isEmpty()
                && (open(access, newest).anyMatch(test)
                        || open(access, index.find(access, term, ALL).get(0)).anyMatch(test));
    }

    /**
     * Returns the certificates with this issuer that are not self-signed. The result includes private objects even for
     * the SO.
     */
    Stream<HsmObject> issuedBy(TokenAccess access, X500Principal issuer) {
        return open(access, index.candidates(access, issuer(issuer)));
    }

    /**
     * Returns whether two objects have the same class and value. Private and secret keys for which this is true share a
     * state.
     */
    static boolean haveSameValue(HsmObject one, HsmObject other) {
        if (one.objectClass() != other.objectClass()) {
            return false;
        }
        if (one.objectClass() == Cko.CKO_CERTIFICATE) {
            return Chains.value(one).length > 0 && Arrays.equals(Chains.value(one), Chains.value(other));
        }
        return (one.holdsSecret() && one.hasValueOf(other))
                || ((!one.holdsSecret() || one.keyType() == Ckk.CKK_RSA)
                        && PublicKeyBits.of(one).matches(PublicKeyBits.of(other)));
    }

    private static Stream<HsmObject> open(TokenAccess access, List<UUID> ids) {
        return ids.stream().flatMap(id -> open(access, id).stream());
    }

    /** Loads an object, or returns empty if it is gone or damaged. */
    public static Optional<HsmObject> open(TokenAccess access, UUID id) {
        try {
            return Optional.ofNullable(access.load(id));
        } catch (HsmException e) {
            if (!Transactions.isDamagedRow(e)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static List<Term> terms(HsmObject object) {
        if (object.objectClass() != Cko.CKO_CERTIFICATE) {
            return object.holdsSecret() || NamedKey.isPart(object) ? List.of(value(object)) : List.of();
        }
        // Do not index a self-signed certificate by issuer. It needs no other certificate, and thousands may have the
        // same name.
        return Chains.parse(object)
                .filter(parsed -> !Chains.hasSigned(parsed, parsed))
                .map(parsed -> List.of(value(object), issuer(parsed.getIssuerX500Principal())))
                .orElseGet(() -> List.of(value(object)));
    }

    private static Term value(HsmObject object) {
        PublicKeyBits bits = PublicKeyBits.of(object);
        if (bits.isKnown()) {
            return publicKey(object.objectClass(), bits);
        }
        return object.hasSecrets()
                ? Term.ofSecret("value", object)
                : Term.of("value", object.objectClass(), object.attributes().bytes(Cka.CKA_VALUE));
    }

    private static Term publicKey(long objectClass, PublicKeyBits bits) {
        return Term.of("public key", objectClass, HexFormat.of().parseHex(bits.hex()));
    }

    /**
     * Returns the index term for an issuer, made from the canonical form of its name. X.500 names are equal regardless
     * of case and string types, so equal names can have different encodings.
     */
    private static Term issuer(X500Principal name) {
        return Term.of(
                "issuer",
                Cko.CKO_CERTIFICATE,
                name.getName(X500Principal.CANONICAL).getBytes(StandardCharsets.UTF_8));
    }
}
