// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKey;
import org.ferrohsm.core.admin.KeyAction.ChangeState;
import org.ferrohsm.core.admin.KeyOperations.Transition;
import org.ferrohsm.core.admin.KeyRequest;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.ServiceOperations.KeyInfo;
import org.ferrohsm.core.admin.ServiceOperations.KeyVersion;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.fault.Reason;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.core.named.NamedKeys;
import org.ferrohsm.core.named.Version;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.token.StateRoot;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyState;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionSettings;

/**
 * A named key as a client sees it: the visible versions with CKA_PRIVATE, by number. There is at least one.
 *
 * @param claimants the versions that have not been replaced
 */
record VersionedKey(List<ClientKeyVersion> versions, List<ClientKeyVersion> claimants, boolean ambiguous, String etag) {
    private static final int MAX_CACHED = 1024;

    private record Seen(long revision, byte[] state, Optional<VersionedKey> versionedKey) {}

    private static final class Cache {
        final Map<String, Seen> versionedKeys = new ConcurrentHashMap<>();
    }

    /** The client's key with this label. Other keys look the same as missing ones. */
    static VersionedKey require(ClientCall caller, String label) {
        return find(caller, label).orElseThrow(() -> missing(caller));
    }

    /** The key of a request. Only one that restores sees the versions in the trash. */
    static VersionedKey require(ClientCall caller, KeyRequest request) {
        if (!(request.action() instanceof ChangeState change && change.transition() == Transition.RESTORE)) {
            return require(caller, request.label());
        }
        return Optional.of(request.label())
                .filter(caller::sees)
                .flatMap(label -> read(caller.session().access(), label, true))
                .orElseThrow(() -> missing(caller));
    }

    private static HsmException missing(ClientCall caller) {
        return Fault.KEY_HANDLE_INVALID.because("the client " + caller.client().name() + " has no key with that label");
    }

    static Optional<VersionedKey> find(ClientCall caller, String label) {
        if (!caller.sees(label)) {
            return Optional.empty();
        }
        TokenAccess access = caller.session().access();
        Map<String, Seen> cache = caller.cache(Cache.class, Cache::new).versionedKeys;
        long revision = access.store().revision();
        Seen seen = cache.get(label);
        if (seen == null || seen.revision != revision) {
            // Most commits only add audit records, and reading a key's versions costs a query for each.
            byte[] state = access.store().lookup(tx -> StateRoot.stamp(tx, access.token()));
            seen = new Seen(
                    revision,
                    state,
                    seen != null && Arrays.equals(seen.state, state) ? seen.versionedKey : read(access, label));
            if (cache.size() >= MAX_CACHED) {
                cache.clear();
            }
            if (seen.versionedKey.isPresent()) {
                cache.put(label, seen);
            } else {
                cache.remove(label);
            }
        }
        return seen.versionedKey;
    }

    /** Without the cache, and without checking that the client may see the key. */
    static Optional<VersionedKey> read(TokenAccess access, String label) {
        return read(access, label, false);
    }

    private static Optional<VersionedKey> read(TokenAccess access, String label, boolean withTrash) {
        if (label.equals(KeyImports.WRAPPING_KEY)) {
            return Optional.empty();
        }
        NamedKey key = NamedKey.read(access, label);
        if (key.damage().isPresent()) {
            throw key.damage().get();
        }
        List<ClientKeyVersion> versions = new ArrayList<>();
        List<ClientKeyVersion> claimants = new ArrayList<>();
        for (Version version : key.versions().isEmpty() ? publicOnly(key) : key.versions()) {
            boolean shown = !version.isHidden()
                    || (withTrash && version.key().ownStatus().state() == KeyState.TRASHED);
            if (shown && version.key().isPrivate()) {
                ClientKeyVersion each = ClientKeyVersion.of(access, version);
                versions.add(each);
                if (!version.isReplaced() && !version.isHidden()) {
                    claimants.add(each);
                }
            }
        }
        boolean ambiguous = key.isAmbiguous() && claimants.size() > 1;
        return versions.isEmpty()
                ? Optional.empty()
                : Optional.of(new VersionedKey(versions, claimants, ambiguous, key.etag()));
    }

