// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.search;

import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.crypto.object.KeyPurpose;

/** Keys as the first release left them: without a purpose, and with uses that no key can have any more. */
final class OldKeys {
    private OldKeys() {}

    /** Another key with the same value and these uses. */
    static long like(World world, long key, long... uses) {
        HsmObject made = world.open(key);
        Map<Long, AttributeValue> old = new TreeMap<>(made.attributes().asMap());
        old.remove(KeyPurpose.ATTRIBUTE);
        old.put(Cka.CKA_TOKEN, AttributeValue.of(false));
        for (long use : Key.USES) {
            old.put(use, AttributeValue.of(false));
        }
        for (long use : uses) {
            old.put(use, AttributeValue.of(true));
        }
        AttributeSet.Builder attributes = AttributeSet.builder();
        old.forEach(attributes::put);
        UUID id = UUID.randomUUID();
        HsmObject copy = new HsmObject(id, 1, attributes.build(), made.secrets().copy());
        return world.session.access().keep(copy, world.session.handle());
    }
}
