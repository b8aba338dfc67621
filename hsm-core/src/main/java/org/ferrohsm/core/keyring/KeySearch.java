// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.keyring;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.ferrohsm.audit.cbor.RowFields;
import org.ferrohsm.core.access.ClientCall;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKey;
import org.ferrohsm.core.admin.ClientKeyOperations.ClientKeyPage;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.admin.ServiceOperations.KeyFilter;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.service.ObjectService;
import org.ferrohsm.core.text.Glob;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.engine.RunningCall;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.PolicyTags;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.StoreReader;

/**
 * Lists a client's keys. The store cannot search sealed labels, so this remembers the label, type and tags of each object. They only
 * select candidates, which are then opened and checked as usual.
 */
public final class KeySearch {
    private static final int MAX_PAGE = 1000;
    private static final int MAX_VERSIONS_IN_PAGE = 5000;
    private static final int BATCH = 500;
    /** Bounds the work for one page, however few keys match. */
    private static final int MAX_BATCHES = 50;

    private static final int MAX_REMEMBERED = 100_000;
    private static final int LONGEST_REMEMBERED = 256;

    /** {@code type} is empty for an object that is not listed. */
    private record Summary(long version, String label, String type, String tags) {
        boolean matches(KeyFilter filter) {
            return !type.isEmpty()
                    && fits(filter.label(), label)
                    && fits(filter.type(), type)
                    && (filter.tag().isEmpty() || RowFields.words(tags).contains(filter.tag()))
                    && (label + " " + type + " " + tags)
                            .toLowerCase(Locale.ROOT)
                            .contains(filter.search().toLowerCase(Locale.ROOT));
        }

        private static boolean fits(String pattern, String text) {
            return pattern.isEmpty() || Glob.matchesAny(List.of(pattern), text);
        }
    }

    private final ObjectRows objectRows;
    private final ObjectService objects;
    private final Map<UUID, Summary> summaries = new ConcurrentHashMap<>();

    public KeySearch(ObjectRows objectRows, ObjectService objects) {
        this.objectRows = objectRows;
        this.objects = objects;
    }

    public ClientKeyPage list(ClientCall caller, KeyFilter filter, long from, long limit) {
        if (from < 0 || limit < 1 || limit > MAX_PAGE) {
            throw Fault.ARGUMENTS_BAD.because("a page can have 1 to " + MAX_PAGE + " keys");
        }
        List<ClientKey> found = new ArrayList<>();
        Map<String, Optional<UUID>> newest = new HashMap<>();
        int versions = 0;
        long at = from;
        for (int round = 0; round < MAX_BATCHES; round++) {
            RunningCall.checkpoint();
            Map<ObjectPosition, Summary> batch = caller.client().keys().isEmpty()
                    ? Map.of()
                    : read(caller.session().access(), at);
            for (Map.Entry<ObjectPosition, Summary> each : batch.entrySet()) {
                if (each.getValue().matches(filter) && caller.sees(each.getValue().label)) {
                    if (found.size() == limit || versions >= MAX_VERSIONS_IN_PAGE) {
                        return new ClientKeyPage(found, Optional.of(at));
                    }
                    Optional<ClientKey> key =
                            listed(caller, newest, each.getKey().id(), each.getValue().label);
                    key.ifPresent(found::add);
                    versions +=
                            key.map(listed -> listed.info().versions().size()).orElse(0);
                }
                at = each.getKey().position();
            }
            if (batch.size() < BATCH) {
                return new ClientKeyPage(found, Optional.empty());
            }
        }
        return new ClientKeyPage(found, Optional.of(at));
    }

    /** The key that has a version with this id, whatever its label is by now. */
    public ClientKeyPage withId(ClientCall caller, KeyFilter filter, UUID id) {
        return new ClientKeyPage(
                Optional.ofNullable(caller.session().access().load(id))
                        .flatMap(object -> VersionedKey.find(caller, VersionId.family(object.attributes())))
                        .filter(versionedKey -> versionedKey.withId(id).isPresent())
                        .map(versionedKey -> versionedKey.describe(caller, objects))
                        .filter(key -> new Summary(
                                        0,
                                        key.info().label(),
                                        key.info().type(),
                                        String.join(" ", key.info().tags()))
                                .matches(filter))
                        .stream()
                        .toList(),
                Optional.empty());
    }

    private Map<ObjectPosition, Summary> read(TokenAccess access, long after) {
        TokenKeys keys = access.keys();
        return access.store().read(tx -> {
            Map<ObjectPosition, Summary> batch = new LinkedHashMap<>();
            tx.findObjects(keys.token(), Map.of(), after, BATCH)
                    .forEach(each -> batch.put(each, summary(tx, keys, each)));
            return batch;
        });
    }

    private Summary summary(StoreReader tx, TokenKeys keys, ObjectPosition position) {
        Summary known = summaries.get(position.id());
        if (known != null && known.version == position.version()) {
            return known;
        }
        Optional<Summary> opened = position.isPrivate()
                ? tx.object(keys.token(), position.id()).flatMap(row -> open(row, keys))
                : Optional.empty();
        opened.filter(each -> each.label.length() + each.tags.length() <= LONGEST_REMEMBERED)
                .ifPresent(each -> {
                    if (summaries.size() >= MAX_REMEMBERED) {
                        summaries.clear();
                    }
                    summaries.put(position.id(), each);
                });
        return opened.orElse(new Summary(0, "", "", ""));
    }

    private Optional<Summary> open(ObjectRow row, TokenKeys keys) {
        try (HsmObject object = objectRows.withoutSecrets(row, keys)) {
            AttributeSet attributes = object.attributes();
            return Optional.of(new Summary(
                    object.version(),
                    VersionId.family(attributes),
                    object.holdsSecret() || VersionedKey.isImportedPublicKey(object)
                            ? KeySpec.of(attributes).toString()
                            : "",
                    String.join(" ", PolicyTags.of(attributes))));
        } catch (HsmException e) {
            return skipped(e);
        }
    }

    /**
     * A key is listed where its newest version is. {@code newest} saves reading it again for each older one. The client's cache is
     * for the keys that it uses, and a long list would only empty it.
     */
    private Optional<ClientKey> listed(ClientCall caller, Map<String, Optional<UUID>> newest, UUID id, String label) {
        if (!newest.getOrDefault(label, Optional.of(id)).equals(Optional.of(id))) {
            return Optional.empty();
        }
        try {
            Optional<VersionedKey> versionedKey =
                    VersionedKey.read(caller.session().access(), label);
            newest.put(label, versionedKey.map(each -> each.newest().id()));
            return versionedKey
                    .filter(each -> each.newest().id().equals(id))
                    .map(each -> each.describe(caller, objects));
        } catch (HsmException e) {
            return skipped(e);
        }
    }

    /** A key that is damaged or has just been destroyed must not hide the others. */
    private static <T> Optional<T> skipped(HsmException failure) {
        if (!Transactions.isDamagedRow(failure) && failure.fault() != Fault.OBJECT_HANDLE_INVALID) {
            throw failure;
        }
        return Optional.empty();
    }
}
