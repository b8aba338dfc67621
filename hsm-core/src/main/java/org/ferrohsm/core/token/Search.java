// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.token;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.crypto.object.VersionId;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.ObjectRow;
import org.ferrohsm.store.api.TokenStore;
import org.jspecify.annotations.Nullable;

/**
 * Finds a token's stored objects. What the index columns cover is not opened: the keyed columns are equal only for equal
 * attributes, and every object is checked against its columns when it is used.
 */
final class Search {
    private static final int PAGE = 1000;
    private static final int KEPT_BYTES = 2 << 20;
    private static final int BYTES_PER_RESULT = 64;

    /** Longer answers are not kept: with a million objects a few of them would fill the memory. */
    private static final int LONGEST_KEPT = 256;

    /** Attributes that a row answers without being opened. */
    private static final Set<Long> COVERED = Set.of(
            Cka.CKA_CLASS,
            Cka.CKA_KEY_TYPE,
            Cka.CKA_LABEL,
            Cka.CKA_ID,
            Cka.CKA_SUBJECT,
            Cka.CKA_TOKEN,
            Cka.CKA_PRIVATE,
            Cka.CKA_UNIQUE_ID);

    private record Answer(long revision, List<ObjectRef> found) {}

    private final Transactions store;
    private final ObjectSealer sealer;

    /** Answers to the latest questions; applications ask the same few again and again. */
    private final Map<Template, Answer> answers = new ConcurrentHashMap<>();

    private final AtomicLong bytes = new AtomicLong();

    Search(Transactions store, ObjectSealer sealer) {
        this.store = store;
        this.sealer = sealer;
    }

    /** What matches, private objects only if {@code keys} can open them. */
    List<ObjectRef> find(Template template, TokenKeys keys, boolean privatesToo) {
        long revision = store.revision();
        Answer known = answers.get(template);
        if (known == null || known.revision != revision) {
            known = new Answer(revision, look(template, keys, privatesToo));
            keep(template, known);
        }
        return known.found;
    }

    /**
     * Runs a search for one name before a remote store has been asked for its revision, so that one round trip does both.
     * {@link #find} only uses the answer if the revision has not changed.
     */
    void prefetch(Template template, TokenKeys keys, boolean privatesToo) {
        long revision = store.recentRevision();
        if (revision != TokenStore.NO_REVISION
                && (template.contains(Cka.CKA_ID) || template.contains(Cka.CKA_LABEL))
                && !answers.containsKey(template)) {
            keep(template, new Answer(revision, look(template, keys, privatesToo)));
        }
    }

    private void keep(Template template, Answer answer) {
        long size = template.footprint() + BYTES_PER_RESULT * (answer.found.size() + 1L);
        if (answer.found.size() > LONGEST_KEPT || size > KEPT_BYTES) {
            answers.remove(template);
            return;
        }
        if (bytes.get() + size > KEPT_BYTES) {
            forget();
        }
        Answer old = answers.put(template, answer);
        bytes.addAndGet(old == null ? size : (long) BYTES_PER_RESULT * (answer.found.size() - old.found.size()));
    }

    /** Roughly the bytes that the kept answers occupy. */
    long footprint() {
        return bytes.get();
    }

    /** Forgets answers: who may see what has changed. */
    void forget() {
        answers.clear();
        bytes.set(0);
    }

    /** Like {@link #find}, without the latest answers. */
    List<ObjectRef> look(Template template, TokenKeys keys, boolean privatesToo) {
        Map<IndexColumn, byte[]> columns = BlindIndex.columns(keys, template::get);
        Template.Builder rest = Template.builder();
        for (long type : template.types()) {
            AttributeValue value = template.get(type);
            if (value != null && !COVERED.contains(type)) {
                rest.put(type, value);
            }
        }
        // These two take the place of other attributes in the index.
        Template uncovered =
                template.contains(KeyStatus.HIDDEN) || template.contains(VersionId.FAMILY) ? template : rest.build();
        AttributeValue uniqueId = template.get(Cka.CKA_UNIQUE_ID);
        Set<UUID> hidden = new HashSet<>();
        if (columns.isEmpty()) {
            scan(keys, uniqueId, BlindIndex.ofHidden(keys), position -> hidden.add(position.id()));
        }
        AttributeValue wanted = template.get(Cka.CKA_PRIVATE);
        List<ObjectRef> found = new ArrayList<>();
        scan(keys, uniqueId, columns, position -> {
            boolean visible = (privatesToo || !position.isPrivate())
                    && (wanted == null || wanted.asBoolean() == position.isPrivate())
                    && !hidden.contains(position.id());
            if (visible && (uncovered.size() == 0 || opens(position, uncovered, keys))) {
                found.add(new ObjectRef(position.id(), true, position.isPrivate()));
            }
        });
        return List.copyOf(found);
    }

    /** CKA_UNIQUE_ID is the id of the row, so it needs no search. */
    private void scan(
            TokenKeys keys,
            @Nullable AttributeValue uniqueId,
            Map<IndexColumn, byte[]> columns,
            Consumer<ObjectPosition> visitor) {
        if (uniqueId != null) {
            Identities.parse(new String(uniqueId.asBytes(), StandardCharsets.US_ASCII))
                    .flatMap(id -> store.lookup(reader -> reader.object(keys.token(), id)))
                    .filter(row -> columns.entrySet().stream()
                            .allMatch(column -> Arrays.equals(
                                    column.getValue(), row.indexes().get(column.getKey()))))
                    .ifPresent(row -> visitor.accept(new ObjectPosition(0, row.id(), row.version(), row.isPrivate())));
            return;
        }
        List<ObjectPosition> page = List.of();
        do {
            long after = page.isEmpty() ? 0 : page.get(PAGE - 1).position();
            page = store.lookup(reader -> reader.findObjects(keys.token(), columns, after, PAGE));
            page.forEach(visitor);
        } while (page.size() == PAGE);
    }

    private boolean opens(ObjectPosition position, Template uncovered, TokenKeys keys) {
        ObjectRow row = store.lookup(reader -> reader.object(keys.token(), position.id()))
                .orElse(null);
        if (row == null) {
            return false;
        }
        try (HsmObject object = sealer.open(row, keys)) {
            return Matching.matches(object, uncovered);
        } catch (HsmException e) {
            // One damaged object must not hide the others; it answers DEVICE_ERROR to whoever reaches it by its
            // columns.
            return false;
        }
    }
}
