// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.core.named;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.ferrohsm.core.attribute.AttributeSet;
import org.ferrohsm.core.token.KeyRecords;
import org.ferrohsm.core.token.KeyRecords.By;
import org.ferrohsm.crypto.object.HsmObject;
import org.ferrohsm.store.api.StoreReader;
import org.ferrohsm.store.api.StoreWriter;

/**
 * Records each name for which a label with an unusual spelling has been stored, such as {@code next} for
 * {@code next@99}. No index finds every spelling of a name, so even a large token is scanned in full before such a name
 * becomes protected.
 */
record UnusualLabels(KeyRecords records, UUID token) {
    /**
     * The labels {@code NAME@1} up to this number need no record, because the check of a new name always looks them up.
     */
    static final int FIRST_VERSIONS = 8;

    /**
     * Returns the writes that record an object's label if it is unusual. They belong in the transaction that stores the
     * object.
     */
    Consumer<StoreWriter> noting(HsmObject object) {
        String label = Spellings.of(object);
        List<String> names = Spellings.namesOf(label).stream()
                .filter(name -> !name.equals(label) && !name.equals(NamedKey.nameOf(object)))
                .filter(name ->
                        IntStream.rangeClosed(1, FIRST_VERSIONS).noneMatch(number -> label.equals(name + "@" + number)))
                .filter(name -> object.holdsSecret() || NamedKey.isPart(object))
                .toList();
        return tx -> names.stream()
                .filter(name -> !has(tx, name))
                .forEach(name -> records.put(tx, token, By.SPELLING, subject(name), AttributeSet.EMPTY));
    }

    boolean has(StoreReader tx, String name) {
        return records.get(tx, token, By.SPELLING, subject(name)).isPresent();
    }

    private static byte[] subject(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }
}
