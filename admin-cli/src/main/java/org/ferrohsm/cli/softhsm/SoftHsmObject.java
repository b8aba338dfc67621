// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.softhsm;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.Template;
import org.ferrohsm.core.ck.Cka;

/** Decrypts the objects of SoftHSM2. */
final class SoftHsmObject {
    private static final int DATE_LENGTH = 8;

    private SoftHsmObject() {}

    static SourceObject read(String origin, ObjectFile file, TokenKey key) {
        Template stored = file.attributes();
        boolean encrypted = AttributeValue.of(true).equals(stored.get(Cka.CKA_PRIVATE));
        Map<Long, AttributeValue> plain = new LinkedHashMap<>();
        for (long type : stored.types()) {
            plain.put(
                    type,
                    encrypted && !SourceObject.drops(type) && isEncrypted(file, type)
                            ? decrypt(file.byteString(type), key)
                            : Objects.requireNonNull(stored.get(type)));
        }
        SourceObject object = SourceObject.of(origin, plain);
        return !encrypted && stored.contains(Cka.CKA_SENSITIVE)
                ? object.noting("SoftHSM2 stored this key unencrypted")
                : object;
    }

    private static boolean isEncrypted(ObjectFile file, long type) {
        int length = file.byteString(type).length;
        boolean plainDate = length == DATE_LENGTH && (type == Cka.CKA_START_DATE || type == Cka.CKA_END_DATE);
        return length > 0 && !plainDate;
    }

    private static AttributeValue decrypt(byte[] encrypted, TokenKey key) {
        return AttributeValue.of(key.decrypt(encrypted).orElseThrow(ObjectFile::damaged));
    }
}
