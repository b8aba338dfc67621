// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static org.ferrohsm.rest.kmip.Item.bytes;
import static org.ferrohsm.rest.kmip.Item.enumeration;
import static org.ferrohsm.rest.kmip.Item.structure;
import static org.ferrohsm.rest.kmip.Item.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TtlvTest {
    private final Random random = new Random(51);

    @Test
    void a_structure_has_the_bytes_that_the_specification_defines() {
        assertEquals(
                "4200530100000020" + "420055070000000361c3a90000000000" + "42005405000000040000000100000000",
                HexFormat.of()
                        .formatHex(Ttlv.encode(
                                structure(Tag.NAME, text(Tag.NAME_VALUE, "aé"), enumeration(Tag.NAME_TYPE, 1)))));
    }

    @Test
    void any_item_is_read_as_it_was_written() {
        for (int round = 0; round < 500; round++) {
            Item item = any(4);
            assertSameTree(item, Ttlv.decode(Ttlv.encode(item)));
        }
    }

    @Test
    void an_item_that_is_cut_off_or_followed_by_more_is_refused() {
        for (int round = 0; round < 100; round++) {
            byte[] whole = Ttlv.encode(any(3));
            IntStream.rangeClosed(0, whole.length + 8)
                    .filter(length -> length != whole.length)
                    .forEach(length -> assertMalformed(Arrays.copyOf(whole, length)));
        }
    }

    @Test
    void wrong_types_lengths_and_texts_are_refused() {
        Stream.of(
                        "4200540000000000",
                        "4200540b00000000",
                        "42005402000000080000000000000001",
                        "42005507ffffffff",
                        "4200550700000001ff00000000000000")
                .forEach(hex -> assertMalformed(HexFormat.of().parseHex(hex)));
    }

    @Test
    void the_limits_are_16_levels_and_64_kib() {
        Item item = structure(Tag.NAME);
        for (int level = 1; level < 16; level++) {
            item = structure(Tag.NAME, item);
        }
        assertSameTree(item, Ttlv.decode(Ttlv.encode(item)));
        assertMalformed(Ttlv.encode(structure(Tag.NAME, item)));
        assertEquals(65_536, Ttlv.sizeOfRequest(HexFormat.of().parseHex("420078010000fff8")));
        assertThrows(
                KmipException.class, () -> Ttlv.sizeOfRequest(HexFormat.of().parseHex("420078010000fff9")));
    }

    private Item any(int levels) {
        Item.Type type = levels > 1 && random.nextBoolean()
                ? Item.Type.STRUCTURE
                : List.of(Item.Type.values()).get(random.nextInt(1, Item.Type.values().length));
        byte[] value = new byte
                [switch (type) {
                    case BIG_INTEGER -> 8 * random.nextInt(3);
                    case TEXT_STRING, BYTE_STRING -> random.nextInt(20);
                    default -> type.length;
                }];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) random.nextInt(type == Item.Type.TEXT_STRING ? 128 : 256);
        }
        Item item = new Item(random.nextInt(1 << 24), type, value);
        return item.with(Stream.generate(() -> any(levels - 1))
                .limit(type == Item.Type.STRUCTURE ? random.nextInt(5) : 0)
                .toList());
    }

    private static void assertSameTree(Item expected, Item actual) {
        assertEquals(
                List.of(expected.tag, expected.type, expected.children.size()),
                List.of(actual.tag, actual.type, actual.children.size()));
        assertArrayEquals(expected.value, actual.value);
        IntStream.range(0, expected.children.size())
                .forEach(i -> assertSameTree(expected.children.get(i), actual.children.get(i)));
    }

    private static void assertMalformed(byte[] bytes) {
        assertEquals(ResultReason.INVALID_MESSAGE, assertThrows(KmipException.class, () -> Ttlv.decode(bytes)).reason);
    }
}