    /** A public key that a client has imported by itself counts as version 1. */
    static List<Version> publicOnly(NamedKey key) {
        return key.objects().stream()
                .filter(object -> isImportedPublicKey(object) && !Version.isHidden(object))
                .limit(1)
                .map(object -> new Version(object, 1))
                .toList();
    }

    static boolean isImportedPublicKey(HsmObject object) {
        return object.objectClass() == Cko.CKO_PUBLIC_KEY
                && object.attributes().contains(VersionSettings.ALLOWS_ROTATION);
    }

    /** The whole key for a change, provided that it is still as this shows it. */
    NamedKey whole(ClientCall caller) {
        NamedKey key = NamedKey.read(caller.session().access(), newest().label());
        if (!key.etag().equals(etag)) {
            throw NamedKeys.conflict();
        }
        return key;
    }

    Optional<ClientKeyVersion> withId(UUID id) {
        return versions.stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** The version that a caller knows by its id and, unless that is 0, by its number. */
    ClientKeyVersion identified(UUID id, long number) {
        return withId(id)
                .filter(key -> number == 0 || key.number() == number)
                .orElseThrow(() -> Reason.KEY_REPLACED.because(
                        "the key with that label has no version " + (number == 0 ? "" : number + " ")
                                + "with that id: it is destroyed or in the trash, or another key has taken the label"));
    }

    /** The version of a call that has been kept. */
    ClientKeyVersion awaited(UUID id) {
        return withId(id).orElseThrow(() -> Fault.KEY_HANDLE_INVALID.because("the call's key has been destroyed"));
    }

    /** The version that describes the key: the current one, if there is one. */
    ClientKeyVersion newest() {
        List<ClientKeyVersion> keys = claimants.isEmpty() ? versions : claimants;
        return keys.get(keys.size() - 1);
    }

    /** A version by number; 0 is the current one. */
    ClientKeyVersion version(long number) {
        List<ClientKeyVersion> keys = candidates(number);
        if (keys.size() > 1) {
            throw Fault.OPERATION_ACTIVE.because(
                    number == 0
                            ? "several unrelated keys have that label: rename or destroy all but one, or use `ferrohsm key repair`"
                            : "several keys are version " + number
                                    + " of that label: use the current version, or add the id of one");
        }
        return keys.get(0);
    }

    /** The keys that a number can mean. Earlier releases and PKCS#11 programs can give one number to several. */
    List<ClientKeyVersion> candidates(long number) {
        List<ClientKeyVersion> keys =
                number != 0 ? numbered(number) : ambiguous || claimants.isEmpty() ? claimants : List.of(newest());
        if (keys.isEmpty()) {
            throw number == 0
                    ? Fault.OPERATION_ACTIVE.because(
                            "the key's newest version is gone, and no older one takes its place: rotate the key, or name a version")
                    : Fault.KEY_HANDLE_INVALID.because("the key has no version " + number);
        }
        return keys;
    }

    private List<ClientKeyVersion> numbered(long number) {
        return versions.stream().filter(key -> key.number() == number).toList();
    }

    /** Refuses a change by a caller who has seen the key in another state. */
    VersionedKey matching(List<String> etags) {
        if (!etags.isEmpty() && !etags.contains(etag)) {
            throw Reason.ETAG_MISMATCH.because("the key has changed since it had that ETag: fetch it again");
        }
        return this;
    }

    ClientKey describe(ClientCall caller, ObjectService objects) {
        return new ClientKey(
                info(caller, objects, ClientKeyVersion::created, ClientKeyVersion::publicKey), newest().usage());
    }

    KeyInfo info(
            ClientCall caller,
            ObjectService objects,
            Function<ClientKeyVersion, Optional<Long>> time,
            Function<ClientKeyVersion, byte[]> publicKey) {
        ClientKeyVersion key = newest();
        AttributeSet attributes = key.attributes();
        return new KeyInfo(
                key.label(),
                KeySpec.of(attributes).toString(),
                attributes.flag(Cka.CKA_SIGN),
                attributes.flag(Cka.CKA_DECRYPT),
                List.copyOf(PolicyTags.of(attributes)),
                versions.stream()
                        .map(each -> new KeyVersion(
                                each.number(),
                                each.id(),
                                each.state(caller.session(), objects).toString(),
                                time.apply(each),
                                publicKey.apply(each)))
                        .toList(),
                etag);
    }
}
