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
 * The stored keys that have a label, a name or a CKA_ID, hidden ones too, whoever asks. Only their attributes can be used.
 *
 * @param hasUnread whether there are private ones, which cannot be opened without a login
 */
record Holders(List<HsmObject> objects, boolean hasUnread) {
    /** Nothing can be put before a protected key, so the oldest rows tell enough. A key that already has more before it is not clean. */
    private static final int OLDEST = 16;

    /** Looks them up in a transaction, as a change would leave them. */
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
