// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One field of a message: a structure with children, or a value. Reading it as another type is refused. */
final class Item {
    /** In the order of their codes, which begin at 1 (KMIP 1.4, 9.1.1.2). A length of 0 is not fixed. */
    enum Type {
        STRUCTURE(0),
        INTEGER(4),
        LONG_INTEGER(8),
        BIG_INTEGER(0),
        ENUMERATION(4),
        BOOLEAN(8),
        TEXT_STRING(0),
        BYTE_STRING(0),
        DATE_TIME(8),
        INTERVAL(4);

        final int length;

        Type(int length) {
            this.length = length;
        }
    }

    final int tag;
    final Type type;
    final byte[] value;
    final List<Item> children = new ArrayList<>(0);

    Item(int tag, Type type, byte[] value) {
        this.tag = tag;
        this.type = type;
        this.value = value;
    }

    static Item structure(Tag tag, Item... children) {
        return new Item(tag.code, Type.STRUCTURE, new byte[0]).with(List.of(children));
    }

    static Item integer(Tag tag, int value) {
        return new Item(
                tag.code, Type.INTEGER, ByteBuffer.allocate(4).putInt(value).array());
    }

    static Item enumeration(Tag tag, int value) {
        return new Item(
                tag.code, Type.ENUMERATION, ByteBuffer.allocate(4).putInt(value).array());
    }

    static Item flag(Tag tag, boolean value) {
        return new Item(
                tag.code,
                Type.BOOLEAN,
                ByteBuffer.allocate(8).putLong(value ? 1 : 0).array());
    }

    static Item date(Tag tag, long seconds) {
        return new Item(
                tag.code,
                Type.DATE_TIME,
                ByteBuffer.allocate(8).putLong(seconds).array());
    }

    static Item text(Tag tag, String value) {
        return new Item(tag.code, Type.TEXT_STRING, value.getBytes(UTF_8));
    }

    static Item bytes(Tag tag, byte[] value) {
        return new Item(tag.code, Type.BYTE_STRING, value);
    }

    /** Adds children to this structure. */
    Item with(List<Item> more) {
        children.addAll(more);
        return this;
    }

    Item with(Item child) {
        children.add(child);
        return this;
    }

    int asInteger() {
        return ByteBuffer.wrap(as(Type.INTEGER).value).getInt();
    }

    int asEnumeration() {
        return ByteBuffer.wrap(as(Type.ENUMERATION).value).getInt();
    }

    boolean asFlag() {
        return ByteBuffer.wrap(as(Type.BOOLEAN).value).getLong() != 0;
    }

    long asDate() {
        return ByteBuffer.wrap(as(Type.DATE_TIME).value).getLong();
    }

    String asText() {
        return new String(as(Type.TEXT_STRING).value, UTF_8);
    }

    byte[] asBytes() {
        return as(Type.BYTE_STRING).value;
    }

    private Item as(Type expected) {
        if (type != expected) {
            throw ResultReason.INVALID_FIELD.because(Tag.describe(tag) + " has the type " + type + ", not " + expected);
        }
        return this;
    }

    List<Item> all(Tag wanted) {
        return as(Type.STRUCTURE).children.stream()
                .filter(child -> child.tag == wanted.code)
                .toList();
    }

    Optional<Item> find(Tag wanted) {
        List<Item> found = all(wanted);
        if (found.size() > 1) {
            throw ResultReason.INVALID_MESSAGE.because(Tag.describe(tag) + " has more than one " + wanted);
        }
        return found.stream().findFirst();
    }

    Item get(Tag wanted) {
        return find(wanted)
                .orElseThrow(() -> ResultReason.MISSING_DATA.because(Tag.describe(tag) + " has no " + wanted));
    }

    /** Whether it equals {@code part}, or is a structure that has all of its fields. */
    boolean includes(Item part) {
        return tag == part.tag
                && type == part.type
                && Arrays.equals(value, part.value)
                && part.children.stream()
                        .allMatch(wanted -> children.stream().anyMatch(child -> child.includes(wanted)));
    }

    /** Refuses all other children, which might ask for something that would not be done. */
    Item only(Set<Tag> known) {
        for (Item child : as(Type.STRUCTURE).children) {
            if (known.stream().noneMatch(each -> each.code == child.tag)) {
                throw ResultReason.FEATURE_NOT_SUPPORTED.because(
                        "FerroHSM does not support " + Tag.describe(child.tag) + " in " + Tag.describe(tag));
            }
        }
        return this;
    }

    /** Messages carry keys and plaintexts. */
    void wipe() {
        Arrays.fill(value, (byte) 0);
        children.forEach(Item::wipe);
    }
}
