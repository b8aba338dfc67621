// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.interop.simulator;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ferrohsm.audit.cbor.CborException;
import org.ferrohsm.audit.cbor.CborReader;
import org.ferrohsm.audit.cbor.CborValue;
import org.ferrohsm.audit.cbor.CborWriter;

/** Changes stored bytes, as a bad disk does, or somebody who knows their encoding. */
final class Corruption {
    private Corruption() {}

    static byte[] of(byte[] bytes, Dice dice) {
        String way = bytes.length == 0 ? "longer" : dice.word("corruption", "bit", "bit", "bit", "shorter", "longer");
        int last = Math.max(0, bytes.length - 1);
        // The ends have the headers and the trailers, and so most of the fields.
        int at = switch (dice.word("where", "start", "middle", "end")) {
            case "start" -> Math.min(last, dice.below("offset", 48));
            case "end" -> Math.max(0, last - dice.below("offset", 48));
            default -> last * dice.below("percent", 100) / 100;
        };
        byte[] changed = Arrays.copyOf(
                bytes, way.equals("shorter") ? at : way.equals("longer") ? bytes.length + 1 : bytes.length);
        if (way.equals("bit")) {
            changed[at] ^= (byte) (1 << dice.below("bit", Byte.SIZE));
        }
        return changed;
    }

    /** Damages text with random Base64 in it. The dice decide whether that stays valid, since a flipped bit would leave it to chance. */
    static byte[] ofText(byte[] text, Dice dice) {
        byte[] changed = of(text, dice);
        if (changed.length == text.length) {
            int at = Arrays.mismatch(text, changed);
            char letter = text[at] == 'A' ? 'g' : 'A';
            changed[at] = (byte) (dice.chance("stays-base64", 50) ? letter : '!');
        }
        return changed;
    }

    /** A CBOR record with one field set. */
    static byte[] withField(byte[] record, long field, CborValue value) {
        SortedMap<CborValue.Key, CborValue> fields =
                new TreeMap<>(((CborValue.Dictionary) CborReader.decode(record)).entries());
        fields.put(new CborValue.Unsigned(field), value);
        return CborWriter.encode(new CborValue.Dictionary(fields));
    }

    static byte[] withLaterVersion(byte[] record) {
        return withField(record, 1, new CborValue.Unsigned(99));
    }

    static byte[] withUnknownField(byte[] record) {
        return withField(record, 99, new CborValue.Text("unknown"));
    }

    /** Changes the numbers in a CBOR map, and otherwise any bytes. */
    static byte[] ofFields(byte[] bytes, Dice dice) {
        try {
            if (CborReader.decode(bytes) instanceof CborValue.Dictionary map) {
                SortedMap<CborValue.Key, CborValue> fields = new TreeMap<>(map.entries());
                fields.replaceAll((key, value) -> value instanceof CborValue.Unsigned number
                        ? new CborValue.Unsigned(number.value() * dice.part(key).number("factor", 0, 1, 1, 1024, 1024))
                        : value);
                return CborWriter.encode(new CborValue.Dictionary(fields));
            }
        } catch (CborException e) {
            // It is sealed, or has another encoding.
        }
        return of(bytes, dice);
    }
}
