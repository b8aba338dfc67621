// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.apply;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ferrohsm.core.admin.ChangeOperations.Attachment;
import org.ferrohsm.core.admin.ChangeOperations.Contents;
import org.ferrohsm.core.admin.ChangeOperations.Field;
import org.ferrohsm.core.admin.ChangeOperations.HeldItem;
import org.ferrohsm.core.admin.KeySpec;
import org.ferrohsm.core.governance.Changes;
import org.ferrohsm.core.governance.change.Kind;
import org.ferrohsm.core.keyring.KeyKinds;
import org.ferrohsm.core.named.KeyLookup;
import org.ferrohsm.core.named.NamedKey;
import org.ferrohsm.crypto.object.KmipKey;
import org.ferrohsm.crypto.object.PolicyTags;

/** Reads what a file can declare of a token, for {@code apply --export}. */
final class TokenContents {
    /** A file has at most 1 MiB, and each run of {@code apply} reads all of its keys. */
    private static final int MOST_KEYS = 1000;

    private final List<NamedKey> keys = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** In a token with many keys, it takes only those that have tags, or that {@code wasDeclared}. */
    TokenContents(KeyLookup lookup, Predicate<String> wasDeclared) {
        Predicate<NamedKey> matters = key -> wasDeclared.test(key.name())
                || PolicyTags.has(key.current().orElseThrow().key().attributes());
        long all = 0;
        long unfit = 0;
        for (Optional<Long> from = Optional.of(0L); from.isPresent(); ) {
            KeyLookup.Listed page = lookup.list(from.get());
            for (NamedKey key : page.keys()) {
                if (!canBeDeclared(key)) {
                    unfit += key.visible().isEmpty() ? 0 : 1;
                } else if (++all <= MOST_KEYS || matters.test(key)) {
                    keys.add(key);
                }
            }
            from = page.next();
        }
        if (all > MOST_KEYS) {
            keys.removeIf(matters.negate());
            notes.add("Keys that are left out because they have no tags, and the token has over 1,000: "
                    + (all - keys.size()) + ".");
        }
        if (unfit > 0) {
            notes.add(
                    "Keys that are left out because no file can have their label or type, or they are a KMIP client's or need `key repair`: "
                            + unfit + ".");
        }
    }

    private static boolean canBeDeclared(NamedKey key) {
        return key.damage().isEmpty()
                && KeyKinds.isLabel(key.name())
                && key.current()
                        .map(version -> version.key().attributes())
                        .filter(current -> KeySpec.of(current).canBeGenerated() && !KmipKey.is(current))
                        .isPresent();
    }

    Contents read(Changes.State state, String profile) {
        TokenState held = TokenState.of(state, keys);
        List<HeldItem> items = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            held.all(kind)
                    .forEach((name, fields) -> items.add(new HeldItem(
                            kind.toString(),
                            name,
                            TaskDraft.declared(fields).values().entrySet().stream()
                                    .map(field -> new Field(field.getKey(), field.getValue()))
                                    .toList())));
        }
        return new Contents(
                profile,
                items,
                state.modules().stream()
                        .map(module -> new Attachment(module.sha256(), module.bytes()))
                        .toList(),
                notes);
    }
}
