// SPDX-FileCopyrightText: The FerroHSM authors
// SPDX-License-Identifier: Apache-2.0
package org.ferrohsm.rest.kmip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;

/** KMIP's binary encoding: a tag, a type, a length, and a value that is padded to 8 bytes (KMIP 1.4, 9.1). */
final class Ttlv {
    static final int HEADER = 8;
    static final int LONGEST_MESSAGE = 64 << 10;
    static final int MOST_LEVELS = 16;

    private static final List<Item.Type> TYPES = List.of(Item.Type.values());

    private Ttlv() {}

    /** The size of the request that begins with this header, which includes it. */
    static int sizeOfRequest(byte[] header) {
        ByteBuffer in = ByteBuffer.wrap(header);
        if (in.getInt() != (Tag.REQUEST_MESSAGE.code << 8 | code(Item.Type.STRUCTURE))) {
            throw malformed("this port takes KMIP requests in TTLV, and neither HTTP, JSON nor XML");
        }
        if (Integer.compareUnsigned(in.getInt(4), LONGEST_MESSAGE - HEADER) > 0) {
            throw malformed("a message can have at most 64 KiB");
        }
        return HEADER + in.getInt(4);
    }

    static Item decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Item item = read(in, 1);
        if (in.hasRemaining()) {
            throw malformed("there are bytes after the last field");
        }
        return item;
    }

    private static Item read(ByteBuffer in, int level) {
        if (level > MOST_LEVELS) {
            throw malformed("a message can have at most " + MOST_LEVELS + " levels");
        }
        if (in.remaining() < HEADER) {
            throw malformed("a field's header is cut off");
        }
        int tagAndType = in.getInt();
        int tag = tagAndType >>> 8;
        int code = tagAndType & 0xff;
        long length = Integer.toUnsignedLong(in.getInt());
        if (code < 1 || code > TYPES.size()) {
            throw malformed(Tag.describe(tag) + " has an unknown type");
        }
        Item.Type type = TYPES.get(code - 1);
        boolean isAligned = type == Item.Type.STRUCTURE || type == Item.Type.BIG_INTEGER;
        if (padded(length) > in.remaining()
                || (type.length != 0 && length != type.length)
                || (isAligned && length != padded(length))) {
            throw malformed(Tag.describe(tag) + " has a wrong length");
        }
        ByteBuffer content = in.slice(in.position(), (int) length);
        in.position(in.position() + (int) padded(length));
        Item item = new Item(tag, type, new byte[type == Item.Type.STRUCTURE ? 0 : (int) length]);
        content.get(item.value);
        while (content.hasRemaining()) {
            item.with(read(content, level + 1));
        }
        if (type == Item.Type.TEXT_STRING) {
            requireUtf8(item);
        }
        return item;
    }

    /** Replacing bad bytes would give two keys one name. */
    private static void requireUtf8(Item text) {
        try {
            UTF_8.newDecoder().decode(ByteBuffer.wrap(text.value));
        } catch (CharacterCodingException e) {
            throw malformed(Tag.describe(text.tag) + " is not UTF-8");
        }
    }

    static byte[] encode(Item item) {
        ByteBuffer out = ByteBuffer.allocate(size(item));
        write(item, out);
        return out.array();
    }

    static int size(Item item) {
        int size = HEADER + (int) padded(item.value.length);
        for (Item child : item.children) {
            size += size(child);
        }
        return size;
    }

    private static void write(Item item, ByteBuffer out) {
        int start = out.putInt(item.tag << 8 | code(item.type)).putInt(0).position();
        out.put(item.value);
        item.children.forEach(child -> write(child, out));
        int length = out.position() - start;
        out.putInt(start - Integer.BYTES, length).position(start + (int) padded(length));
    }

    private static int code(Item.Type type) {
        return TYPES.indexOf(type) + 1;
    }

    private static long padded(long length) {
        return (length + 7) & -8L;
    }

    private static KmipException malformed(String why) {
        return ResultReason.INVALID_MESSAGE.because(why);
    }
}
