// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ServiceOperations.Conditions;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.crypto.primitive.Binding;
import org.ferrohsm.crypto.primitive.HostJce;

/** The versions of a key by number. There is at least one. */
record KeyRing(NavigableMap<Long, RingKey> versions, boolean ambiguous) {
    private static final int MAX_CACHED = 1024;
    private static final int ETAG_BYTES = 12;

    private record Seen(long revision, byte[] state, Optional<KeyRing> ring) {}

    private static final class Cache {
        final Map<String, Seen> rings = new ConcurrentHashMap<>();
    }

    /** The client's key with this label. Other keys look the same as missing ones. */
    static KeyRing require(ClientCall caller, String label) {
        KeyRing ring = find(caller, label)
                .orElseThrow(() -> Fault.KEY_HANDLE_INVALID.because(
                        "the client " + caller.client().name() + " has no key with that label"));
        if (ring.ambiguous) {
            throw Fault.OPERATION_ACTIVE.because(
                    "several unrelated keys have that label: rename or destroy all but one");
        }
        return ring;
    }

    static Optional<KeyRing> find(ClientCall caller, String label) {
        if (!caller.sees(label)) {
            return Optional.empty();
        }
        TokenAccess access = caller.session().access();
        Map<String, Seen> cache = caller.cache(Cache.class, Cache::new).rings;
        long revision = access.store().revision();
        Seen seen = cache.get(label);
        if (seen == null || seen.revision != revision) {
            // Most commits only add audit records, and reading a key's versions costs a query for each.
            byte[] state = access.store().read(tx -> StateRoot.stamp(tx, access.token()));
            seen = new Seen(
                    revision,
                    state,
                    seen != null && Arrays.equals(seen.state, state) ? seen.ring : read(access, label));
            if (cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            if (seen.ring.isPresent()) {
                cache.put(label, seen);
            } else {
                cache.remove(label);
            }
        }
        return seen.ring;
    }

    /** The private and secret keys that match, oldest first within each class. */
    static long[] search(TokenAccess access, Template template) {
        return LongStream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY)
                .flatMap(kind -> Arrays.stream(access.find(template.toBuilder()
                        .put(Cka.CKA_CLASS, kind)
                        .put(Cka.CKA_TOKEN, true)
                        .put(Cka.CKA_PRIVATE, true)
                        .build())))
                .toArray();
    }

    /** Empty if the key has been destroyed since it was found. */
    static Optional<RingKey> open(TokenAccess access, long handle) {
        try {
            return Optional.of(RingKey.of(handle, access.open(handle, Fault.KEY_HANDLE_INVALID)));
        } catch (HsmException e) {
            if (e.fault() != Fault.KEY_HANDLE_INVALID) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Optional<KeyRing> read(TokenAccess access, String label) {
        NavigableMap<Long, RingKey> versions = new TreeMap<>();
        boolean ambiguous = false;
        // A rotation moves a version from the label to the family, so in this order none is missed.
        long[] handles = LongStream.of(Cka.CKA_LABEL, VersionId.FAMILY)
                .flatMap(name -> Arrays.stream(
                        search(access, Template.builder().put(name, label).build())))
                .distinct()
                .toArray();
        for (long handle : handles) {
            RingKey key = open(access, handle).orElse(null);
            if (key != null && key.label().equals(label)) {
                // If two processes make the same version at once, the one that was stored first counts.
                RingKey rival = versions.putIfAbsent(key.number(), key);
                ambiguous |= rival != null
                        && (rival.created().isEmpty() || key.created().isEmpty() || rival.type() != key.type());
            }
        }
        return versions.isEmpty() ? Optional.empty() : Optional.of(new KeyRing(versions, ambiguous));
    }

    /** The other keys with the same label and number. A process leaves one if it dies after losing the race for a version. */
    static long[] duplicates(TokenAccess access, RingKey key) {
        return Arrays.stream(search(
                        access,
                        Template.builder()
                                .put(Cka.CKA_LABEL, key.attributes().bytes(Cka.CKA_LABEL))
                                .build()))
                .filter(handle -> handle != key.handle()
                        && open(access, handle)
                                .filter(other -> other.number() == key.number())
                                .isPresent())
                .toArray();
    }

    boolean contains(UUID id) {
        return versions.values().stream().anyMatch(key -> key.id().equals(id));
    }

    RingKey newest() {
        return versions.lastEntry().getValue();
    }

    /** A version by number; 0 is the newest. */
    RingKey version(long number) {
        RingKey key = number == 0 ? newest() : versions.get(number);
        if (key == null) {
            throw Fault.KEY_HANDLE_INVALID.because("the key has no version " + number);
        }
        return key;
    }

    /** Refuses a change by a caller who has seen the key in another state. */
    KeyRing matching(Conditions conditions) {
        if (!conditions.etags().isEmpty() && !conditions.etags().contains(etag())) {
            throw Fault.SAVED_STATE_INVALID.because("the key has changed since it had that ETag: fetch it again");
        }
        return this;
    }

    String etag() {
        Binding all = Binding.of("ferrohsm etag");
        versions.values().forEach(key -> all.with(key.id()).with(key.revision()));
        return HexFormat.of().formatHex(HostJce.sha256().digest(all.bytes()), 0, ETAG_BYTES);
    }

    KeyInfo info(ClientCall caller, ObjectService objects) {
        RingKey key = newest();
        AttributeSet attributes = key.attributes();
        return new KeyInfo(
                key.label(),
                key.type().nameOf(attributes),
                attributes.flag(Cka.CKA_SIGN),
                attributes.flag(Cka.CKA_DECRYPT),
                List.copyOf(PolicyTags.of(attributes)),
                versions.values().stream()
                        .map(each -> new KeyVersion(
                                each.number(),
                                each.id(),
                                each.state(caller.session(), objects).toString(),
                                each.created(),
                                each.publicKey()))
                        .toList(),
                etag());
    }
}
