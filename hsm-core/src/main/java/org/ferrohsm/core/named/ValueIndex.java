// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Ckk;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.secret.SecretBytes;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.primitive.HmacSha256;
import org.ferrohsm.store.api.ObjectPosition;

/**
 * Finds stored keys and certificates by their value, which the store's index does not cover. A value never changes and positions
 * only grow, so a process opens each object once, and keeps 16 bytes for it.
 */
public final class ValueIndex {
    private record Kind(UUID token, long objectClass) {}

    /** Pairs of a fingerprint and a position. */
    private static final class Entries {
        long[] pairs = new long[0];
        int length;
        long cursor;

        void add(long fingerprint, long position) {
            if (length == pairs.length) {
                pairs = Arrays.copyOf(pairs, 2 * length + 2);
            }
            pairs[length++] = fingerprint;
            pairs[length++] = position;
        }
    }

    private final Map<Kind, Entries> entries = new ConcurrentHashMap<>();
    private final SecretBytes key;

    public ValueIndex(SecureRandom random) {
        byte[] bytes = new byte[HmacSha256.LENGTH];
        random.nextBytes(bytes);
        this.key = SecretBytes.adopt(bytes);
    }

    /** For each object, the stored ones of its class that have the same value, hidden ones too. Needs a user login. */
    List<List<HsmObject>> withValuesOf(TokenAccess access, List<HsmObject> objects) {
        Map<Long, Map<Long, List<HsmObject>>> byClass = new HashMap<>();
        objects.stream()
                .collect(Collectors.groupingBy(
                        HsmObject::objectClass, Collectors.mapping(this::fingerprint, Collectors.toSet())))
                .forEach((objectClass, wanted) -> byClass.put(objectClass, find(access, objectClass, wanted)));
        return objects.stream()
                .map(
                        object -> byClass
                                .getOrDefault(object.objectClass(), Map.of())
                                .getOrDefault(fingerprint(object), List.of())
                                .stream()
                                .filter(other -> haveSameValue(object, other))
                                .toList())
                .toList();
    }

    List<HsmObject> withPublicKey(TokenAccess access, PublicKeyBits bits) {
        return Stream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_PUBLIC_KEY, Cko.CKO_CERTIFICATE)
                .flatMap(objectClass -> find(access, objectClass, Set.of(fingerprint(bits))).values().stream())
                .flatMap(List::stream)
                .filter(object -> bits.matches(PublicKeyBits.of(object)))
                .toList();
    }

    /** For private and secret keys, this is what makes them share a state. */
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

    private Map<Long, List<HsmObject>> find(TokenAccess access, long objectClass, Set<Long> wanted) {
        Entries known = entries.computeIfAbsent(new Kind(access.token(), objectClass), kind -> new Entries());
        Map<Long, Long> fingerprints = new TreeMap<>();
        synchronized (known) {
            catchUp(access, objectClass, known);
            for (int i = 0; i < known.length; i += 2) {
                if (wanted.contains(known.pairs[i])) {
                    fingerprints.put(known.pairs[i + 1], known.pairs[i]);
                }
            }
        }
        Map<Long, List<HsmObject>> found = new HashMap<>();
        fingerprints.forEach((position, fingerprint) ->
                access.store().read(tx -> tx.findObjects(access.token(), Map.of(), position - 1, 1)).stream()
                        .filter(row -> row.position() == position)
                        .flatMap(row -> open(access, row.id()).stream())
                        .forEach(object -> found.computeIfAbsent(fingerprint, same -> new ArrayList<>())
                                .add(object)));
        return found;
    }

    private void catchUp(TokenAccess access, long objectClass, Entries known) {
        TokenKeys keys = access.keys();
        Template wanted = Template.builder().put(Cka.CKA_CLASS, objectClass).build();
        List<ObjectPosition> added = access.store().read(tx -> Rows.positions(tx, keys, wanted, known.cursor));
        added.sort(Comparator.comparingLong(ObjectPosition::position));
        for (ObjectPosition row : added) {
            RunningCall.checkpoint();
            open(access, row.id()).ifPresent(object -> known.add(fingerprint(object), row.position()));
            known.cursor = row.position();
        }
    }

    /** Empty if the object is gone or damaged. */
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

    private long fingerprint(HsmObject object) {
        PublicKeyBits bits = PublicKeyBits.of(object);
        if (bits.isKnown()) {
            return fingerprint(bits);
        }
        return ByteBuffer.wrap(
                        object.secrets().types().isEmpty()
                                ? HmacSha256.of(key, object.attributes().bytes(Cka.CKA_VALUE))
                                : HmacSha256.ofSecret(
                                        key,
                                        object.secret(
                                                Collections.min(object.secrets().types()))))
                .getLong();
    }

    private long fingerprint(PublicKeyBits bits) {
        return ByteBuffer.wrap(HmacSha256.of(key, bits.hex().getBytes(StandardCharsets.US_ASCII)))
                .getLong();
    }
}
