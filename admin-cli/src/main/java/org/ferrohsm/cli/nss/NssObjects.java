// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.cli.nss;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ferrohsm.cli.source.SourceObject;
import org.ferrohsm.core.attribute.AttributeValue;
import org.ferrohsm.core.attribute.ValueKind;
import org.ferrohsm.core.ck.Cka;
import org.ferrohsm.core.ck.Cko;
import org.ferrohsm.core.fault.HsmException;
import org.ferrohsm.crypto.object.AttributeRule;
import org.ferrohsm.crypto.object.Note;
import org.ferrohsm.crypto.object.ObjectResolver;

/** Decodes the rows of an NSS database. */
final class NssObjects {
    /** What NSS stores for an empty value. */
    private static final byte[] EMPTY = {(byte) 0xa5, 0, 0x5a};

    private static final long VENDOR_CLASSES = 0x80000000L;

    private final ObjectResolver resolver = new ObjectResolver();
    private final NssCipher cipher;
    private final Map<String, Map<String, byte[]>> metadata;

    /** NSS often names only the certificate of a key. These are the labels by CKA_ID. */
    private final Map<AttributeValue, AttributeValue> nicknames = new HashMap<>();

    NssObjects(
            NssCipher cipher, Map<String, Map<String, byte[]>> metadata, Collection<Map<String, byte[]>> publicRows) {
        this.cipher = cipher;
        this.metadata = metadata;
        for (Map<String, byte[]> row : publicRows) {
            byte[] id = column(row, Cka.CKA_ID);
            byte[] label = column(row, Cka.CKA_LABEL);
            if (id.length > 0 && label.length > 0) {
                nicknames.putIfAbsent(AttributeValue.of(id), AttributeValue.of(label));
            }
        }
    }

    SourceObject decode(String origin, String id, Map<String, byte[]> row) {
        Map<Long, AttributeValue> attributes = new LinkedHashMap<>();
        try {
            long objectClass = number(column(row, Cka.CKA_CLASS));
            if (objectClass == Cko.CKO_TRUST || objectClass >= VENDOR_CLASSES) {
                return SourceObject.of(origin, Map.of())
                        .skipped("a trust setting, CRL or S/MIME profile, which only NSS uses");
            }
            for (long type : List.of(Cka.CKA_CLASS, Cka.CKA_LABEL, Cka.CKA_KEY_TYPE, Cka.CKA_CERTIFICATE_TYPE)) {
                put(attributes, type, column(row, type));
            }
            attributes.putIfAbsent(
                    Cka.CKA_LABEL,
                    nicknames.getOrDefault(AttributeValue.of(column(row, Cka.CKA_ID)), AttributeValue.empty()));
            for (AttributeRule rule : resolver.schemaOf(
                            SourceObject.of(origin, attributes).template())
                    .rules()) {
                byte[] value = column(row, rule.type());
                if (value.length > 0
                        && !SourceObject.drops(rule.type())
                        && !rule.notes().contains(Note.TOKEN_SETS)) {
                    put(
                            attributes,
                            rule.type(),
                            rule.notes().contains(Note.SECRET) ? decrypt(id, rule.type(), value) : value);
                }
            }
            return SourceObject.of(origin, attributes);
        } catch (HsmException e) {
            return SourceObject.of(origin, attributes).refused(String.valueOf(e.getMessage()));
        }
    }

    private void put(Map<Long, AttributeValue> attributes, long type, byte[] value) {
        if (value.length > 0) {
            attributes.put(
                    type,
                    resolver.kind(type) == ValueKind.ULONG
                            ? AttributeValue.of(number(value))
                            : AttributeValue.of(value));
        }
    }

    /** CBC alone would turn a damaged key into another key, so its MAC is checked too. */
    private byte[] decrypt(String id, long type, byte[] encrypted) {
        if (!id.matches("[0-9]{1,10}")) {
            throw NssCipher.damaged();
        }
        byte[] plain = cipher.decrypt(encrypted).orElseThrow(NssCipher::damaged);
        byte[] mac = metadata.getOrDefault("sig_key_%08x_%08x".formatted(Long.parseLong(id), type), Map.of())
                .get("item1");
        if (mac != null && !cipher.verifies(mac, type, plain)) {
            throw NssCipher.damaged();
        }
        return plain;
    }

    private static byte[] column(Map<String, byte[]> row, long type) {
        byte[] value = row.getOrDefault("a" + Long.toHexString(type), EMPTY);
        return Arrays.equals(value, EMPTY) ? new byte[0] : value;
    }

    private static long number(byte[] value) {
        if (value.length != Integer.BYTES) {
            throw NssCipher.damaged();
        }
        return Integer.toUnsignedLong(ByteBuffer.wrap(value).getInt());
    }
}
