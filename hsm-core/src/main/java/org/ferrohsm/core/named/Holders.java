// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.token.BlindIndex;
import org.ferrohsm.core.token.ObjectRows;
import org.ferrohsm.core.token.TokenKeys;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyStatus;
import org.ferrohsm.store.api.ObjectPosition;
import org.ferrohsm.store.api.StoreReader;

/**
 * The stored keys that have a given label, name or CKA_ID. They include hidden keys, and keys that the caller may not
 * see. The objects have only their attributes, and no secrets.
 *
 * @param hasUnread whether private objects match too, which cannot be opened without a login
 */
record Holders(List<HsmObject> objects, boolean hasUnread) {
    /**
     * The number of rows that a lookup reads, oldest first. That is enough, because no object that is stored later can
     * precede a protected key. A key that already has so many older matches is not clean.
     */
    private static final int OLDEST = 16;

    /** Looks up such keys inside a transaction, as they would be after a planned change. */
    record Finder(StoreReader tx, TokenKeys keys, ObjectRows objectRows, Planned planned) {
        Holders secrets(Template... wanted) {
            return find(List.of(Cko.CKO_PRIVATE_KEY, Cko.CKO_SECRET_KEY), wanted);
        }

        Holders find(List<Long> classes, Template... wanted) {
            List<Template> templates = Stream.of(wanted)
                    .flatMap(template -> classes.stream()
                            .map(each -> template.toBuilder()
                                    .put(Cka.CKA_CLASS, each)
                                    .build()))
                    .flatMap(visible -> Stream.of(
                            visible,
                            visible.toBuilder()
                                    .put(KeyStatus.HIDDEN, AttributeValue.empty())
                                    .build()))
                    .toList();
            boolean readsPrivate = keys.openPrivate();
            List<HsmObject> objects = new ArrayList<>();
            boolean hasUnread = false;
            for (Template template : templates) {
                List<ObjectPosition> rows =
                        tx.findObjects(keys.token(), BlindIndex.columns(keys, template::get), 0, OLDEST);
                List<HsmObject> stored = rows.stream()
                        .filter(row -> readsPrivate || !row.isPrivate())
                        .flatMap(row -> tx.object(keys.token(), row.id()).stream())
                        .map(row -> objectRows.withoutSecrets(row, keys))
                        .toList();
                planned.answer(stored, template).stream().limit(OLDEST).forEach(objects::add);
                hasUnread |= !readsPrivate && rows.stream().anyMatch(ObjectPosition::isPrivate);
            }
            return new Holders(objects, hasUnread);
        }

        boolean hasValueOf(HsmObject holder, HsmObject key) {
            HsmObject changed = planned.later().get(holder.id());
            if (changed != null) {
                return changed.hasValueOf(key);
            }
            return objectRows.hasValueOf(tx.object(keys.token(), holder.id()).orElseThrow(), keys, List.of(key));
        }
    }

    Stream<HsmObject> named(String name) {
        return objects.stream().filter(object -> NamedKey.nameOf(object).equals(name));
    }
}
