// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.Confinement;
import org.ferrohsm.core.token.ObjectRef;
import org.ferrohsm.core.token.TokenAccess;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.core.token.Transactions;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.store.api.IndexColumn;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;
import org.jspecify.annotations.Nullable;

/**
 * Looks up stored objects, including those in the key archive and the trash. It remembers the result of each lookup, so
 * that a transaction can check that the result still holds.
 */
final class Rows {
    private static final int PAGE = 1000;
    private static final int MAX_ATTEMPTS = 16;

    private final TokenAccess access;
    private final Map<Template, List<ObjectPosition>> answers = new LinkedHashMap<>();
    private final Map<List<Template>, List<HsmObject>> found = new HashMap<>();
    private final Map<UUID, HsmException> damaged = new HashMap<>();

    private final Map<Template, List<ObjectPosition>> prefetched;
    private final Planned planned;
    private final Confinement confinement;

    Rows(TokenAccess access) {
        this(access, Map.of());
    }

    /**
     * Creates a lookup that starts from the results of {@link #fetch}. A prefetched result is used unless one of its
     * objects turns out to have changed.
     */
    Rows(TokenAccess access, Map<Template, List<ObjectPosition>> prefetched) {
        this(access, prefetched, Planned.NOTHING, access.confinement());
    }

    private Rows(
            TokenAccess access,
            Map<Template, List<ObjectPosition>> prefetched,
            Planned planned,
            Confinement confinement) {
        this.access = access;
        this.prefetched = prefetched;
        this.planned = planned;
        this.confinement = confinement;
    }

    /**
     * Returns a lookup that finds objects as a change would leave them, including those that a remote client may not
     * see.
     */
    static Rows after(TokenAccess access, Planned planned) {
        return new Rows(access, Map.of(), planned, Confinement.NONE);
    }

    /**
     * Looks up many templates in one transaction. Each normally takes two queries, for visible and for hidden objects.
     * With more than two templates, the second query is skipped if the token has no hidden object.
     */
    static Map<Template, List<ObjectPosition>> fetch(TokenAccess access, Collection<Template> templates) {
        TokenKeys keys = access.keys();
        if (templates.size() <= 2) {
            return access.store().lookup(tx -> each(templates, template -> positions(tx, keys, template)));
        }
        return access.store().read(tx -> {
            boolean noneHidden = tx.findObjects(keys.token(), BlindIndex.ofHidden(keys), 0, 1)
                    .isEmpty();
            return each(
                    templates,
                    template -> noneHidden ? matching(tx, keys, List.of(template)) : positions(tx, keys, template));
        });
    }

    private static Map<Template, List<ObjectPosition>> each(
            Collection<Template> templates, Function<Template, List<ObjectPosition>> answer) {
        Map<Template, List<ObjectPosition>> each = new LinkedHashMap<>();
        templates.forEach(template -> each.put(template, answer.apply(template)));
        return each;
    }

    TokenAccess access() {
        return access;
    }

    static Template having(long attribute, String value) {
        return Template.builder().put(attribute, value).build();
    }

    /**
     * Returns the objects that match any of the templates at one moment, oldest first. The templates can only have
     * attributes that the index covers.
     */
    List<HsmObject> find(Template... templates) {
        return findAll(templates).stream().filter(confinement::sees).toList();
    }

    /** Returns the matching objects as {@link #find} does, but includes those that a remote client may not see. */
    List<HsmObject> findAll(Template... templates) {
        List<HsmObject> known = found.get(List.of(templates));
        for (int attempt = 1; known == null; attempt++) {
            if (attempt > MAX_ATTEMPTS) {
                throw NamedKeys.conflict();
            }
            Map<Template, List<ObjectPosition>> now = attempt == 1
                            && Stream.of(templates).allMatch(prefetched::containsKey)
                    ? Stream.of(templates).distinct().collect(Collectors.toMap(template -> template, prefetched::get))
                    : fetch(access, List.of(templates));
            known = open(now.values());
            if (known != null) {
                now.forEach(answers::putIfAbsent);
                found.put(List.of(templates), known);
            }
        }
        return planned.answer(known, templates);
    }

    /** Opens the objects of these rows, oldest first. Returns null if one has changed since it was found. */
    private @Nullable List<HsmObject> open(Collection<List<ObjectPosition>> lists) {
        boolean seesPrivate = access.seesPrivate();
        Map<Long, HsmObject> objects = new TreeMap<>();
        boolean current = true;
        for (List<ObjectPosition> list : lists) {
            for (ObjectPosition position : list) {
                if (seesPrivate || !position.isPrivate()) {
                    current &= open(position, objects);
                }
            }
        }
        return current ? List.copyOf(objects.values()) : null;
    }

    private boolean open(ObjectPosition position, Map<Long, HsmObject> objects) {
        try {
            HsmObject object = access.load(position.id());
            if (object == null || object.version() != position.version()) {
                access.changed(new ObjectRef(position.id(), true, position.isPrivate()), false);
                return false;
            }
            objects.put(position.position(), object);
        } catch (HsmException e) {
            if (!Transactions.isDamagedRow(e)) {
                throw e;
            }
            damaged.put(position.id(), e);
        }
        return true;
    }

    /**
     * Returns why a private or secret key with this label could not be opened, if {@link #find} has met a damaged one.
     */
    Optional<HsmException> damage(String label) {
        if (damaged.isEmpty() || !confinement.sees(label)) {
            return Optional.empty();
        }
        TokenKeys keys = access.keys();
        return Stream.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY)
                .map(kind -> having(Cka.CKA_LABEL, label).toBuilder()
                        .put(Cka.CKA_CLASS, kind)
                        .build())
                .flatMap(wanted -> access.store().read(tx -> positions(tx, keys, wanted)).stream())
                .flatMap(position -> Stream.ofNullable(damaged.get(position.id())))
                .findFirst();
    }

    /** Returns the rows that each template has found so far. */
    Map<Template, List<ObjectPosition>> answers() {
        return Map.copyOf(answers);
    }

    /** Returns the rows that match a template, hidden ones last. */
    static List<ObjectPosition> positions(StoreReader tx, TokenKeys keys, Template visible) {
        Template hidden = visible.toBuilder()
                .put(KeyStatus.HIDDEN, AttributeValue.empty())
                .build();
        return matching(tx, keys, List.of(visible, hidden));
    }

    private static List<ObjectPosition> matching(StoreReader tx, TokenKeys keys, List<Template> templates) {
        List<ObjectPosition> all = new ArrayList<>();
        for (Template wanted : templates) {
            Map<IndexColumn, byte[]> columns = BlindIndex.columns(keys, wanted::get);
            List<ObjectPosition> page = List.of();
            do {
                long from = page.isEmpty() ? 0 : page.get(PAGE - 1).position();
                page = tx.findObjects(keys.token(), columns, from, PAGE);
                all.addAll(page);
            } while (page.size() == PAGE);
        }
        return all;
    }
}
