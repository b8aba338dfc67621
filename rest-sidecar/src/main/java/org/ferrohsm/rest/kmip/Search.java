// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ferrohsm.core.admin.KmipOperations.Attribute;
import org.ferrohsm.core.admin.KmipOperations.Details;
import org.ferrohsm.core.admin.KmipOperations.Kind;
import org.ferrohsm.core.admin.KmipOperations.Located;
import org.ferrohsm.core.admin.KmipOperations.Query;
import org.ferrohsm.core.admin.KmipOperations.State;
import org.ferrohsm.core.fault.Fault;
import org.ferrohsm.core.fault.HsmException;

/** Locate. Clients read an empty result as "no such key", so a search that cannot be done in full fails. */
final class Search {
    /** As many as the longest response holds. */
    private static final int MOST_IDS = 5000;

    /** For attributes that the daemon has no index of, each candidate is read. */
    private static final int MOST_CANDIDATES = 1000;

    private static final int ONLINE = 1;
    private static final Set<String> UNINDEXED =
            Set.of(KmipAttribute.ALGORITHM, KmipAttribute.LENGTH, KmipAttribute.USAGE_MASK, KmipAttribute.LINK);

    private final Call call;
    private final List<KmipAttribute> wanted;
    private final List<Attribute> indexed = new ArrayList<>();
    /** Structures of which the index has only whole values. */
    private final List<Attribute> partial = new ArrayList<>();

    private Optional<String> name = Optional.empty();
    private Optional<Kind> kind = Optional.empty();
    private Optional<State> state = Optional.empty();
    private Optional<UUID> id = Optional.empty();
    private boolean readsCandidates;
    private boolean matchesNothing;

    private Search(Call call) {
        this.call = call;
        Template given = new Template(call.payload(), Tag.TEMPLATE_ATTRIBUTE);
        given.add(call.payload());
        wanted = given.all();
        wanted.forEach(this::narrow);
        int storage = number(Tag.STORAGE_STATUS_MASK);
        matchesNothing |= storage != 0 && (storage & ONLINE) == 0;
    }

    static List<Item> locate(Call call) {
        return new Search(call).respond();
    }

    private void narrow(KmipAttribute attribute) {
        switch (attribute.name()) {
            case KmipAttribute.NAME -> name = only(name, Optional.of(attribute.nameValue()));
            case KmipAttribute.OBJECT_TYPE ->
                kind = only(kind, Codes.kindOf(attribute.value().asEnumeration()));
            case KmipAttribute.STATE ->
                state = only(state, Codes.stateOf(attribute.value().asEnumeration()));
            case KmipAttribute.ID ->
                id = only(id, Optional.of(Call.idOf(attribute.value().asText())));
            default -> {
                if (attribute.isClients() && attribute.mayBePartial()) {
                    partial.add(attribute.stored());
                    readsCandidates = true;
                } else if (attribute.isClients()) {
                    indexed.add(attribute.stored());
                } else if (UNINDEXED.contains(attribute.name())) {
                    readsCandidates = true;
                } else {
                    throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                            "Locate cannot search by the attribute " + attribute.name());
                }
            }
        }
    }

    /** No object has two values of these attributes, or one that FerroHSM does not know. */
    private <T> Optional<T> only(Optional<T> before, Optional<T> given) {
        matchesNothing |= given.isEmpty() || (before.isPresent() && !before.equals(given));
        return given;
    }

    /** 0 if the field is missing. */
    private int number(Tag tag) {
        int number = call.payload().find(tag).map(Item::asInteger).orElse(0);
        if (number < 0) {
            throw ResultReason.INVALID_FIELD.because(tag + " cannot be negative");
        }
        return number;
    }

    private List<Item> respond() {
        int offset = number(Tag.OFFSET_ITEMS);
        int asked = number(Tag.MAXIMUM_ITEMS);
        Located found = find(offset, asked == 0 ? MOST_IDS + 1 : Math.min(asked, MOST_IDS + 1));
        if (found.ids().size() > MOST_IDS) {
            throw ResultReason.RESPONSE_TOO_LARGE.because(
                    "over " + MOST_IDS + " objects match: ask for pages, with Maximum Items and Offset Items");
        }
        call.batch()
                .setPlaceholder(
                        found.ids().size() == 1 ? Optional.of(found.ids().get(0).toString()) : Optional.empty());
        List<Item> fields = new ArrayList<>();
        if (call.batch().minor() >= 3) {
            fields.add(Item.integer(Tag.LOCATED_ITEMS, (int) found.total()));
        }
        found.ids().forEach(each -> fields.add(Item.text(Tag.UNIQUE_IDENTIFIER, each.toString())));
        return fields;
    }

    private Located find(int offset, int limit) {
        if (matchesNothing) {
            // The daemon still checks the credential and the right.
            ask(0, 1);
            return new Located(List.of(), 0);
        }
        if (id.isEmpty() && !readsCandidates) {
            return ask(offset, limit);
        }
        List<UUID> all = id.map(List::of).orElseGet(this::candidates).stream()
                .filter(this::matches)
                .toList();
        return new Located(all.stream().skip(offset).limit(limit).toList(), all.size());
    }

    private Located ask(int offset, int limit) {
        return call.daemon()
                .locate(call.credential(), new Query(new Details(name, indexed), kind, state), offset, limit);
    }

    private List<UUID> candidates() {
        Located found = ask(0, MOST_CANDIDATES);
        if (found.total() == found.ids().size()) {
            return found.ids();
        }
        // Among so many, a structure is found only if it is given whole.
        indexed.addAll(partial);
        Located whole = partial.isEmpty() ? found : ask(0, MOST_CANDIDATES);
        if (whole.ids().isEmpty() || whole.total() > whole.ids().size()) {
            throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                    "a search by algorithm, length, usage mask, link or a part of a structure covers at most "
                            + MOST_CANDIDATES + " objects: add a Name, an Object Group or an x- attribute");
        }
        return whole.ids();
    }

    private boolean matches(UUID candidate) {
        List<KmipAttribute> has;
        try {
            has = KmipAttribute.allOf(call.daemon().describe(call.credential(), candidate), Batch.NEWEST_MINOR);
        } catch (HsmException e) {
            if (e.fault() == Fault.KEY_HANDLE_INVALID) {
                return false;
            }
            throw e;
        }
        return wanted.stream().allMatch(each -> meets(has, each));
    }

    /** A mask must have the wanted bits. An object without one can be used for anything. */
    private static boolean meets(List<KmipAttribute> has, KmipAttribute wanted) {
        if (wanted.name().equals(KmipAttribute.USAGE_MASK)) {
            int bits = wanted.value().asInteger();
            return has.stream()
                    .filter(each -> each.name().equals(wanted.name()))
                    .allMatch(each -> (each.value().asInteger() & bits) == bits);
        }
        return wanted.name().equals(KmipAttribute.ID) || has.stream().anyMatch(each -> each.meets(wanted));
    }
}
